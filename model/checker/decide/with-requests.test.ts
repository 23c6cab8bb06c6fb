import { describe, expect, test } from "vitest";
import {
  always,
  type Claim,
  type History,
  type Model,
  setTimer,
  sometimes,
  type Vocabulary,
} from "../../../spec/index.ts";
import { calmScenario, type DecideOptions, type Decision, decide, judge, type Scenario } from "../index.ts";
import { withoutHunt } from "../test/decide/quick.ts";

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
const options = { maxStates: 200 };

test("a claim that holds in all epochs is decided there with the first request, and more requests may refute it", () => {
  expect(decide(createModel(2, 3), alone, options).verdicts).toMatchObject([
    { verdict: "holds", withRequests: { same: 1 } },
  ]);
  const { verdicts, trial } = decide(createModel(2, 1), alone, options);
  expect(verdicts).toMatchObject([{ verdict: "violated" }]);
  expect(trial!.refutations).toMatchObject([{ scenario: { requests: 2 } }]);
});

test("the search with a request has its own share, however few states the one without has", () => {
  const model: Model = {
    protocol: {
      name: "late",
      init: () => 0,
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ next: 1 }),
      step: (_, count, { type }) =>
        type === "start" || count === 1_000 ? [count] : [Number(count) + 1, setTimer("next")],
    },
    requests: () => ["go"],
    claims: [always("early", ({ processes }) => processes[0]!.state !== 999)],
  };
  const { states, verdicts } = decide(model, alone, { budget: { ...withoutHunt, first: 100 } });
  expect([states, verdicts[0]!.verdict]).toEqual([1, "violated"]);
});

const searchesAlone = { ...options, budget: withoutHunt };

test("a search with more requests that would not end still finds what is near", () => {
  const model = createModel(40, 1);
  const twice = sometimes<Asking>("twice", ({ processes }) => processes[0]!.state?.asked.length === 2);
  const { verdicts } = decide({ ...model, claims: [...model.claims, twice] }, alone, searchesAlone);
  expect(verdicts).toMatchObject([
    { verdict: "violated", steps: 2 },
    { verdict: "holds", steps: 2 },
  ]);
});

test("what lies beyond that search is left to the hunt", { tags: ["long", "gate"] }, () => {
  const { verdicts, trial } = decide(createModel(40, 2), alone, { ...options, budget: { moves: 5_000 } });
  expect(verdicts).toMatchObject([{ verdict: "violated" }]);
  expect(trial!.refutations).toMatchObject([{ strategy: "walk" }]);
  expect(decide(createModel(40, 2), alone, searchesAlone).requests).toEqual({ explored: 1, tried: 3 });
});

test("the real epochs are used if requests make a history variable forget", () => {
  const model = createModel(1, 3);
  const history: History<Asking, readonly number[]> = {
    name: "terms",
    words: "the terms of the requests",
    initial: [],
    next: (past, before, { state }) =>
      state !== undefined && state.asked.length > (before.state?.asked.length ?? 0) ? [...past, state.term] : past,
    shift: (past, shift) => past.map((term) => shift(term)).filter((term) => term >= 0),
  };
  const claims = [
    always<Asking, readonly number[]>("one term", (world) => new Set(world.history).size < 2, { history }),
  ];
  expect(decide({ ...model, claims }, alone, searchesAlone).verdicts).toMatchObject([{ verdict: "violated" }]);
});

test("what was not seen is undecided if the search with requests does not end", () => {
  const model: Model = {
    protocol: {
      name: "endless",
      init: () => 0,
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ next: 1 }),
      step: (_, count, { type }) => (type === "start" ? [count] : [Number(count) + 1, setTimer("next")]),
    },
    requests: () => ["go"],
    claims: [sometimes("far", ({ processes }) => processes[0]!.state === 1_000_000)],
  };
  expect(decide(model, alone, { maxStates: 200 }).verdicts).toMatchObject([{ verdict: "undecided" }]);
});

describe("a claim that is made only without requests", () => {
  interface Forcing extends Vocabulary {
    readonly State: boolean;
  }
  const isForced = ({
    processes,
  }: {
    readonly processes: readonly { readonly state?: boolean | undefined }[];
  }): boolean => processes.some(({ state }) => state === true);
  const unforced = always<Forcing>("unforced", (world) => !isForced(world), { withoutRequests: true });

  function ask(claims: readonly Claim<Forcing>[], faults: Partial<Scenario> = {}, more: DecideOptions = {}): Decision {
    const model: Model<Forcing> = {
      protocol: {
        name: "forcing",
        init: () => false,
        durable: () => null,
        leadership: () => ({ leader: null }),
        timers: () => ({ next: 1 }),
        step: (_cluster, state, { type }) => [state || type === "request", setTimer("next")],
      },
      requests: () => ["force"],
      claims,
    };
    return decide(model, { ...calmScenario, ...faults }, more);
  }

  test("is violated outside its premises if the caller asks for a request", () => {
    expect(ask([unforced]).verdicts).toMatchObject([{ verdict: "holds", withoutRequests: true }]);
    expect(ask([unforced], { requests: 1 }).verdicts).toMatchObject([{ verdict: "violated", claimed: false }]);
  });

  test("keeps its verdict beside a claim that a request violates", () => {
    const other = always<Forcing>("never forced", (world) => !isForced(world), { under: [] });
    const decision = ask([unforced, other]);
    expect(decision.verdicts).toMatchObject([{ verdict: "holds", claimed: true }, { verdict: "violated" }]);
    expect(judge(decision).outcome).toBe("passed");
  });

  test("is tried with more processes and with longer pauses", () => {
    const few = always<Forcing>("few", ({ processes }) => processes.length < 4, { withoutRequests: true });
    const short = always<Forcing>("short", ({ faults }) => faults.missedTicks < 9, { withoutRequests: true });
    const harder = { triesMoreProcesses: true, triesLongPause: true };
    const { verdicts, trial } = ask([unforced, few, short], { missedTicks: 1 }, harder);
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "violated", "violated"]);
    expect(trial!.refutations.map(({ scenario }) => scenario.requests)).toEqual([0, 0]);
  });

  test("is not tested by a witness that needs a request", () => {
    const [verdict] = ask([{ ...unforced, witness: sometimes<Forcing>("forced", isForced) }]).verdicts;
    expect(verdict).toMatchObject({ verdict: "holds", notTested: { witness: "forced" } });
  });
});
