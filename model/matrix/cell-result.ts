/** The results for a cell of the crisis matrix, with what the other cells of its row add. */
import { findCrisis, isIncludedIn } from "../catalogue/crises.ts";
import type { Entry, Evidence } from "../catalogue/entry.ts";
import { type CellVerdicts, decideCell, isSteppingDown, type LeadersFinding } from "../catalogue/leaders.ts";
import { findProvedClaim } from "../catalogue/proved.ts";
import type { RecoveryEvidence } from "../catalogue/recoveries.ts";
import type { Exploration, Verdict } from "../checker/index.ts";
import { type Answer, asExplored, evidenceIn, recoveryEvidenceIn } from "./answer.ts";
import { shareCounterexamples } from "./shared-runs.ts";
import { gatherVerdicts } from "./trial.ts";

/** The results for an entry: its safety, its recovery if that was explored, and the claims of the user's protocol. */
export interface CellResult extends Evidence, Pick<Answer, "own" | "trial"> {
  readonly recovery?: RecoveryEvidence;
  /** The cells of the same row whose crises this one includes. */
  readonly milder?: readonly CellResult[];
}

/** Combines entries with their results, and each with the milder cells among them. */
export function foundIn(
  gathered: readonly { readonly entry: Entry; readonly answer: Answer }[],
): readonly CellResult[] {
  const all = gathered.map(({ entry, answer }): CellResult => {
    const recovery = recoveryEvidenceIn(answer, entry);
    const { own, trial } = answer;
    return {
      ...evidenceIn(answer, entry)!,
      ...(recovery && { recovery }),
      ...(own && { own }),
      ...(trial && { trial }),
    };
  });
  return all.map((found) => {
    const { row, crisis } = found.entry;
    const isMilder = ({ entry }: CellResult): boolean =>
      entry.row === row && isIncludedIn(findCrisis(entry.crisis!), findCrisis(crisis!));
    const milder = all.filter(isMilder);
    if (found.entry.given === undefined) return { ...found, milder };
    // Changed options may take the milder faults out of a crisis. Then only a run that can be taken again counts.
    return { ...shareCounterexamples(found, milder), milder: found.entry.given.length === 0 ? milder : [] };
  });
}

/** How many processes lead at the same time. */
export function leadersOf(found: CellResult): LeadersFinding {
  return decideCell(verdictsOf(found), found.milder?.map(verdictsOf));
}

function verdictsOf(found: CellResult): CellVerdicts {
  return { ...gatherVerdicts(found, found.recovery?.exploration, found.trial), proved: findProvedClaim(found.entry) };
}

interface Shown {
  readonly verdict: Verdict;
  readonly exploration: Exploration;
  /** The entry of that exploration: it may be a milder one. */
  readonly entry: Entry;
}

/**
 * The verdict on a claim with the counterexample to show: from the FIFO network if there is one, else from beyond
 * the bounds, from the original run, or from a milder crisis. Its length is known even if no trace was wanted.
 */
export function shownOf(found: CellResult, claim: string): Shown {
  const all = [found, ...(found.milder ?? [])].flatMap(({ entry, exploration, onFifo, recovery, trial }) => {
    const searches = [
      onFifo,
      ...(trial?.refutations ?? []),
      exploration,
      recovery?.exploration,
      ...(trial?.runs ?? []),
    ];
    return searches.flatMap((search) => {
      const verdict = search?.verdicts.find((one) => one.claim === claim);
      if (search === null || search === undefined || verdict === undefined) return [];
      return { verdict, exploration: search, entry: search === onFifo ? entry : asExplored(entry, search) };
    });
  });
  return all.find(({ verdict }) => verdict.verdict === "violated") ?? all[0]!;
}

/** The length of the run to the answer *two*; `undefined` for other answers, and for an infinite run. */
export function countStepsToTwo(found: CellResult): number | undefined {
  const { leaders, because } = leadersOf(found);
  return leaders !== "two" || isSteppingDown(because!) ? undefined : shownOf(found, because!).verdict.steps;
}
