/** A history variable that forgets old epochs hides what a claim may need, unless the claim says that it does not. */
import { describe, expect, test } from "vitest";
import {
  always,
  type Claim,
  eventually,
  eventuallyAlways,
  everyStep,
  type History,
  leadsTo,
  type Model,
  oneLeaderPerEpoch,
  setTimer,
  sometimes,
  type Vocabulary,
  type World,
} from "../../../../spec/index.ts";
import { calmScenario, decide, explore, exploring } from "../../index.ts";
import { Interleaved } from "../support/interleaved.ts";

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

const alone = { ...calmScenario, nodes: 1 };

test("What was not seen is undecided if its history variable forgets and it has no mark", {
  tags: ["long", "gate"],
}, () => {
  expect(explore(model, { ...alone, bounds: { term: 3 } }).verdicts[0]!.verdict).toBe("holds");
  const { verdicts } = explore(model, alone, { relativeEpochs: true });
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["undecided", "holds", "violated", "violated"]);
});

const hasFewTerms = ({ history }: { readonly history: readonly number[] }): boolean => history.length < 6;
const relative = { history: terms, relativeEpochs: true };
const withOnly = (claim: Claim<Counting>): Model<Counting> => ({ ...model, claims: [claim] });

describe.each([always, eventuallyAlways])("A false claim of the kind %o that counts terms", (make) => {
  const claim = make<Counting, readonly number[]>("few terms", hasFewTerms, relative);

  test("is undecided with relative epochs, and names the mark", () => {
    const { verdicts } = explore(withOnly(claim), alone, { relativeEpochs: true });
    expect(verdicts).toMatchObject([{ verdict: "undecided", undeclared: "mayForget" }]);
  });

  test("does not come to hold when its bounds are tested", () => {
    const options = { testsBounds: true, maxStates: 200 };
    expect(decide(withOnly(claim), { ...alone, bounds: { term: 2 } }, options).verdicts[0]!.verdict).not.toBe("holds");
  });

  test("is refused if it has the mark", () => {
    const marked = withOnly({ ...claim, mayForget: true });
    expect(() => explore(marked, alone, { relativeEpochs: true })).toThrow("needs epochs that its history variable");
  });
});

test("A ready-made claim is refused if a leader's epoch may have been forgotten", () => {
  const lagging: Model<Counting> = {
    ...model,
    protocol: {
      ...model.protocol,
      leadership: ({ self }, { term }) => ({ leader: self === 1 ? self : null, epoch: term - 5 }),
    },
    claims: [oneLeaderPerEpoch() as Claim<Counting>],
  };
  expect(() => explore(lagging, alone, { relativeEpochs: true })).toThrow('the history variable "leaders of epochs"');
});

interface Skipping extends Vocabulary {
  readonly State: { readonly term: number; readonly streak: number };
}

const skipped: History<Skipping, readonly number[]> = {
  name: "terms without a leader",
  words: "the terms without a leader",
  initial: [],
  next: (past, _before, after) => (after.leadership.leader === null ? [after.state!.term] : past),
  shift: terms.shift!,
};
const skipMarks = { history: skipped, relativeEpochs: true, mayForget: true };

/** Only one order of twenty timeouts makes a term without a leader, once. Walks do not find that. */
function createSkipping(claim: Claim<Skipping>): Model<Skipping> {
  return {
    protocol: {
      name: "skipping",
      init: () => ({ term: 0, streak: 0 }),
      durable: () => null,
      leadership: ({ self }, { term, streak }) => ({ leader: streak === 20 ? null : self, epoch: term }),
      timers: () => ({ one: 1, other: 1 }),
      step: (_cluster, state, event) => {
        const { term, streak } = state;
        const isRight = event.type === "timeout" && (event.timer === "one") === (streak % 3 === 0);
        const next = { term: term + 1, streak: streak >= 20 ? 21 : isRight ? streak + 1 : 0 };
        return [event.type === "start" ? state : next, setTimer("one"), setTimer("other")];
      },
    },
    epochs: { state: (state, shift) => ({ ...state, term: shift(state.term) }), message: (message) => message },
    claims: [claim],
  };
}

test("A mark is refused if the step that makes a claim false also lets the entry be forgotten", () => {
  const skipping = createSkipping(
    always<Skipping, readonly number[]>(
      "every finished term had a leader",
      ({ history, processes }) => history.every((term) => term === processes[0]!.state!.term),
      skipMarks,
    ),
  );
  const scenario = { ...alone, timing: "asynchronous" } as const;
  expect(() => explore(skipping, scenario, { relativeEpochs: true })).toThrow(
    "its answer changes when they are forgotten",
  );
  expect(decide(skipping, scenario, { maxStates: 2_000 }).verdicts[0]!.verdict).toBe("violated");
});

test("Diagrams refuse a mark if forgetting lets a claim about infinite runs hold, in a state that no walk reaches", () => {
  const skipping = createSkipping(
    eventuallyAlways<Skipping, readonly number[]>("none skipped", ({ history }) => history.length === 0, skipMarks),
  );
  expect(() => explore(skipping, alone, { relativeEpochs: true, strategy: "diagrams" })).toThrow(
    "in some state, its answer changes when they are forgotten",
  );
});

test.for([0, 1, 2, 3, 4, 5])("No violation comes from forgetting, whichever worker makes the step: seed %i", (seed) => {
  const skipping = createSkipping(
    always<Skipping, readonly number[]>(
      "a skipped term is remembered",
      ({ history, processes }) => processes[0]!.state?.streak !== 21 || history.length > 0,
      skipMarks,
    ),
  );
  const crew = new Interleaved(skipping, 3, seed);
  expect(() => crew.run(exploring(skipping, alone, { relativeEpochs: true, crew }))).toThrow("needs epochs");
});

