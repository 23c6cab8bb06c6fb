/**
 * Tests fairness in runs whose epochs rise forever: a message is delivered although its epoch is
 * renamed while it is in flight.
 */
import { expect, test } from "vitest";
import { eventually, fair, type Model, send, setTimer, type Vocabulary } from "../../../spec/index.ts";
import { explore } from "../explore/explore.ts";
import { calmScenario, type Scenario } from "../semantics/scenario.ts";

interface Post extends Vocabulary {
  readonly State: { readonly epoch: number; readonly isEarly: boolean };
  readonly Message: "go" | { readonly epoch: number };
  readonly Timer: "bell";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/**
 * Process 1 sends the next epoch to process 2, and then `go`. On `go`, process 2 sets its timer,
 * and enters the next epoch when the timer fires. If an epoch arrives when process 2 is already in
 * it, process 2 answers, and process 1 continues with the next epoch. If it arrives early, the run
 * ends.
 */
const post: Model<Post> = {
  protocol: {
    name: "post",
    init: ({ self }) => ({ epoch: self === 1 ? 1 : 0, isEarly: false }),
    step: ({ self }, state, event) => {
      const { epoch, isEarly } = state;
      if (self === 1) {
        if (event.type === "timeout") return [state];
        const to = event.type === "start" ? epoch : epoch + 1;
        return [{ epoch: to, isEarly }, send(2, { epoch: to }), send(2, "go")];
      }
      if (event.type === "timeout") return [{ epoch: epoch + 1, isEarly }];
      if (event.type !== "receive" || isEarly) return [state];
      if (event.message === "go") return [state, setTimer("bell")];
      return event.message.epoch === epoch ? [state, send(1, { epoch })] : [{ epoch, isEarly: true }];
    },
    durable: () => null,
    leadership: (_cluster, { epoch }) => ({ leader: null, epoch }),
    timers: () => ({ bell: 1 }),
  },
  claims: [
    eventually("a letter is early", ({ processes }) => processes.some(({ state }) => state?.isEarly === true), {
      fairness: { ...fair, deliveries: "strong" },
    }),
  ],
  epochs: {
    state: (state, shift) => ({ ...state, epoch: shift(state.epoch) }),
    message: (message, shift) => (message === "go" ? message : { epoch: shift(message.epoch) }),
  },
};

const scenario: Scenario = { ...calmScenario, nodes: 2, network: "unordered", timing: "asynchronous" };

test("each message arrives, although its epoch has another name than when it was sent", () => {
  const [verdict] = explore(post, scenario, { relativeEpochs: true }).verdicts;
  expect(verdict).toMatchObject({ verdict: "violated", trace: { epochsRise: 1 } });
  const { steps, repeatsFrom } = verdict!.trace!;
  const arrived = steps.slice(repeatsFrom!).map(({ action }) => action.type);
  expect(arrived.filter((type) => type === "deliver")).toHaveLength(3);
});
