/**
 * Compares the graph with the naive checker on random protocols: if the graph says yes, the naive checker finds no
 * violation. The naive checker has real epochs up to a bound, drawn durations, all names, and the full fairness.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { type Claim, livenessKinds } from "../../../../spec/claim.ts";
import { oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import { oneLeadsForGood } from "../../../../spec/claims/recovery.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Findings } from "../../all-epochs/index.ts";
import { calmScenario, explore, type Scenario } from "../../index.ts";
import { type Voting, type VotingTable, votingModelOf } from "../generators/voting-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { judgeNaively } from "../naive/liveness.ts";
import { arbitraryCase, arbitraryLivenessClaims, arbitrarySafetyClaims, type Case, type Moded } from "./cases.ts";
import { listYeses, searchGraph } from "./graph.ts";

const runs = countRuns(500);
const numRuns = Math.ceil(runs / 5);

/** The naive checker is slow, so it gets only graphs of this size. */
const mostStates = 150;

/** Three processes take most of the time, so `npm test` has only two. */
const mostNodes = runs < 100 ? 2 : 3;

/** How often each sort of case must get a yes, and how often it must be refuted. */
const least = Math.floor(runs / 250);

/** The names of the claims that a naive search has refuted; `null` if it was too large. */
type Oracle = (given: Case, found: Findings) => readonly string[] | null;

/** How often each sort of claim or search has got a yes, and how often it was refuted. */
class Tally {
  readonly #counts = new Map<string, number>();

  add(answer: "yes" | "refuted", sorts: readonly string[]): void {
    for (const sort of sorts) this.#counts.set(`${sort}: ${answer}`, (this.#counts.get(`${sort}: ${answer}`) ?? 0) + 1);
  }

  count(answer: "yes" | "refuted"): number {
    return this.#counts.get(`any claim: ${answer}`) ?? 0;
  }

  /** The answers that some of these sorts have had less often than {@link least} times. */
  listRare(sorts: readonly string[]): readonly string[] {
    const all = sorts.flatMap((sort) => [`${sort}: yes`, `${sort}: refuted`]);
    return all.filter((key) => (this.#counts.get(key) ?? 0) < least);
  }
}

function listSorts(
  { kind, name, history }: Claim<Moded>,
  { model, scenario }: Case,
  found: Findings,
): readonly string[] {
  const faults = (["restarts", "amnesia", "partitions", "extraTicks"] as const).filter((fault) => scenario[fault] > 0);
  const reductions = { symmetry: found.search.symmetry, rises: found.rises };
  const used = Object.entries(reductions).flatMap(([reduction, isUsed]) => (isUsed ? [reduction] : []));
  return [
    "any claim",
    model.protocol.name,
    kind,
    name,
    ...(history === undefined ? [] : ["history"]),
    ...faults,
    ...used,
  ];
}

function compare(claims: fc.Arbitrary<readonly Claim<Moded>[]>, refute: Oracle): Tally {
  const tally = new Tally();
  const property = fc.property(arbitraryCase(claims), (given) => {
    fc.pre(given.scenario.nodes <= mostNodes);
    const outcome = searchGraph(given.model, given.scenario, 500);
    fc.pre(typeof outcome !== "string" && outcome.search.states <= mostStates);
    const refuted = refute(given, outcome);
    fc.pre(refuted !== null);
    const yeses = listYeses(outcome);
    expect(yeses.filter((name) => refuted.includes(name))).toEqual([]);
    for (const claim of given.model.claims) {
      const sorts = listSorts(claim, given, outcome);
      if (yeses.includes(claim.name)) tally.add("yes", sorts);
      if (refuted.includes(claim.name)) tally.add("refuted", sorts);
    }
  });
  fc.assert(property, { numRuns, endOnFailure: true });
  // Without both answers, the comparison could not fail.
  expect(tally.count("yes"), tooFew()).toBeGreaterThanOrEqual(numRuns);
  expect(tally.count("refuted"), tooFew()).toBeGreaterThanOrEqual(Math.floor(numRuns / 2));
  return tally;
}

function listViolated(judged: ReturnType<typeof judgeNaively>): readonly string[] | null {
  return judged?.filter(({ verdict }) => verdict === "violated").map(({ claim }) => claim) ?? null;
}

const inEveryTest = ["voting", "symmetry", "rises", "restarts", "amnesia", "partitions", "extraTicks"];

test("no claim about states or steps gets a yes that a run with real epochs refutes", { tags: "random" }, () => {
  const refute: Oracle = ({ model, scenario }) => {
    for (const epoch of [4, 2]) {
      const naive = exploreNaively(model, { ...scenario, bounds: { epoch } }, { limit: 600 });
      if (naive !== null) return naive.verdicts.filter(({ steps }) => steps !== undefined).map(({ claim }) => claim);
    }
    return null;
  };
  const tally = compare(arbitrarySafetyClaims, refute);
  const kinds = ["always", "never", "sometimes", "everyStep", "monotone", "history"];
  const standIns = ["one leader per epoch", "epochs tell leaders apart"];
  expect(tally.listRare([...kinds, ...standIns, ...inEveryTest])).toEqual([]);
});

test("no claim about infinite runs gets a yes that a fair run refutes", { tags: "random" }, () => {
  let rising = 0;
  const refute: Oracle = ({ model, scenario }, { rises }) => {
    const bounded = listViolated(judgeNaively(model, { ...scenario, bounds: { epoch: 3 } }, { limit: 200 }));
    if (!rises || scenario.amnesia > 0) return bounded;
    // A bound hides each loop in which epochs rise. Naive merged gaps have these loops, but shift no history variable.
    const plain = { ...model, claims: model.claims.filter(({ history }) => history === undefined) };
    const merged = listViolated(judgeNaively(plain, scenario, { limit: 100, saturation: model.epochs!.saturation }));
    if (merged === null) return bounded;
    rising++;
    return [...merged, ...(bounded ?? [])];
  };
  const tally = compare(arbitraryLivenessClaims, refute);
  expect(tally.listRare([...livenessKinds, ...inEveryTest])).toEqual([]);
  expect(rising).toBeGreaterThanOrEqual(least);
});

test.each<readonly [VotingTable["bug"], Claim, Partial<Scenario>]>([
  ["a vote is not on the disk", oneLeaderPerEpoch(), { nodes: 3, crashes: 1, restarts: 1 }],
  ["an old vote counts", oneLeaderPerEpoch(), { nodes: 3, lateTicks: 1 }],
  ["a process votes twice", oneLeaderPerEpoch(), {}],
  ["a candidate does not try again", oneLeadsForGood(), {}],
  ["a candidate keeps its epoch", oneLeadsForGood(), {}],
])("an election gets its yes, but not if %s", { tags: "long" }, (bug, claim, faults) => {
  const scenario = { ...calmScenario, nodes: 2, ...faults };
  const makeModel = (planted: VotingTable["bug"]): Model<Voting> => ({
    ...votingModelOf({ bug: planted, patience: [1, 2] }),
    claims: [claim as Claim<Voting>],
    bounds: { epoch: ({ epoch }) => epoch },
  });
  const [real] = explore(makeModel(bug), { ...scenario, bounds: { epoch: 3 } }).verdicts;
  expect(real!.verdict).toBe("violated");
  expect(searchGraph(makeModel(bug), scenario)).toBe("no yes");
  expect(listYeses(searchGraph(makeModel(null), scenario))).toEqual([claim.name]);
});
