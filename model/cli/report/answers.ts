/** The answers of the crisis matrix in the terminal, with their colours and their legend. */

import { type RecoveryEvidence, soonIn } from "../../catalogue/recoveries.ts";
import { type CellResult, hasRecovery, recoveryOf, safetyOf } from "../../matrix/cell-result.ts";
import { formatMark, type Mark, markRecovery, markSafety, toneOf } from "../../matrix/marks.ts";
import { hanging } from "../../output/text/layout.ts";
import { explainWords } from "../../output/text/vocabulary.ts";
import type { Paint, Terminal } from "../process/terminal.ts";

const colours = { good: "green", bad: "red", open: "yellow" } as const;

/** How many can lead, and whether it recovers, if that was explored. */
export function marksOf(found: CellResult): readonly [leaders: Mark, recovery?: Mark] {
  const leaders = markSafety(safetyOf(found));
  return hasRecovery(found) ? [leaders, markRecovery(recoveryOf(found))] : [leaders];
}

/** The texts of those answers. */
export function formatMarksOf(found: CellResult): readonly string[] {
  return marksOf(found).flatMap((mark) => (mark === undefined ? [] : formatMark(mark)));
}

/** An answer in its colour; empty if there is none. */
export function paintMark(mark: Mark | undefined, paint: Paint): string {
  return mark === undefined ? "" : paint(colours[toneOf(mark)], formatMark(mark));
}

/** The ticks from the last fault until one leads for good; empty if they are not known. */
export function describeTicks({ exploration }: RecoveryEvidence): string {
  const { worst = null, mean = null } = soonIn(exploration) ?? {};
  return worst !== null ? `at most ${worst}` : mean === null ? "" : `about ${Math.round(mean)}`;
}

/** What the words and signs of these cells mean. */
export function legendOf(marks: readonly string[], { width, paint }: Terminal): readonly string[] {
  return explainWords(marks).flatMap(([word, meaning]) =>
    hanging(`  ${paint("bold", word.padEnd(12))}`, meaning, width),
  );
}
