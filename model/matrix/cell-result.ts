/** The results for a cell of the crisis matrix, with what the other cells of its row add. */

import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import type { Entry, Evidence } from "../catalogue/entry.ts";
import { isSteppingDown } from "../catalogue/leaders.ts";
import { isOnePromisedIn, isPromisedIn } from "../catalogue/promised.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import { hasWideBounds, type RecoveryEvidence } from "../catalogue/recoveries.ts";
import { isFencedInAllTerms } from "../catalogue/watched.ts";
import { addEvidence, isOpenClaim, type LongRun, type TickBudget, tickBudgets } from "../checker/decide/index.ts";
import type { ClaimResult, Decision, Scenario, Trace, Verdict } from "../checker/index.ts";
import { type Answer, asAnyEntry, asFound, evidenceIn, recoveryEvidenceIn } from "./answer.ts";
import {
  addRequests,
  type CellVerdicts,
  decideRecovery,
  decideSafety,
  type RecoveryAnswer,
  type SafetyAnswer,
  type SafetyVerdicts,
} from "./cell.ts";
import { joinAnswers, type Leaders } from "./json-leaders.ts";
import { listResults, shareCounterexamples } from "./shared-runs.ts";

/** The results for an entry: its safety, its recovery if that was explored, and the claims of the user's protocol. */
export interface CellResult extends Evidence, Pick<Answer, "own" | "isUnearned" | "stepping" | "isFaultHarmless"> {
  readonly recovery?: RecoveryEvidence;
  /** Of a built-in cell whose model has requests: how many can lead with them. */
  readonly requested?: Evidence;
  /** The cells of the same row whose crises this one includes. */
  readonly milder?: readonly CellResult[];
}

/** A cell with the runs of some milder ones. A growing table asks after each row, and replays are slow. */
const replayed = new WeakMap<Answer, { readonly from: string; readonly cell: CellResult }>();

/** Combines entries with their results, and each with the milder cells among them. */
export function foundIn(
  rows: readonly { readonly entry: Entry; readonly answer: Answer }[],
  isWanted: (entry: Entry) => boolean = () => true,
): readonly CellResult[] {
  const gathered = rows.filter(({ answer }) => answer.refusal === undefined);
  const all = gathered.map(({ entry, answer }): CellResult => {
    const recovery = recoveryEvidenceIn(answer, entry);
    const { own, isUnearned, stepping, isFaultHarmless, requested } = answer;
    return {
      ...(requested && { requested: evidenceIn(requested, asAnyEntry(entry))! }),
      ...evidenceIn(answer, entry)!,
      ...(recovery && { recovery }),
      ...(own && { own }),
      ...(isUnearned && { isUnearned }),
      ...(stepping && { stepping }),
      ...(isFaultHarmless && { isFaultHarmless }),
    };
  });
  return all.flatMap((found, i) => {
    if (!isWanted(gathered[i]!.entry)) return [];
    const { row, crisis } = found.entry;
    const isMilder = ({ entry }: CellResult): boolean =>
      entry.row === row && isIncludedIn(findCrisis(entry.crisis!), findCrisis(crisis!));
    const milder = all.filter(isMilder);
    if (found.entry.given === undefined) return { ...found, milder };
    const { answer } = gathered[i]!;
    const from = milder.map(({ entry }) => entry.id).join();
    if (replayed.get(answer)?.from !== from) replayed.set(answer, { from, cell: shareCounterexamples(found, milder) });
    // Changed options may take the milder faults out of a crisis. Then only a run that can be taken again counts.
    return { ...replayed.get(answer)!.cell, milder: found.entry.given.length === 0 ? milder : [] };
  });
}

/** How many processes can lead at once. */
export function safetyOf(found: CellResult): SafetyAnswer {
  return decideSafety(verdictsOf(found), found.milder?.map(verdictsOf));
}

/** The same by the searches alone. A proof or a recorded yes lifts no bound here, since it may be about the reducer before an edit. */
export function searchedSafetyOf(found: CellResult): SafetyAnswer {
  return decideSafety(
    { ...verdictsOf(found), proved: undefined, isFencedInAllTerms: false },
    found.milder?.map(verdictsOf),
  );
}

/** What is known about the recovery of an entry. The search for safety is missing with `--recovers`. */
export interface RecoveryResult extends Pick<Answer, "isUnearned" | "stepping"> {
  readonly recovery: RecoveryEvidence;
  readonly exploration?: Decision;
}

/**
 * Whether an entry recovers. It is undecided if that is not known for a single one of the requests that were tried, or
 * if a longer fault has a long run.
 */
