// Process 1 always leads, so a crash breaks the promise.
import { everythingBut, oneLeadsForGood } from "interregnum";

const protocol = {
  name: "fixed",
  init: () => 0,
  durable: () => null,
  leadership: () => ({ leader: 1 }),
  timers: () => ({}),
  step: (_cluster, state) => [state],
};
export default { protocol, claims: [oneLeadsForGood(everythingBut())] };
