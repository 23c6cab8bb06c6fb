import { describe, expect, test } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { always, type Model, recoverable, send, setTimer, sometimes, type Vocabulary } from "../../../../spec/index.ts";
import forgottenVote from "../../../bench/checker/elections/forgotten-vote.ts";
import preVote from "../../../bench/checker/elections/prevote-transfer.ts";
import { calmScenario, type Decision, decide, deciding, explore, judge } from "../../index.ts";
import { withoutHunt } from "../../test/decide/quick.ts";

interface Turns extends Vocabulary {
  readonly State: { readonly vote: { readonly term: number } };
}

/** Terms rise without end. Process 1 leads before the term `handover`, and process 2 from then on. */
function createModel(handover: number, badTerm = -1): Model<Turns> {
  return {
    protocol: {
      name: "turns",
      init: () => ({ vote: { term: 0 } }),
      durable: () => null,
      leadership: (_cluster, { vote }) => ({ leader: vote.term < handover ? 1 : 2 }),
      timers: () => ({ next: [1, 2] }),
      step: (_cluster, { vote }) => [{ vote: { term: vote.term + 1 } }, setTimer("next")],
    },
    claims: [always<Turns>("good", ({ processes }) => processes.every(({ state }) => state?.vote.term !== badTerm))],
  };
}

const two = { ...calmScenario, nodes: 2 };
const bound = "state.vote.term";

/** The far searches of a cell of the matrix, after very short others. */
const far = { work: 10_000, whole: 10_000_000, inSets: 10_000_000 };

function decideWith(model: Model<Turns>, crashes = 1, budget: object = far): Decision {
  return decide(model, { ...two, crashes }, { maxStates: 30, effort: "glance", budget: { ...withoutHunt, ...budget } });
}

describe("Bounds that the checker chooses", { tags: "long" }, () => {
  test.each([0, 1])("rise until a leader is replaced, and give no pass: %i crashes", (crashes) => {
    const decision = decideWith(createModel(8), crashes);
    expect(decision.verdicts).toMatchObject([{ verdict: "holds within bounds", bounds: { [bound]: 8 } }]);
    expect(judge(decision).outcome).toBe("open");
    const { states } = explore(createModel(8), { ...two, crashes, bounds: { [bound]: 8 } });
    expect(decision.covered).toEqual({ bounds: { [bound]: 8 }, states });
  });

  test("decide no claim about infinite runs, also beside another claim", () => {
    const model = createModel(2);
    const claims = [...model.claims, recoverable<Turns>("any", () => true)];
    const { verdicts } = decide(
      { ...model, claims },
      { ...two, crashes: 1 },
      { maxStates: 2_000, budget: withoutHunt },
    );
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds within bounds", "undecided"]);
  });

  test.each([
    [2, "holds within bounds"],
    [20, "undecided"],
  ])("must reach the witness, even if a walk has seen it: in term %i, the claim is %s", (term, verdict) => {
    const model = createModel(2);
    const witness = sometimes<Turns>("late", ({ processes }) =>
      processes.some(({ state }) => state?.vote.term === term),
    );
    const claims = [{ ...model.claims[0]!, witness }];
    const { verdicts } = decide(
      { ...model, claims },
      { ...two, crashes: 1 },
      { maxStates: 300, effort: "glance", budget: far },
    );
    expect(verdicts).toMatchObject([{ verdict }, { claim: "late", verdict: "holds" }]);
  });

  test("find a violation on the way", () => {
    expect(decideWith(createModel(8, 8)).verdicts).toMatchObject([{ verdict: "violated", bounds: { [bound]: 8 } }]);
  });

  test.each([
    ["the work is not enough", 8, {}],
    ["no leader is ever replaced", Number.POSITIVE_INFINITY, far],
  ])("decide nothing if %s", (_, handover, budget) => {
    expect(decideWith(createModel(handover), 1, budget).verdicts).toMatchObject([{ verdict: "undecided" }]);
  });
});

test("A user who accepts the chosen bounds keeps the verdict", { tags: "long" }, () => {
  const faults = { crashes: 1, network: "unordered" } as const;
  const budget = { ...withoutHunt, plain: 1_000, further: 1_000, graph: 1_000 };
  const options = { effort: "cell", triesRequests: false, budget } as const;
  const chosen = decide(preVote, { ...calmScenario, ...faults }, options);
  const { bounds, states } = chosen.covered!;
  const accepted = decide(preVote, { ...calmScenario, ...faults, bounds }, options);
  expect([bounds, chosen.verdicts[0]!.verdict]).toEqual([{ term: 2 }, "holds within bounds"]);
  expect([judge(accepted).outcome, accepted.states]).toEqual(["passed", states]);
});