test("A run shows a claim without the mark, also with several workers", () => {
  const once = withOnly(sometimes("one term", ({ history }) => history.length > 0, { history: terms }));
  const asked = { ...once, claims: [...once.claims, always<Counting>("any", () => true)] };
  const crew = new Interleaved(asked, 2, 0);
  const { verdicts } = crew.run(exploring(asked, alone, { relativeEpochs: true, crew }));
  expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "holds"]);
});

test.each(["breadth", "diagrams"] as const)(
  "A mark on a claim about infinite runs is refused by the strategy %s if lowering changes its answer",
  (strategy) => {
    const options = { relativeEpochs: true, strategy };
    const marks = { ...relative, mayForget: true };
    const hasOldTerm = ({ history }: { readonly history: readonly number[] }): boolean => history.length > 1;
    const claims = [
      eventuallyAlways<Counting, readonly number[]>("no old term", (world) => !hasOldTerm(world), marks),
      leadsTo<Counting, readonly number[]>("nothing after an old term", hasOldTerm, () => false, marks),
    ];
    // Diagrams take no leadsTo.
    for (const claim of strategy === "diagrams" ? claims.slice(0, 1) : claims)
      expect(() => explore(withOnly(claim), alone, options)).toThrow("its answer changes when they are forgotten");
  },
);

describe.each([{}, { strategy: "diagrams", rounds: true }] as const)(
  "A run that only forgetting makes, with %j,",
  (way) => {
    interface Aging extends Vocabulary {
      readonly State: { readonly term: number; readonly age: number };
    }
    const history = terms as unknown as History<Aging, readonly number[]>;
    const create = (claim: Claim<Aging>): Model<Aging> => ({
      protocol: {
        name: "aging",
        init: () => ({ term: 0, age: 0 }),
        durable: () => null,
        leadership: () => ({ leader: null }),
        timers: () => ({ next: 1 }),
        step: (_cluster, { term, age }) => [{ term: term + 1, age: Math.min(6, age + 1) }, setTimer("next")],
      },
      epochs: { state: (state, shift) => ({ ...state, term: shift(state.term) }), message: (message) => message },
      claims: [claim],
    });
    // No single step of forgetting changes this answer: most terms are gone long before it reads them.
    const remembers = (world: World<Aging, readonly number[]>): boolean =>
      (world.processes[0]!.state?.age ?? 0) < 6 || world.history.length >= 5;
    const listClaims = (mayForget: boolean): readonly Claim<Aging>[] => [
      always("of states", remembers, { history, mayForget }),
      everyStep<Aging, readonly number[]>("of steps", (_before, _after, world) => remembers(world), {
        history,
        mayForget,
      }),
      sometimes<Aging, readonly number[]>("an example", (world) => !remembers(world), { history, mayForget }),
    ];
    const options = { ...way, relativeEpochs: true };

    test.each(listClaims(false))("leaves the claim $name undecided", (claim) => {
      expect(explore(create(claim), alone, options).verdicts).toMatchObject([
        { verdict: "undecided", undeclared: "mayForget" },
      ]);
    });

    test("is not announced during the search", () => {
      const progress = [...exploring(create(listClaims(false)[0]!), alone, options)];
      expect(progress.flatMap(({ violations = [] }) => violations)).toEqual([]);
    });

    test.each(listClaims(true))("refutes the mark of the claim $name", (claim) => {
      expect(() => explore(create(claim), alone, options)).toThrow("needs epochs");
    });
  },
);

test("A false mark is refused if nobody leads, and the history begins with a request", () => {
  interface Asked extends Vocabulary {
    readonly State: { readonly term: number; readonly isAsked: boolean };
  }
  const history: History<Asked, readonly number[]> = {
    ...terms,
    next: (past, _before, { state }) => (state?.isAsked && !past.includes(state.term) ? [...past, state.term] : past),
  };
  const asked: Model<Asked> = {
    protocol: {
      name: "asked",
      init: () => ({ term: 0, isAsked: false }),
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ next: 1 }),
      step: (_cluster, { term, isAsked }, { type }) =>
        type === "request" ? [{ term, isAsked: true }] : [{ term: term + 1, isAsked }, setTimer("next")],
    },
    requests: () => ["record"],
    epochs: { state: (state, shift) => ({ ...state, term: shift(state.term) }), message: (message) => message },
    claims: [always<Asked, readonly number[]>("few terms", hasFewTerms, { history, mayForget: true })],
  };
  expect(() => explore(asked, { ...alone, requests: 1 }, { relativeEpochs: true })).toThrow("in a random run");
});

test("Epochs on disk that are not declared are refused before an infinite run is made", () => {
  const stored: Model<Counting> = {
    ...model,
    protocol: {
      ...model.protocol,
      init: (_cluster, disk) => ({ term: Number(disk ?? 0) }),
      durable: ({ term }) => term,
    },
    claims: [
      eventually<Counting, readonly number[]>(
        "many",
        (world) => !hasFewTerms(world) || world.faults.crashes > 0,
        relative,
      ),
    ],
  };
  const scenario = { ...alone, crashes: 1, restarts: 1, lostWrites: 1 };
  expect(() => explore(stored, scenario, { relativeEpochs: true })).toThrow(
    expect.objectContaining({ code: "epochs-protocol" }),
  );
});
