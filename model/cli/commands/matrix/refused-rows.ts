/** The rows of a user's matrix that have no results. */

import { hasItsFault } from "../../../catalogue/entry.ts";
import { markOf } from "../../../matrix/marks.ts";
import { printable } from "../../../output/text/words.ts";
import { checkCommand } from "../../report/check-command.ts";
import { type Cell, listFaults } from "./cells.ts";
import type { Gathered } from "./matrix-runs.ts";

/**
 * The cells of the rows without results. Such a row lacks its fault, or the protocol has thrown or refused the scenario.
 * Then the cells have that error, and the violations before it.
 */
export function listRefusedCells(all: readonly Gathered[]): readonly Cell[] {
  return all.flatMap(({ entry, answer: { refusal, early, broken = [] } }) => {
    if (refusal === undefined) return [];
    const row = { entry, crisis: entry.crisis!, faults: listFaults(entry.scenario), bounds: {} };
    const command = hasItsFault(entry) ? `${checkCommand(entry)} --to-the-end` : undefined;
    const reason = { words: printable(refusal), command };
    const refused: Cell = { ...row, column: "leaders", ...markOf("not tested"), reason };
    const isLost = early !== undefined && !broken.some(({ claim }) => claim === early.claim);
    const violated = [...broken, ...(isLost ? [early] : [])].map(({ claim, words, command }): Cell => {
      const run = { words: printable(words), command: printable(command) };
      return { ...row, column: "claim", claim, ...markOf("violated"), reason: run };
    });
    return [refused, ...violated];
  });
}
