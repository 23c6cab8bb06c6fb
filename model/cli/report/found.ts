/** The results for a cell of the crisis matrix, and how they are shown. */

import { type Answer, evidenceIn, recoveryEvidenceIn } from "../../catalogue/findings.ts";
import type { Entry, Evidence } from "../../catalogue/index.ts";
import { isSteppingDown, type LeadersFinding, leadersIn } from "../../catalogue/leaders.ts";
import type { RecoveryEvidence } from "../../catalogue/recoveries.ts";
import type { Exploration, Verdict } from "../../checker/index.ts";
import { plainName } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";
import { leadersMark, recoveryMark } from "./answers.ts";
import { checkCommand } from "./check-command.ts";

/** The results for an entry: its safety, its recovery if that was explored, and the claims of the user's protocol. */
export type Found = Evidence & { readonly recovery?: RecoveryEvidence } & Pick<Answer, "own">;

/** Combines an entry with its results. */
export function foundIn({ entry, answer }: { readonly entry: Entry; readonly answer: Answer }): Found {
  const recovery = recoveryEvidenceIn(answer, entry);
  const { own } = answer;
  return { ...evidenceIn(answer, entry)!, ...(recovery && { recovery }), ...(own && { own }) };
}

/** How many processes lead at the same time. */
export function leadersOf({ exploration, recovery }: Found): LeadersFinding {
  const runs = recovery?.exploration.verdicts.filter(({ claim }) => isSteppingDown(claim)) ?? [];
  return leadersIn(exploration.verdicts, runs, recovery?.exploration.stopped === null);
}

interface Shown {
  readonly verdict: Verdict;
  readonly exploration: Exploration;
}

/**
 * The verdict on a claim with the counterexample to show: from the FIFO network if there is one, else from the
 * original run. Its length is known even if no trace was wanted.
 */
export function shownOf({ exploration, onFifo, recovery }: Found, claim: string): Shown {
  const decided = [...(onFifo === null ? [] : [onFifo]), exploration, ...(recovery ? [recovery.exploration] : [])];
  const found = decided.flatMap((exploration) => {
    const verdict = exploration.verdicts.find((one) => one.claim === claim);
    return verdict === undefined ? [] : { verdict, exploration };
  });
  return found.find(({ verdict }) => verdict.steps !== undefined) ?? found[0]!;
}

/** The text of a cell: safety on the first line, recovery on the second. */
export function cellOf(found: Found | undefined, paint: Terminal["paint"]): readonly [string, string] {
  if (found === undefined) return [paint("yellow", "–"), ""];
  const leaders = leadersOf(found);
  const { because } = leaders;
  // The length of an infinite run means nothing.
  const steps = because === null || isSteppingDown(because) ? undefined : shownOf(found, because).verdict.steps;
  return [leadersMark(leaders, steps, paint), found.recovery === undefined ? "" : recoveryMark(found.recovery, paint)];
}

/** The command that shows a counterexample. If its trace is from a FIFO network, `check` also shows that one. */
export function commandOf({ entry, recovery }: Found, claim: string): string {
  const name = ` --claim ${plainName(claim)}`;
  if (recovery === undefined || !isSteppingDown(claim)) return checkCommand(entry) + name;
  const { network } = recovery.entry.scenario;
  return checkCommand(recovery.entry) + (network === entry.scenario.network ? "" : ` --network ${network}`) + name;
}
