/** The results for a cell of the crisis matrix, and how they are shown. */

import { findCrisis, isIncludedIn } from "../../catalogue/crises.ts";
import type { Entry, Evidence } from "../../catalogue/index.ts";
import { type CellVerdicts, decideCell, isSteppingDown, type LeadersFinding } from "../../catalogue/leaders.ts";
import { findProvedClaim } from "../../catalogue/proved.ts";
import type { RecoveryEvidence } from "../../catalogue/recoveries.ts";
import type { Exploration, Verdict } from "../../checker/index.ts";
import { type Answer, asExplored, evidenceIn, recoveryEvidenceIn } from "../../matrix/findings.ts";
import { gatherVerdicts } from "../../matrix/trial.ts";
import { plainName } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";
import { leadersMark, recoveryMark } from "./answers.ts";
import { checkCommand } from "./check-command.ts";

/** The results for an entry: its safety, its recovery if that was explored, and the claims of the user's protocol. */
export interface Found extends Evidence, Pick<Answer, "own" | "trial"> {
  readonly recovery?: RecoveryEvidence;
  /** The cells of the same row whose crises this one includes. */
  readonly milder?: readonly Found[];
}

/** Combines entries with their results, and each with the milder cells among them. */
export function foundIn(gathered: readonly { readonly entry: Entry; readonly answer: Answer }[]): readonly Found[] {
  const all = gathered.map(({ entry, answer }): Found => {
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
    const isMilder = ({ entry }: Found): boolean =>
      entry.row === row && isIncludedIn(findCrisis(entry.crisis!), findCrisis(crisis!));
    return { ...found, milder: all.filter(isMilder) };
  });
}

/** How many processes lead at the same time. */
export function leadersOf(found: Found): LeadersFinding {
  return decideCell(verdictsOf(found), found.milder?.map(verdictsOf));
}

function verdictsOf(found: Found): CellVerdicts {
  return { ...gatherVerdicts(found, found.recovery?.exploration, found.trial), proved: findProvedClaim(found.entry) };
}

interface Shown {
  readonly verdict: Verdict;
  readonly exploration: Exploration;
  /** The entry of that exploration: it may be a milder one. */
  readonly entry: Entry;
}

/**
 * The verdict on a claim with the counterexample to show: from the FIFO network if there is one, else from the
 * original run, from beyond its bounds, or from a milder crisis. Its length is known even if no trace was wanted.
 */
export function shownOf(found: Found, claim: string): Shown {
  const all = [found, ...(found.milder ?? [])].flatMap(({ entry, exploration, onFifo, recovery, trial }) => {
    const searches = [
      onFifo,
      exploration,
      recovery?.exploration,
      ...(trial ? [...trial.refutations, ...trial.runs] : []),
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
export function countStepsToTwo(found: Found): number | undefined {
  const { leaders, because } = leadersOf(found);
  return leaders !== "two" || isSteppingDown(because!) ? undefined : shownOf(found, because!).verdict.steps;
}

/** The text of a cell: safety on the first line, recovery on the second. */
export function cellOf(found: Found | undefined, paint: Terminal["paint"]): readonly [string, string] {
  if (found === undefined) return [paint("yellow", "–"), ""];
  const { recovery } = found;
  return [leadersMark(leadersOf(found), countStepsToTwo(found), paint), recovery ? recoveryMark(recovery, paint) : ""];
}

/** The command that shows a counterexample. If its trace is from a FIFO network, `check` also shows that one. */
export function commandOf(found: Found, claim: string): string {
  const { entry } = shownOf(found, claim);
  const { network, timing } = entry.scenario;
  const isOther = timing === "asynchronous" && network !== "duplicating";
  return `${checkCommand(entry)}${isOther ? ` --network ${network}` : ""} --claim ${plainName(claim)}`;
}
