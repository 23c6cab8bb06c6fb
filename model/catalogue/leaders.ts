/**
 * The question about safety that is the same for all algorithms: can two processes lead at the same
 * time, and if so, do epochs (fencing tokens) protect your data from one of them?
 */

import type { Claim, LivenessClaim } from "../../spec/claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../spec/claims/election.ts";
import {
  epochsTellLeadersApart,
  ledEpochsAreKnown,
  noOutdatedLeaderStays,
  noRefusedLeaderStays,
} from "../../spec/claims/fencing.ts";
import { identify } from "../../spec/copies.ts";
import type { Model } from "../../spec/model.ts";
import type { Verdict } from "../checker/index.ts";
import { mostNodes } from "../checker/semantics/check-scenario.ts";
import { findCrisis, isIncludedIn } from "./crises.ts";

/**
 * The field `leaders` of `--json`. Tables show the two answers of `matrix/cell.ts` instead.
 *
 * - `one`: two processes never lead at the same time
 * - `fenced`: they can for a while. Writes are safe if each leader writes its epoch to your data before its first
 *   read, and your data refuses every write of a lower epoch
 * - `two`: they can, and epochs do not protect your data, or a leader that it refuses never steps down
 * - `undecided`: the bounds or limits left out what matters
 */
export type Leaders = "one" | "fenced" | "two" | "undecided";

/** The answer with its reason. */
export interface LeadersFinding {
  readonly leaders: Leaders;
  /** Whether it says nothing about states beyond the bounds. */
  readonly isWithinBounds: boolean;
  /** Present if the answer *one* was explored within bounds, and a proof covers the states beyond them. */
  readonly isProved?: true;
  /** Whether nobody ever leads, so that the answer says little. */
  readonly isVacuous: boolean;
  /** The claim whose counterexample shows why it is not a better answer; `null` if there is none. */
  readonly because: string | null;
}

/**
 * The claims about states that answer it.
 *
 * @param isSaturated - whether the claims about infinite runs are decided with saturation, and so without
 * history variables
 */
export function leadersClaims(isSaturated = false): readonly Claim[] {
  // The claim only serves to show that no leader is refused, and a forgotten epoch is below that of every leader.
  const known = { ...ledEpochsAreKnown([]), mayForget: true };
  return [atMostOneLeads([]), epochsTellLeadersApart([]), ...(isSaturated ? [known] : [])];
}

/**
 * The claims about infinite runs that answer it, for a number of processes.
 *
 * @param hasHistory - whether history variables are possible; they are not with saturation
 */
export function steppingDownClaims(nodes: number, hasHistory = true): readonly LivenessClaim[] {
  return Array.from({ length: nodes }, (_, position) =>
    hasHistory ? noRefusedLeaderStays(position, []) : noOutdatedLeaderStays(position, []),
  );
}

/** Whether a claim is one of {@link steppingDownClaims}. */
export function isSteppingDown(claim: string): boolean {
  return steppingDownNames.has(claim);
}

const steppingDownNames: ReadonlySet<string> = new Set(
  [true, false].flatMap((hasHistory) => steppingDownClaims(mostNodes, hasHistory).map(({ name }) => name)),
);

/**
 * The claims of a model and `added`, except those of `added` whose names the model already has. An added claim takes
 * the model's witness of the same name. Its history variable gets another name, if the model has a different one of that name.
 */
export function withClaims({ claims }: Pick<Model, "claims">, added: readonly Claim[]): readonly Claim[] {
  const own = [...claims, ...claims.flatMap(({ witness }) => witness ?? [])];
  const ownOf = (name: string | undefined): Claim | undefined => own.find((claim) => claim.name === name);
  const shareWitness = (claim: Claim): Claim => {
    const { witness, ...rest } = claim;
    const known = ownOf(witness?.name);
    return known === undefined ? claim : known.kind === "sometimes" ? { ...rest, witness: known } : rest;
  };
  const renamed = new Map<string, NonNullable<Claim["history"]>>();
  const keepHistory = (claim: Claim): Claim => {
    const { history } = claim;
    const namesake = own.find((other) => other.history?.name === history?.name)?.history;
    if (history === undefined || namesake === undefined || identify(namesake) === identify(history)) return claim;
    if (!renamed.has(history.name)) renamed.set(history.name, { ...history, name: `${history.name} (built in)` });
    return { ...claim, history: renamed.get(history.name)! };
  };
  return [
    ...claims,
    ...added
      .filter(({ name }) => ownOf(name) === undefined)
      .map(shareWitness)
      .map(keepHistory),
  ];
}

