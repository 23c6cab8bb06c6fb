import { describe, expect, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { dolevKlaweRodehModel } from "../../../impl/algorithms/dolev-klawe-rodeh/model.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { always } from "../../../spec/claim.ts";
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { send } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import raftElection from "../../catalogue/known/raft-election.ts";
import {
  calmScenario,
  decide,
  deciding,
  type Exploration,
  type ExploreOptions,
  explore,
  judge,
  type Scenario,
} from "../index.ts";
import { withoutBreadth, withoutHunt } from "../test/decide/quick.ts";
import { expectWalk } from "../test/support/expect-walk.ts";
import type { Budget } from "./budget.ts";

const four: Scenario = { ...calmScenario, nodes: 4 };
const anytime: Scenario = { ...calmScenario, timing: "asynchronous", network: "set" };
const alone = { claims: [atMostOneLeads().name] };

function choose<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  options: ExploreOptions = {},
  budget: Partial<Budget> = withoutBreadth,
): Exploration {
  const decision = decide(model, scenario, { ...options, triesRequests: false, findsDeadEnd: false, budget });
  return { ...decision, verdicts: decision.verdicts.map(({ evidence: _, ...verdict }) => verdict) };
}

function listVerdicts({ verdicts }: Exploration): unknown {
  return verdicts.map(({ claim, verdict, notTested, witnessOf }) => ({ claim, verdict, notTested, witnessOf }));
}

describe("the result is that of a plain search", () => {
  test("if there are few states", () => {
    expect(choose(bullyModel, four, {}, {})).toEqual(explore(bullyModel, four));
  });

  test.for<ExploreOptions>([{ reduction: true }, { strategy: "depth" }, { profile: true }, { maxStates: 10 }])(
    "with %j",
    (options) => {
      const all = { ...alone, ...options };
      expect(choose(bullyModel, four, all, {})).toEqual(explore(bullyModel, four, all));
    },
  );

  test("if diagrams refuse a claim about messages in flight", { tags: "long" }, () => {
    const scenario: Scenario = { ...anytime, nodes: 4, start: "staggered" };
    const options = { toTheEnd: true };
    expect(choose(dolevKlaweRodehModel, scenario, options)).toEqual(explore(dolevKlaweRodehModel, scenario, options));
  });

  test("if it is wanted how soon a leader stays, and the graph has room", { tags: "long" }, () => {
    const model = { ...bullyModel, claims: [atMostOneLeads(), oneLeadsForGood()] } as unknown as Model;
    const found = choose(model, four, { staysAfter: true }, { ...withoutHunt, first: 1 });
    expect(found).toEqual(explore(model, four, { staysAfter: true }));
  });

  test("if the other searches have no time", () => {
    expect(choose(bullyModel, four, alone, { ...withoutBreadth, patience: 0 })).toEqual(
      explore(bullyModel, four, alone),
    );
  });
});

test.for<Partial<Scenario>>([{}, { crashes: 1 }, { losses: 1 }, { crashes: 1, bounds: { inflight: 10 } }])(
  "all claims of Bully get the verdicts of a plain search with %j",
  { tags: "long" },
  (faults) => {
    const found = choose(bullyModel, { ...four, ...faults });
    expect(listVerdicts(found)).toEqual(listVerdicts(explore(bullyModel, { ...four, ...faults })));
    expect(found.strategy).toBe("diagrams");
  },
);

test("the hunt finds two leaders among five processes, and the trace is a run", { tags: "long" }, () => {
  const scenario = { ...calmScenario, nodes: 5, partitions: 1, bounds: { term: 2 } };
  const { stopped, verdicts } = choose(raftModel, scenario, alone, {});
  expect([stopped, verdicts[0]]).toMatchObject(["decided", { verdict: "violated", decidedBy: "walks" }]);
  expectWalk(raftModel as unknown as Model, scenario, verdicts[0]!.trace!);
});

test("diagrams decide in rounds, with the counts of a plain search", () => {
  const found = choose(bullyModel, { ...four, crashes: 1 }, alone);
  const { states, transitions, terminal } = explore(bullyModel, { ...four, crashes: 1 }, alone);
  expect(found).toMatchObject({ states, transitions, terminal, exhaustive: true, rounds: true });
  expect(found.verdicts[0]).toMatchObject({ verdict: "holds", decidedBy: "rounds" });
});

test.for([
  ["on diagrams", { whole: 1, graph: 1 }],
  ["breadth first", { patience: 0, graph: 1 }],
] as const)("a request that nobody has asked for gets only a short turn %s", { tags: "long" }, ([, shares]) => {
  const model = { ...bullyModel, requests: () => ["nothing"] } as unknown as Model;
  const step: Model["protocol"]["step"] = (cluster, state, event) =>
    event.type === "request" ? [state] : model.protocol.step(cluster, state, event);
  const asked = { ...model, protocol: { ...model.protocol, step } };
  const judgeWith = (requests: number, work: number): unknown => {
    const budget = { ...withoutBreadth, ...shares, work };
    return judge(decide(asked, { ...four, crashes: 1, requests }, { ...alone, findsDeadEnd: false, budget })).reasons;
  };
  expect([judgeWith(0, 1), judgeWith(1, 1), judgeWith(0, 10_000)]).toEqual([["requests"], undefined, undefined]);
});

test("diagrams come early where the first levels widen fast", { tags: "long" }, () => {
  const run = deciding(raftElection, { ...anytime, bounds: { term: 2 } }, { budget: withoutHunt });
  let [next, most] = [run.next(), 0];
  for (; next.done !== true; next = run.next()) if (next.value.transitions > 0) most = next.value.states;
  expect(next.value).toMatchObject({ strategy: "diagrams", states: 2_255_243, depth: 24 });
  expect(most).toBeLessThan(100_000);
});

