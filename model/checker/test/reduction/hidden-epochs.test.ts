/** A claim may read an epoch in a roundabout way. It must not come to hold for all epochs without a mark. */
import { describe, expect, test } from "vitest";
import {
  always,
  type Claim,
  epochsNeverGoBack,
  type Model,
  setTimer,
  type Vocabulary,
} from "../../../../spec/index.ts";
import { calmScenario, type Exploration, explore } from "../../index.ts";

interface Counter {
  readonly term: number;
  /** The term as a short field of a message would have it. */
  readonly short: number;
}

interface Counting extends Vocabulary {
  readonly State: Counter;
}

class Instance implements Counter {
  readonly term: number;

  constructor(term: number) {
    this.term = term;
  }

  get short(): number {
    return this.term % 3_000;
  }
}

function countWith(make: (term: number) => Counter): Model<Counting> {
  return {
    protocol: {
      name: "counting",
      init: () => make(0),
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ next: 1 }),
      step: (_cluster, { term }, { type }) => [make(type === "start" ? term : term + 1), setTimer("next")],
    },
    epochs: { state: ({ term }, shift) => make(shift(term)), message: (message) => message },
    claims: [],
  };
}

const withData = countWith((term) => ({ term, short: term % 3_000 }));
const withClass: Model<Counting> = {
  ...countWith((term) => new Instance(term)),
  plainState: { encode: ({ term }) => ({ term }), decode: (data) => new Instance((data as Counter).term) },
};

/** As `decide` explores when nobody has asked for relative epochs. */
function exploreAllEpochs(model: Model<Counting>, ...claims: readonly Claim<Counting>[]): Exploration {
  return explore({ ...model, claims }, { ...calmScenario, nodes: 1 }, { relativeEpochs: true, needsMark: true });
}

describe.each([
  ["plain data", withData],
  ["an instance of a class", withClass],
])("If the state is %s", (_, model) => {
  test("a claim is seen to read an epoch that an earlier claim has put into a cache", () => {
    const cache = new WeakMap<Counter, number>();
    const termOf = (state: Counter): number => cache.get(state) ?? cache.set(state, state.term).get(state)!;
    const avoid = (term: number, relativeEpochs: boolean): Claim<Counting> =>
      always(`not ${term}`, ({ processes }) => processes.every(({ state }) => termOf(state!) !== term), {
        relativeEpochs,
      });
    expect(() => exploreAllEpochs(model, avoid(0.5, true), avoid(777, false))).toThrow('"not 777" reads an epoch');
  });

  test("epochsNeverGoBack needs a mark, since a field may be computed from an epoch", () => {
    const [own, computed] = [epochsNeverGoBack<Counting>((s) => s.term), epochsNeverGoBack<Counting>((s) => s.short)];
    expect(exploreAllEpochs(model, { ...own, relativeEpochs: true }).verdicts[0]!.verdict).toBe("holds");
    expect(() => exploreAllEpochs(model, computed)).toThrow("reads an epoch");
  });
});