test("With a fault, the searches go far beyond the first changes of leader", { tags: "long" }, () => {
  const early = always("early", ({ processes }) => processes.every(({ leadership }) => leadership.epoch! < 30));
  const model = { ...forgottenVote, claims: [early] } as unknown as Model;
  const options = { triesRequests: false, budget: withoutHunt };
  expect(decide(model, { ...calmScenario, crashes: 1 }, options).verdicts).toMatchObject([{ verdict: "violated" }]);
});

test("The note on a low bound takes few states, although heartbeats would pile up without time", {
  tags: ["long", "gate"],
}, () => {
  const search = deciding(raftModel, { ...two, bounds: { term: 1 } }, { triesRequests: false });
  let next = search.next();
  for (; next.done !== true; next = search.next()) expect(next.value.states).toBeLessThan(50_000);
  expect(next.value.boundsWithoutFailover).toEqual({ term: 1 });
});

describe("A bound on a field", () => {
  test("cuts the same states as a declared measure", () => {
    const model: Model<Turns> = { ...createModel(2), bounds: { term: ({ vote }) => vote.term } };
    const { scenario: _, ...declared } = explore(model, { ...two, bounds: { term: 3 } });
    expect(explore(model, { ...two, bounds: { [bound]: 3 } })).toEqual({ ...declared, scenario: expect.anything() });
  });

  test("is not said to grow without end", { tags: "long" }, () => {
    const decision = decide(createModel(2), { ...two, bounds: { [bound]: 2_000 } }, { maxStates: 1_000 });
    expect([decision.stopped, decision.growth]).toEqual(["states", undefined]);
  });

  test("is reported if no state has the field", () => {
    const { unused } = explore(createModel(2), { ...two, bounds: { [bound]: 2, "state.vote.trem": 1 } });
    expect(unused).toEqual([expect.stringContaining('"state.vote.trem" limits nothing')]);
  });

  test("is reported if every state exceeds it", () => {
    const { protocol, claims } = createModel(2);
    const high: Model<Turns> = { protocol: { ...protocol, init: () => ({ vote: { term: 100 } }) }, claims };
    expect(explore(high, { ...two, bounds: { [bound]: 3 } }).unused).toEqual([expect.stringContaining("is too low")]);
  });

  test("is refused with relative epochs if the field is an epoch", () => {
    const model: Model<Turns> = {
      ...createModel(0),
      claims: [],
      epochs: { state: ({ vote }, shift) => ({ vote: { term: shift(vote.term) } }), message: (message) => message },
    };
    expect(() => explore(model, { ...two, bounds: { [bound]: 3 } }, { relativeEpochs: true })).toThrow(bound);
  });
});

describe("If bounds that let a leader be replaced leave too many states,", { tags: "long" }, () => {
  /** A process sends so many notes if it is asked to. They may arrive in any order, and nobody reads them. */
  function createChatty(notes: number): Model<Turns> {
    const model = createModel(2);
    const step: Model<Turns>["protocol"]["step"] = (cluster, state, event) => {
      if (event.type === "receive") return [state];
      if (event.type !== "request") return model.protocol.step(cluster, state, event);
      return [state, ...Array.from({ length: notes }, (_, note) => send(3 - cluster.self, note))];
    };
    return { ...model, requests: () => ["chat"], protocol: { ...model.protocol, step } };
  }
  const scenario = { ...two, crashes: 1, requests: 1, network: "unordered" } as const;
  const options = { maxStates: 2_000, budget: { ...withoutHunt, work: 2 } };

  test("the messages in flight are bounded, too, and the verdict names both bounds", () => {
    const model = createChatty(14);
    const decision = decide(model, scenario, options);
    const bounds = { [bound]: 2, inflight: 2 };
    expect(decision.verdicts).toMatchObject([{ verdict: "holds within bounds", bounds }]);
    expect(decision.covered).toEqual({ bounds, states: explore(model, { ...scenario, bounds }).states });
    expect(judge(decision).outcome).toBe("open");
  });

  test("the claim stays undecided if a new leader needs many messages in flight", () => {
    const { protocol, claims } = createModel(2);
    const step: Model<Turns>["protocol"]["step"] = (cluster, state, event) => {
      if (event.type === "receive") return [state];
      const notes = Array.from({ length: state.vote.term === 1 ? 14 : 0 }, (_, note) => send(3 - cluster.self, note));
      return [...protocol.step(cluster, state, event), ...notes];
    };
    const decision = decide({ protocol: { ...protocol, step }, claims }, { ...scenario, requests: 0 }, options);
    expect(decision.verdicts).toMatchObject([{ verdict: "undecided" }]);
  });
});
