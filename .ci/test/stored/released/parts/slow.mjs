const protocol = {
  name: "slow",
  init: () => 0,
  durable: () => null,
  leadership: () => ({ leader: null }),
  timers: () => ({ wait: 12 }),
  step: (_cluster, state) => [state, { type: "setTimer", timer: "wait" }],
};
export default { protocol, claims: [] };