type Found = Pick<Verdict, "claim" | "verdict">;

/**
 * Answers the question from the verdicts on its claims.
 *
 * @param safety - the verdicts on the claims about states
 * @param runs - the verdicts on the claims about infinite runs; empty if they were not decided
 * @param isWhole - whether `runs` were decided on all states within the bounds
 */
export function leadersIn(safety: readonly Found[], runs: readonly Found[], isWhole: boolean): LeadersFinding {
  const of = (name: string): Found | undefined => safety.find(({ claim }) => claim === name);
  const [alone, apart, known] = [atMostOneLeads(), epochsTellLeadersApart(), ledEpochsAreKnown()].map(({ name }) =>
    of(name),
  );
  const isWithinBounds = [alone, apart, known].some((found) => found?.verdict === "holds within bounds");
  const isVacuous = of(somebodyLeads.name)?.verdict === "violated";
  const answer = (leaders: Leaders, because: Found | undefined, isBounded = false): LeadersFinding => {
    return { leaders, isWithinBounds: isBounded, isVacuous, because: because?.claim ?? null };
  };
  if (alone === undefined || alone.verdict === "undecided") return answer("undecided", undefined);
  if (alone.verdict !== "violated") return answer("one", undefined, alone.verdict === "holds within bounds");
  if (apart?.verdict === "violated") return answer("two", apart);
  const staying = runs.find(({ verdict }) => verdict === "violated");
  if (staying !== undefined) return answer("two", staying);
  const isKnown = known === undefined || known.verdict.startsWith("holds");
  const isDecided = runs.length > 0 && isKnown && apart !== undefined && apart.verdict !== "undecided";
  if (!isDecided || (!isWhole && runs.some(({ verdict }) => verdict === "undecided")))
    return answer("undecided", alone);
  return answer("fenced", alone, isWithinBounds || runs.some(({ verdict }) => verdict === "undecided"));
}

/** Whether the answer depends on the claims about infinite runs: two can lead, and epochs tell them apart. */
export function needsRuns(safety: readonly Found[]): boolean {
  const { leaders, because } = leadersIn(safety, [], false);
  return leaders === "undecided" && because !== null;
}

/** The verdicts that decide a cell of the matrix. */
export interface CellVerdicts {
  readonly crisis: string;
  /** On the claims about states. A claim may be there twice, if it was refuted beyond the bounds. */
  readonly safety: readonly Found[];
  readonly runs: readonly Found[];
  /** Whether `runs` were decided on all states within their bounds. */
  readonly isWhole: boolean;
  /** Whether what holds within the bounds says nothing: see `trial.ts`. */
  readonly isUnearned: boolean;
  /** The claim about the number of leaders that is proved: see `proved.ts`. */
  readonly proved?: string | undefined;
}

/**
 * The answer of a cell. A counterexample under a milder crisis counts for it, too.
 *
 * @param row - the cells of the same protocol
 */
export function decideCell(cell: CellVerdicts, row: readonly CellVerdicts[] = []): LeadersFinding {
  const inherited = row
    .filter(({ crisis }) => isIncludedIn(findCrisis(crisis), findCrisis(cell.crisis)))
    .flatMap((milder) => {
      const { because } = decideCell(milder);
      return because === null ? [] : [atMostOneLeads().name, because];
    })
    .map((claim): Found => ({ claim, verdict: "violated" }));
  const all = [...cell.safety, ...cell.runs, ...inherited];
  const isEarned = ({ verdict }: Found): boolean => !cell.isUnearned || verdict !== "holds within bounds";
  // The first verdict on a claim counts.
  const counted = [
    ...all.filter(({ verdict }) => verdict === "violated"),
    ...all.map((found): Found => (isEarned(found) ? found : { ...found, verdict: "undecided" })),
  ];
  const runs = counted.filter(({ claim }) => isSteppingDown(claim));
  const finding = leadersIn(counted, runs, cell.isWhole);
  // No proof says that an old leader steps down, so the answer *fenced* keeps its bounds.
  const isProved = finding.leaders === "one" && finding.isWithinBounds && cell.proved === atMostOneLeads().name;
  return isProved ? { ...finding, isProved } : finding;
}
