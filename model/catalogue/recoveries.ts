/** The recovery half of the crisis matrix: whether exactly one process leads again after the faults of a crisis. */

import { type Claim, isLiveness, type LivenessClaim } from "../../spec/claim.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../spec/claims/recovery.ts";
import { leaderCrash } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { type Decision, type LongRun, spareStore } from "../checker/decide/index.ts";
import type { Exploration, Scenario, StaysAfter, Verdict } from "../checker/index.ts";
import { findCrisis, scenarioOf } from "./crises.ts";
import { changed, type Entry } from "./entry.ts";
import { steppingDownClaims } from "./leaders.ts";

/**
 * Whether exactly one process leads again.
 *
 * - `surely`: in every fair run
 * - `almost surely`: with probability 1, because the durations of timers are random
 * - `perhaps`: not in every fair run, but it is possible from every state
 * - `perhaps within bounds`: not in every fair run, but it is possible from every state within the bounds
 * - `not always`: not in every fair run; whether it is always possible was not decided
 * - `never again`: a state can be reached from which it is impossible
 * - `can within bounds`: it is possible from every state within the bounds; whether it happens in every fair
 *   run was not decided
 * - `undecided`: the bounds cut off states that could matter
 */
export type Recovery =
  | "surely"
  | "almost surely"
  | "perhaps"
  | "perhaps within bounds"
  | "not always"
  | "never again"
  | "can within bounds"
  | "undecided";

/** Whether one process leads for good after the last fault. */
export type Staying = "surely" | "almost surely" | "not always" | "undecided";

/** What the explorer found about the recovery of an entry. */
export interface RecoveryEvidence {
  readonly entry: Entry;
  readonly recovery: Recovery;
  readonly stays: Staying;
  readonly exploration: Decision;
  /** Set if it recovers here, and requests were tried: the most requests with which it is known to recover. */
  readonly withRequests?: number;
  /** If it is undecided: a scenario from each of whose states a way to one leader exists, if one was searched. */
  readonly wayBack?: Scenario;
  /** If it is undecided: a long run without a lasting leader, if a walk has found one. */
  readonly longRun?: LongRun;
}

/** Whether all states are explored to decide whether an entry recovers, unless it takes long. */
export function isToTheEnd(given: Entry): boolean {
  const { scenario, relativeEpochs = false } = lookedAtForRecovery(given);
  return given.lookForRecovery !== undefined || (relativeEpochs && Object.keys(scenario.bounds).length === 0);
}

/**
 * Whether the states that decide whether an entry recovers also decide how many can lead. They may go beyond the
 * bounds within which that is decided otherwise.
 */
export function areEnoughForSafety(given: Entry): boolean {
  const { scenario, relativeEpochs = false } = given;
  const { scenario: other, relativeEpochs: areOthersRelative = false } = lookedAtForRecovery(given);
  const { isOneGraph = false, isLong = false } = given.lookForRecovery ?? {};
  const isAlike =
    scenario.network === other.network && scenario.restarts === other.restarts && !isMilderForRecovery(given);
  const isBounded = Object.keys(other.bounds).length > 0;
  const isCovered = relativeEpochs === areOthersRelative && !isBounded;
  return isAlike && isCovered && isToTheEnd(given) && !isOneGraph && !isLong;
}

/** Whether a recorded entry has room to replace a leader when its recovery is decided. `earned.test.ts` checks that. */
export function hasWideBounds({ given, lookForRecovery }: Entry): boolean {
  // A bound on the depth is only meant to leave room for a counterexample.
  return given === undefined && lookForRecovery?.bounds?.["depth"] === undefined;
}

/** Whether the fault of an entry lasts fewer ticks when its recovery is decided. */
export function isMilderForRecovery(entry: Entry): boolean {
  return lookedAtForRecovery(entry).isMilder === true;
}

/** An entry of the matrix with the settings that decide whether it recovers. */
export function lookedAtForRecovery({ symmetry: _, ...entry }: Entry): Entry {
  const { lookForRecovery: look } = entry;
  // Nothing is elected without the store. Its crash has a row of its own, even if `--crashing` names it here.
  const scenario = (entry.crisis === leaderCrash.name && spareStore(entry.scenario, entry.model)) || entry.scenario;
  const { network } = scenarioOf(findCrisis(entry.crisis!), { isForRecovery: true });
  const restarts = Math.max(scenario.restarts, countAssumedRestarts(entry));
  if (look === undefined) return { ...entry, scenario: { ...scenario, network, restarts } };
  const { bounds = {}, relativeEpochs = false, lateTicks = scenario.lateTicks ?? 0 } = look;
  const { missedTicks = scenario.missedTicks } = look;
  const isMilder = lateTicks < (scenario.lateTicks ?? 0) || missedTicks < scenario.missedTicks;
  const changes = { network, restarts, bounds, lateTicks, missedTicks };
  return { ...entry, relativeEpochs, scenario: { ...scenario, ...changes }, ...(isMilder && { isMilder }) };
}

