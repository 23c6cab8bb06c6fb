/** The short answers of the crisis matrix, with their colours and their legend. */

import type { LeadersFinding } from "../../catalogue/leaders.ts";
import { type RecoveryEvidence, soonIn } from "../../catalogue/recoveries.ts";
import type { StaysAfter } from "../../checker/index.ts";
import {
  type LeadersWord,
  leadersWords,
  markLeaders,
  nameLeaders,
  nameRecovery,
  type RecoveryWord,
  recoveryWords,
  withinBoundsWords,
} from "../../matrix/words.ts";
import { hanging } from "../../output/text/layout.ts";
import type { Format, Terminal } from "../process/terminal.ts";

const colours: Readonly<Record<LeadersWord | RecoveryWord, Format>> = {
  one: "green",
  fenced: "green",
  two: "red",
  nobody: "yellow",
  "fenced ?": "yellow",
  "?": "yellow",
  stays: "green",
  returns: "yellow",
  loops: "yellow",
  stuck: "red",
};

/** How many processes lead at the same time. */
export function leadersMark(finding: LeadersFinding, steps: number | undefined, paint: Terminal["paint"]): string {
  return paint(colours[nameLeaders(finding)], markLeaders(finding, steps));
}

/** Whether a leader returns, whether it stays, and how soon. */
export function recoveryMark(evidence: RecoveryEvidence, paint: Terminal["paint"]): string {
  const [word, mark] = answerOf(evidence);
  const soon = word === "stays" ? soonMark(soonIn(evidence.exploration)) : "";
  return paint(colours[word], `${mark}${soon}`);
}

function soonMark(soon: StaysAfter | null): string {
  if (soon === null) return "";
  const { worst, mean } = soon;
  if (worst !== null) return ` ${worst}`;
  return mean === null ? "" : ` ~${Math.round(mean)}`;
}

function answerOf({ recovery, stays }: RecoveryEvidence): readonly [RecoveryWord, string] {
  return nameRecovery(recovery, stays === "surely" || stays === "almost surely");
}

/** The legend of {@link leadersMark}. The answer *one* needs no explanation. */
export function leadersLegend(all: readonly LeadersFinding[], page: Terminal): readonly string[] {
  const met = all.map(nameLeaders).filter((word) => word !== "one");
  const isBounded = all.some(({ isWithinBounds, isProved }) => isWithinBounds && !isProved);
  return [
    ...legend(leadersWords, met, page),
    ...(isBounded ? hanging("  ≤         ", withinBoundsWords, page.width) : []),
  ];
}

/** The legend of {@link recoveryMark}. */
export function recoveryLegend(all: readonly RecoveryEvidence[], page: Terminal): readonly string[] {
  return legend(
    recoveryWords,
    all.map((evidence) => answerOf(evidence)[0]),
    page,
  );
}

function legend<A extends LeadersWord | RecoveryWord>(
  words: Readonly<Record<A, string>>,
  met: readonly A[],
  { width, paint }: Terminal,
): readonly string[] {
  return (Object.keys(words) as A[])
    .filter((word) => met.includes(word))
    .flatMap((word) => hanging(`  ${paint(colours[word], word.padEnd(10))}`, words[word], width));
}
