import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { crises } from "../../spec/crisis.ts";
import { plainName } from "../output/text/words.ts";
import { mapOf } from "./map.ts";
import { registry } from "./registry.ts";

const read = (name: string): string => readFileSync(new URL(name, import.meta.url), "utf8");

test("The map has the answers of the matrix in the documentation", () => {
  const map = mapOf(JSON.parse(read("pinned.json")), JSON.parse(read("recoveries.json")));
  const written = answersIn(read("../../docs/matrix.md"));
  expect(written.size).toBeGreaterThan(Object.keys(registry).length);
  for (const [algorithm, row] of Object.entries(map)) {
    const known = written.get(plainName(algorithm)) ?? [];
    const cells = crises.map(({ name }, i) => {
      if (known[i] === "fenced ?") return known[i];
      const { leaders, isWithinBounds } = row[plainName(name)]!;
      return `${leaders}${isWithinBounds ? " ≤" : ""}`;
    });
    expect([algorithm, cells]).toEqual([algorithm, known]);
  }
});

/**
 * The first line of each cell of the matrix, by algorithm and in the order of the crises.
 *
 * @remarks
 * The matrix does not decide whether old leaders step down if that takes long (`fenced ?`). The pinned
 * results do.
 */
function answersIn(page: string): ReadonlyMap<string, readonly string[]> {
  const answers = new Map<string, string[]>();
  for (const [, part = ""] of page.matchAll(/```text\n( {12}[\s\S]*?)\n```/g)) {
    // Every column starts where its first answer starts.
    const calm = /^calm .*$/m.exec(part)![0];
    const begins = [...calm.matchAll(/\S+(?: \S+)*/g)].map(({ index }) => index);
    const columnsOf = (line: string): readonly string[] =>
      begins.map((from, i) => line.slice(from, begins[i + 1]).trim());
    const blocks = part.split("\n\n").map((block) => block.split("\n").map(columnsOf));
    const names = blocks[0]![0]!.map((_, i) => blocks[0]!.map((line) => line[i] ?? "").join(" "));
    for (const [first] of blocks.slice(1)) {
      for (const [i, name] of names.entries()) {
        if (i === 0) continue;
        const key = plainName(name.replaceAll("- ", "-"));
        answers.set(key, [...(answers.get(key) ?? []), (first![i] ?? "").replace(/^(two) .*/, "$1")]);
      }
    }
  }
  return answers;
}
