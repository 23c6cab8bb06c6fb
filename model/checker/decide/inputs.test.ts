import { expect, test } from "vitest";
import { always, type Model, setTimer, type Vocabulary } from "../../../spec/index.ts";
import { calmScenario, decide } from "../index.ts";

interface Asking extends Vocabulary {
  readonly State: { readonly term: number; readonly asked: readonly number[] };
  readonly Request: number;
}

/** Its term rises for ever, and it keeps each request. */
function createModel(kinds: number, mostAsked: number): Model<Asking> {
  return {
    protocol: {
      name: "asking",
      init: () => ({ term: 0, asked: [] }),
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ next: 1 }),
      step: (_cluster, { term, asked }, event) =>
        event.type === "request"
          ? [{ term, asked: [...asked, event.request] }]
          : [{ term: term + 1, asked }, setTimer("next")],
    },
    requests: () => Array.from({ length: kinds }, (_, i) => i),
    epochs: { state: (state, shift) => ({ ...state, term: shift(state.term) }), message: (message) => message },
    claims: [always<Asking>("few", ({ processes }) => (processes[0]!.state?.asked.length ?? 0) <= mostAsked)],
  };
}

const alone = { ...calmScenario, nodes: 1 };
const options = { relativeEpochs: true, maxStates: 200 };

test("with relative epochs, requests are tried in all epochs", () => {
  expect(decide(createModel(2, 3), alone, options).verdicts).toMatchObject([
    { verdict: "holds", withRequests: { same: 3 } },
  ]);
  const { verdicts, trial } = decide(createModel(2, 1), alone, options);
  expect(verdicts).toMatchObject([{ verdict: "violated" }]);
  expect(trial!.refutations).toMatchObject([{ relativeEpochs: true, scenario: { requests: 2 } }]);
});

test("a search with more requests that would not end is left to the walks", () => {
  const { verdicts, trial } = decide(createModel(40, 1), alone, options);
  expect(verdicts).toMatchObject([{ verdict: "violated" }]);
  expect(trial!.refutations).toMatchObject([{ strategy: "walk" }]);
  const withoutWalks = decide(createModel(40, 1), alone, { ...options, choice: { hasWalks: false } });
  expect(withoutWalks.requests).toEqual({ explored: 1, tried: 1 });
});
