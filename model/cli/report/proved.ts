/** What the crisis matrix says about proofs. */
import type { Entry } from "../../catalogue/index.ts";
import { findProvedClaim } from "../../catalogue/proved.ts";
import { type CellResult, safetyOf } from "../../matrix/cell-result.ts";
import { hanging, wrapped } from "../../output/text/layout.ts";
import { listed } from "../../output/text/words.ts";

/** A sentence for each row and claim that is proved, with the crises. */
export function describeProved(entries: readonly Entry[]): readonly string[] {
  return [...new Set(entries.map(({ row }) => row))].flatMap((row) => {
    const cells = entries.filter((entry) => entry.row === row);
    const claims = cells.map((entry) => findProvedClaim(entry));
    const crisesWith = (claim: string | undefined): readonly string[] =>
      cells.filter((_, i) => claims[i] === claim).map(({ crisis }) => crisis!);
    return [...new Set(claims)].flatMap((claim) => {
      if (claim === undefined) return [];
      const [own, others] = [
        crisesWith(claim),
        cells.filter((_, i) => claims[i] !== claim).map(({ crisis }) => crisis!),
      ];
      const where = others.length < own.length ? `everywhere but under ${listed(others)}` : `under ${listed(own)}`;
      return `${row}: “${claim}”, ${where}.`;
    });
  });
}

/**
 * Whether a proof covers all cells of a row in which the disks lose nothing. A counterexample outweighs the proof, which
 * may be about the reducer before an edit.
 */
export function isProvedThroughout(row: string, all: readonly CellResult[]): boolean {
  const keepsDisks = ({ scenario }: Entry): boolean => scenario.amnesia + (scenario.lostWrites ?? 0) === 0;
  const cells = all.filter(({ entry }) => entry.row === row && keepsDisks(entry));
  const isCovered = (cell: CellResult): boolean =>
    findProvedClaim(cell.entry) !== undefined && safetyOf(cell).word !== "two";
  return cells.length > 0 && cells.every(isCovered);
}

/** What is proved, under a heading, for the whole matrix. */
export function listProved(entries: readonly Entry[], width: number): readonly string[] {
  const lines = describeProved(entries).flatMap((sentence) => hanging("  ", sentence, width));
  return lines.length === 0 ? [] : [...wrapped("What is proved:", width), ...lines, ""];
}