export function recoveryOf({ recovery, exploration, stepping = [], isUnearned }: RecoveryResult): RecoveryAnswer {
  const answer = decideRecovery({
    recovery: recovery.exploration.verdicts,
    others: [...stepping, exploration].flatMap((decision) => decision?.verdicts ?? []),
    isUnearned: isUnearned === true,
    // A user may declare epochs that no leader has. `decideWithAcceptance` then leaves out the claims about them.
    hasEpochs: recovery.entry.given === undefined && recovery.entry.model.epochs !== undefined,
    isMilder: recovery.entry.isMilder === true,
    hasWideBounds: hasWideBounds(recovery.entry),
  });
  const isLonger = (budget: TickBudget): boolean =>
    (recovery.longRun?.scenario[budget] ?? 0) > (recovery.exploration.scenario[budget] ?? 0);
  const isInDoubt = recovery.withRequests === 0 || tickBudgets.some(isLonger);
  const isOpen = answer.word === "undecided" || (answer.word === "recovers" && isInDoubt);
  if (!isOpen) return answer;
  const mayLoop = findLongRunIn(recovery) !== undefined;
  const outlook = mayLoop ? "may loop" : recovery.wayBack === undefined ? answer.outlook : "can recover";
  return { word: "undecided", isWithinBounds: false, because: null, ...(outlook && { outlook }) };
}

/** A run without a lasting leader that is no counterexample: one whose loop lacks a declaration, or a long walk. */
export function findLongRunIn({ exploration, longRun }: RecoveryEvidence): RecoveryEvidence["longRun"] {
  const trace = exploration.verdicts.find((verdict) => verdict.longRun !== undefined)?.longRun;
  return trace === undefined ? longRun : describeLoop(trace, exploration.scenario);
}

/** The same for one of the protocol's claims, if that is open. */
export function findLongRunOf(verdict: Verdict, scenario: Scenario): LongRun | undefined {
  if (!isOpenClaim(verdict)) return undefined;
  const { longRun, longWalk } = verdict;
  return longRun === undefined ? longWalk : describeLoop(longRun, scenario);
}

function describeLoop(trace: Trace, scenario: Scenario): LongRun {
  const requests = Math.max(scenario.requests, trace.steps.filter(({ action }) => action.type === "request").length);
  return { trace, steps: trace.steps.length, scenario: { ...scenario, requests } };
}

/** Whether the recovery of a cell was explored. */
export function hasRecovery(found: CellResult): found is CellResult & RecoveryResult {
  return found.recovery !== undefined;
}

/** Both questions in one answer, for `--json`. */
export function leadersOf(found: CellResult): Leaders {
  return joinAnswers(verdictsOf(found), found.milder?.map(verdictsOf));
}

/** Everything that decides how many can lead in a cell. */
export function verdictsOf(found: CellResult): CellVerdicts & SafetyVerdicts {
  const { entry, exploration, recovery, stepping = [], requested } = found;
  const searches = [...(recovery === undefined ? [] : [recovery.exploration]), ...stepping];
  const safety = exploration.verdicts.filter(({ claim }) => !isSteppingDown(claim));
  return {
    crisis: entry.crisis!,
    safety: addRequests(safety, requested?.exploration.verdicts),
    runs: searches.flatMap(({ verdicts }) => verdicts.filter(({ claim }) => isSteppingDown(claim))),
    isWhole: searches.every(({ stopped }) => stopped === null),
    isUnearned: found.isUnearned === true,
    proved: findProvedClaim(entry, requested !== undefined),
    isFencedInAllTerms: isFencedInAllTerms(entry),
    isPromised: isPromisedIn(entry),
    isOnePromised: isOnePromisedIn(entry),
  };
}

interface Shown {
  readonly verdict: ClaimResult;
  /** The entry in which a command finds it: it may be a milder one. */
  readonly entry: Entry;
}

/**
 * The result for a claim with the counterexample to show: from the FIFO network if there is one, else from the cell
 * itself, from a milder crisis, or with a request. Its length is known even if no trace was wanted.
 */
export function shownOf(found: CellResult, claim: string): Shown {
  const plain = [found, ...(found.milder ?? [])];
  const cells: readonly CellResult[] = [...plain, ...plain.flatMap(({ requested }) => requested ?? [])];
  const all = cells.flatMap(({ own: _, ...cell }) =>
    listResults(cell)
      .filter((one) => one.claim === claim)
      .map((one) => {
        const easier = cell.onFifo?.verdicts.find((other) => other.claim === claim && other.verdict === "violated");
        return { verdict: easier ? addEvidence(easier, cell.onFifo!) : one, entry: asFound(cell.entry, one) };
      }),
  );
  return all.find(({ verdict }) => verdict.verdict === "violated") ?? all[0]!;
}

/** The length of the run to the answer *two*; `undefined` for other answers. */
export function countStepsToTwo(found: CellResult): number | undefined {
  const { word, because } = safetyOf(found);
  return word === "two" ? shownOf(found, because!).verdict.steps : undefined;
}
