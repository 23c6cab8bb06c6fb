/** Process 2 refuses once, in a step that only sends. Then process 1 counts to 30. */
import { everyStep, type Model, send } from "../../../spec/index.ts";

const model: Model = {
  protocol: {
    name: "refusing",
    init: () => 0,
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({}),
    step({ self }, state, event) {
      if (event.type === "start" && self === 1) return [state, send(2, "ask")];
      if (event.type !== "receive" || state === 30) return [state];
      return self === 2 ? [state, send(1, "no")] : [Number(state) + 1, send(1, "count")];
    },
  },
  claims: [
    everyStep("nobody refuses", (_, after, { processes }) =>
      processes.every(({ inbox }) => inbox.every(({ from }) => after.process !== 2 || from !== 2)),
    ),
  ],
};
export default model;