describe("the long hunt does not come before", () => {
  function expectNoLongHunt(model: Model, scenario: Scenario, budget: Partial<Budget>): void {
    const countReports = (longMoves: number): number => {
      const run = deciding(model, scenario, { budget: { ...budget, longMoves } });
      let [next, reports] = [run.next(), 0];
      for (; next.done !== true; next = run.next()) reports++;
      expect(next.value.verdicts[0]!.verdict).toBe("holds");
      return reports;
    };
    expect(countReports(1_000_000)).toBe(countReports(0));
  }

  test("diagrams that decide infinite runs at once", { tags: "long" }, () => {
    const model = { ...bullyModel, claims: [oneLeadsForGood()] } as unknown as Model;
    expectNoLongHunt(model, { ...four, crashes: 1 }, withoutBreadth);
  });

  test("the end of a finite model that is a little too large for the usual share", { tags: "long" }, () => {
    const model = { ...bullyModel, claims: [always("true", () => true)] } as unknown as Model;
    const scenario = { ...calmScenario, crashes: 1, restarts: 1 };
    const plain = Math.ceil(explore(model, scenario).states / 3);
    expectNoLongHunt(model, scenario, { ...withoutBreadth, plain });
  });
});

test.for([
  [{ duplicates: 1, losses: 1 }, undefined],
  [{ crashes: 1, restarts: 1 }, 2],
] as const)("diagrams decide in all epochs whether Raft recovers from %j", { tags: "long" }, ([faults, saturation]) => {
  const model = { ...raftModel, claims: [oneLeadsForGood()] } as unknown as Model;
  const found = choose(model, { ...calmScenario, ...faults }, {}, { ...withoutBreadth, graph: 1, further: 1 });
  expect([found.relativeEpochs, found.saturation, found.exhaustive]).toEqual([true, saturation, true]);
  expect(found.verdicts).toMatchObject([{ verdict: "holds", decidedBy: "rounds", liveness: { almostSurely: true } }]);
});

describe("if epochs rise without a tick, so that no round ends,", () => {
  interface Bids extends Vocabulary {
    readonly State: number;
    readonly Message: number;
  }
  const model: Model<Bids> = {
    protocol: {
      name: "bids",
      init: () => 0,
      durable: () => null,
      leadership: (_cluster, epoch) => ({ leader: null, epoch }),
      timers: () => ({}),
      step({ self }, epoch, event) {
        if (event.type === "receive") return [event.message + 1, send(event.from, event.message + 1)];
        return self === 1 ? [epoch, send(2, epoch)] : [epoch];
      },
    },
    claims: [oneLeadsForGood()],
    epochs: { state: (epoch, shift) => shift(epoch), message: (epoch, shift) => shift(epoch) },
  };
  const scenario = { ...calmScenario, nodes: 2 };

  test("a small graph decides before diagrams begin", { tags: "long" }, () => {
    const { verdicts } = choose(model, scenario, {}, withoutHunt);
    expect(verdicts).toMatchObject([{ verdict: "violated", decidedBy: "representatives" }]);
  });

  test("diagrams keep to the limit of states", () => {
    expect(explore(model, scenario, { strategy: "diagrams", relativeEpochs: true, maxStates: 100 }).stopped).toBe(
      "states",
    );
  });
});

test("relative epochs decide a model that has no bound", { tags: "long" }, () => {
  const scenario = { ...calmScenario, crashes: 1 };
  const found = choose(raftModel, scenario, alone);
  expect(found).toMatchObject({ relativeEpochs: true, symmetry: true, exhaustive: true });
  expect(found.verdicts[0]).toMatchObject({ verdict: "holds", decidedBy: "representatives" });
});

test("symmetry decides what diagrams refuse, and a wrong declaration is not used", { tags: "long" }, () => {
  const claims = [always("inboxes are short", ({ processes }) => processes.every(({ inbox }) => inbox.length < 9))];
  const model = { ...raftElection, claims } as unknown as Model;
  const scenario = { ...anytime, nodes: 4, bounds: { term: 1, inflight: 5 } };
  expect(choose(model, scenario).verdicts).toMatchObject([{ decidedBy: "representatives" }]);
  const wrong = { ...model, symmetry: { state: (state: unknown) => state, message: (message: unknown) => message } };
  expect(choose(wrong, scenario)).toEqual(explore(wrong, scenario));
});

test("to the end, diagrams by levels count billions of states", { tags: "long" }, () => {
  const found = choose(raftElection, { ...anytime, nodes: 5, bounds: { term: 1 } }, { toTheEnd: true });
  expect(found).toMatchObject({ strategy: "diagrams", states: 4_085_658_097, stopped: null });
  expect(found.rounds).toBeUndefined();
});

test("an interruption reports the search that has seen most, and nothing holds", { tags: "long" }, () => {
  const signal = { aborted: false };
  const scenario = { ...calmScenario, nodes: 5, bounds: { term: 2 } };
  const run = deciding(raftModel, scenario, { ...alone, signal, budget: withoutBreadth });
  let next = run.next();
  for (; next.done !== true; next = run.next()) signal.aborted ||= next.value.states > 100_000;
  expect(next.value).toMatchObject({ strategy: "diagrams", stopped: "interrupted", exhaustive: false });
  expect(next.value.states).toBeGreaterThan(100_000);
  expect(next.value.verdicts[0]!.verdict).toBe("undecided");
});