/**
 * Whether a crashed process must return in a fair run. It must if it may be the store: a store that stays away is the
 * crisis *store crash*.
 */
export function mustReturn({ model, scenario }: Pick<Entry, "model" | "scenario">): boolean {
  return model.store !== undefined && scenario.restarts + scenario.amnesia > 0;
}

/** How many restarts a fair run takes. Fairness can require no other return, so under amnesia a disk may also be kept. */
export function countAssumedRestarts(entry: Pick<Entry, "model" | "scenario">): number {
  return mustReturn(entry) ? Math.max(1, entry.scenario.restarts) : 0;
}

/** A claim with the fairness of an entry. Recovery and a protocol's own claims assume the same restart. */
export function assumeRestart<C extends Claim>(claim: C, entry: Pick<Entry, "model" | "scenario">): C {
  if (!isLiveness(claim) || !mustReturn(entry) || claim.fairness?.returns === "strong") return claim;
  return { ...claim, fairness: { ...claim.fairness, returns: "weak" } };
}

/** The model of an entry with the claims about recovery, and about old leaders that step down. */
export function modelOf(entry: Pick<Entry, "model" | "scenario" | "lookForRecovery">): Model {
  const { model = entry.model } = entry.lookForRecovery ?? {};
  return changed(model, { claims: [...recoveryClaimsFor(entry), ...steppingDownClaimsFor(entry)] });
}

/** The claims that no refused leader stays, with the fairness of an entry. */
export function steppingDownClaimsFor(entry: Pick<Entry, "model" | "scenario">): readonly LivenessClaim[] {
  return steppingDownClaims(entry.scenario.nodes).map((claim) => assumeRestart(claim, entry));
}

/** The claims about recovery, with the fairness of an entry. */
export function recoveryClaimsFor(entry: Pick<Entry, "model" | "scenario">): readonly LivenessClaim[] {
  return recoveryClaims().map((claim) => assumeRestart(claim, entry));
}

/** The claims about recovery, which are the same for all algorithms. */
export function recoveryClaims(): readonly LivenessClaim[] {
  return [oneLeadsForGood([]), oneLeadsAgainAndAgain([]), oneCanLeadAgain([])];
}

type RecoveryVerdict = Pick<Verdict, "claim" | "verdict"> & { readonly liveness?: { readonly almostSurely: boolean } };

interface Verdicts {
  readonly verdicts: readonly RecoveryVerdict[];
}

/** Combines the verdicts on the claims about recovery. */
export function recoveryIn({ verdicts }: Verdicts): Recovery {
  const [again, can] = [verdictOn(oneLeadsAgainAndAgain(), verdicts), verdictOn(oneCanLeadAgain(), verdicts)];
  if (can.verdict === "violated") return "never again";
  const canWithinBounds = can.verdict === "holds within bounds";
  if (again.verdict === "violated") {
    return can.verdict === "holds" ? "perhaps" : canWithinBounds ? "perhaps within bounds" : "not always";
  }
  if (again.verdict !== "holds") return canWithinBounds ? "can within bounds" : "undecided";
  return again.liveness?.almostSurely === true ? "almost surely" : "surely";
}

/** Whether one process leads for good. */
export function stayingIn({ verdicts }: Verdicts): Staying {
  const { verdict, liveness } = verdictOn(oneLeadsForGood(), verdicts);
  if (verdict === "violated") return "not always";
  if (verdict !== "holds") return "undecided";
  return liveness?.almostSurely === true ? "almost surely" : "surely";
}

/** How soon one process leads for good; `null` if none does, or if this is not known. */
export function soonIn({ verdicts }: Pick<Exploration, "verdicts">): StaysAfter | null {
  return verdicts.find(({ claim }) => claim === oneLeadsForGood().name)?.liveness?.staysAfter ?? null;
}

function verdictOn({ name }: LivenessClaim, verdicts: readonly RecoveryVerdict[]): RecoveryVerdict {
  return verdicts.find(({ claim }) => claim === name)!;
}
