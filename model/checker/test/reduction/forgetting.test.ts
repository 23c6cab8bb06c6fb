/** A history variable that forgets old epochs cannot show that something never happens. */
import { expect, test } from "vitest";
import { type History, type Model, setTimer, sometimes, type Vocabulary } from "../../../../spec/index.ts";
import { calmScenario, explore } from "../../index.ts";

interface Counting extends Vocabulary {
  readonly State: { readonly term: number };
}

const terms: History<Counting, readonly number[]> = {
  name: "terms",
  words: "the terms so far",
  initial: [],
  next: (past, _before, { state }) => (state === undefined || past.includes(state.term) ? past : [...past, state.term]),
  shift: (past, shift) => past.map((term) => shift(term)).filter((term) => term >= 0),
};
const latest: History<Counting, readonly number[]> = {
  ...terms,
  name: "latest",
  next: (past, _before, { state }) => (state === undefined ? past : [state.term]),
  shift: (past, shift) => past.map((term) => shift(term)),
};

const model: Model<Counting> = {
  protocol: {
    name: "counting",
    init: () => ({ term: 0 }),
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ next: 1 }),
    step: (_cluster, { term }, { type }) => [{ term: type === "start" ? term : term + 1 }, setTimer("next")],
  },
  bounds: { term: ({ term }) => term },
  epochs: { state: ({ term }, shift) => ({ term: shift(term) }), message: (message) => message },
  claims: [
    sometimes("three terms", ({ history }) => history.length > 2, { history: terms }),
    sometimes("one term", ({ history }) => history.length > 0, { history: terms }),
    sometimes("two latest terms", ({ history }) => history.length > 1, { history: latest }),
    sometimes("a term twice", ({ history }) => new Set(history).size < history.length, {
      history: terms,
      relativeEpochs: true,
      mayForget: true,
    }),
  ],
};

test("What was not seen is undecided if its history variable forgets and it has no mark", () => {
  const alone = { ...calmScenario, nodes: 1 };
  expect(explore(model, { ...alone, bounds: { term: 3 } }).verdicts[0]!.verdict).toBe("holds");
  const { verdicts } = explore(model, alone, { relativeEpochs: true });
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["undecided", "holds", "violated", "violated"]);
});
