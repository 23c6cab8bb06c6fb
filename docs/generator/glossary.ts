/** The glossary's table from the field's words to ours. It is the inverse of the table that is written by hand. */
import { writeTable } from "../../model/output/pages/markdown.ts";
import { withPart } from "./parts.ts";

/**
 * Each word of the field with one of ours. A semicolon separates the field's words in a row.
 *
 * @throws Error if the page has no such table
 */
function readPairs(page: string): readonly (readonly [usual: string, ours: string])[] {
  const [, table] = /^\| in this package \| in the field \|\n\|[-| ]+\|\n((?:\|.*\n)+)/m.exec(page) ?? [];
  if (table === undefined) throw new Error("the glossary has no table with the head “in this package | in the field”");
  return table
    .trim()
    .split("\n")
    .flatMap((row) => {
      const [, ours = "", usual = ""] = row.split("|").map((cell) => cell.trim());
      return usual.split("; ").map((word) => [word, ours] as const);
    });
}

/** The glossary, with its second table made from its first. */
export function withInverseTable(page: string): string {
  const pairs = readPairs(page);
  const words = [...new Set(pairs.map(([usual]) => usual))].sort((a, b) => a.localeCompare(b, "en"));
  const rows = words.map((word) => {
    const ours = pairs.filter(([usual]) => usual === word).map(([, one]) => one);
    return [word, ours.join("; ")];
  });
  return withPart(page, "inverse", `\n${writeTable(["in the field", "in this package"], rows)}\n`);
}
