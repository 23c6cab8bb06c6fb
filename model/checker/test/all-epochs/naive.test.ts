// @module-tag long
/**
 * Compares the graph with the naive checker on random protocols: if the graph says yes, the naive checker finds no
 * violation. The naive checker has real epochs up to a bound, drawn durations, all names, and the full fairness.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { type Claim, livenessKinds } from "../../../../spec/claim.ts";
import type { Findings } from "../../all-epochs/index.ts";
import { exploreNaively } from "../naive/explore.ts";
import { judgeNaively } from "../naive/liveness.ts";
import { arbitraryCase, arbitraryLivenessClaims, arbitrarySafetyClaims, type Case, type Moded } from "./cases.ts";
import { listYeses, searchGraph } from "./graph.ts";

const runs = countRuns(500);
const mostStates = 150;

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

  /** The answers that some of these sorts have had less often than {@link least} times. */
  listRare(sorts: readonly string[]): readonly string[] {
    const all = sorts.flatMap((sort) => [`${sort}: yes`, `${sort}: refuted`]);
    return all.filter((key) => (this.#counts.get(key) ?? 0) < least);
  }
}

function listSorts({ kind, name, history }: Claim<Moded>, { scenario }: Case, found: Findings): readonly string[] {
  const faults = (["restarts", "amnesia", "partitions", "extraTicks"] as const).filter((fault) => scenario[fault] > 0);
  const reductions = { symmetry: found.search.symmetry, rises: found.rises };
  const used = Object.entries(reductions).flatMap(([reduction, isUsed]) => (isUsed ? [reduction] : []));
  return [kind, name, ...(history === undefined ? [] : ["history"]), ...faults, ...used];
}

function compare(claims: fc.Arbitrary<readonly Claim<Moded>[]>, refute: Oracle, numRuns: number): Tally {
  const tally = new Tally();
  const property = fc.property(arbitraryCase(claims), (given) => {
    const outcome = searchGraph(given.model, given.scenario, 500);
    // The naive checker is slow, so it gets only small cases with some yes.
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
  return tally;
}

function listViolated(judged: ReturnType<typeof judgeNaively>): readonly string[] | null {
  return judged?.filter(({ verdict }) => verdict === "violated").map(({ claim }) => claim) ?? null;
}

const inEveryTest = ["symmetry", "rises", "restarts", "amnesia", "partitions", "extraTicks"];

test("no claim about states or steps gets a yes that a run with real epochs refutes", { tags: "random" }, () => {
  const refute: Oracle = ({ model, scenario }) => {
    for (const epoch of [4, 2]) {
      const naive = exploreNaively(model, { ...scenario, bounds: { epoch } }, { limit: 600 });
      if (naive !== null) return naive.verdicts.filter(({ steps }) => steps !== undefined).map(({ claim }) => claim);
    }
    return null;
  };
  const tally = compare(arbitrarySafetyClaims, refute, Math.ceil(runs / 5));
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
  const tally = compare(arbitraryLivenessClaims, refute, Math.ceil(runs / 5));
  expect(tally.listRare([...livenessKinds, ...inEveryTest])).toEqual([]);
  expect(rising).toBeGreaterThanOrEqual(least);
});
