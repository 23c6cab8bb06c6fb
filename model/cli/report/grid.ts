/** The layout of the crisis matrix, for any content of its cells. */
import { allCrises, listCrises } from "../../catalogue/crises.ts";
import { type Row, rows } from "../../catalogue/index.ts";
import { registry } from "../../catalogue/registry.ts";
import { padded, wrapped } from "../../output/text/layout.ts";
import type { Terminal } from "../process/terminal.ts";

/** The width of the row names and of a cell, in columns. */
const labelWidth = 22;
const cellWidth = 15;
/** The width of the whole matrix, in columns. */
const tableWidth = labelWidth + allCrises.length * cellWidth;

/** The page width in columns if there is no terminal. */
const plainWidth = 120;

/** The width in columns for a matrix and the text around it. */
export function gridWidth({ isTerminal, width }: Terminal): number {
  return isTerminal ? width : plainWidth;
}

/** The two lines of a cell, by the names of its row and its crisis. */
export type Cell = (row: string, crisis: string) => readonly [string, string];

/**
 * The matrix with these cells, as wide as the terminal allows. It is a single table if all
 * crises fit beside each other, and otherwise one table for each family of algorithms.
 */
export function grid(cell: Cell, terminal: Terminal): readonly string[] {
  const width = gridWidth(terminal);
  if (width >= tableWidth) return table(cell, terminal);
  return families(Math.floor((width - narrowLabel) / leastRoom)).flatMap((family, index) => [
    ...(index === 0 ? [] : ["", ""]),
    ...transposed(cell, family, width, terminal),
  ]);
}

/** The width of the crisis names, and the least width of a cell, if the crises are rows. */
const narrowLabel = 12;
const leastRoom = 15;

/** The rows by families, with at most `most` rows in each part. Small families share a part. */
function families(most: number): readonly (readonly Row[])[] {
  const parts: Row[][] = [];
  for (const family of new Set(rows.map(familyOf))) {
    const members = rows.filter((row) => familyOf(row) === family);
    const last = parts.at(-1);
    if (last !== undefined && last.length + members.length <= most) last.push(...members);
    else for (let i = 0; i < members.length; i += most) parts.push(members.slice(i, i + most));
  }
  return parts;
}

function familyOf({ algorithm }: Row): string {
  return registry[algorithm]!.family!;
}

/** The algorithms as rows, two lines each; the crises as columns. */
function table(cell: Cell, { paint }: Terminal): readonly string[] {
  const heads = allCrises.map(({ name }) => twoLines(name));
  const line = (first: string, cells: readonly string[]): string =>
    (padded(first, labelWidth) + cells.map((cell) => padded(cell, cellWidth)).join("")).trimEnd();
  const head = [0, 1].map((i) =>
    paint(
      "bold",
      line(
        "",
        heads.map((lines) => lines[i]!),
      ),
    ),
  );
  const body = rows.flatMap(({ id, model }) => {
    const cells = listCrises(model).map(({ name }) => cell(id, name));
    const [algorithm, ...variant] = id.split(" ");
    return [
      "",
      line(
        algorithm!,
        cells.map(([mark]) => mark),
      ),
      line(
        `  ${variant.join(" ")}`,
        cells.map(([, count]) => count),
      ),
    ];
  });
  return [...head, ...body];
}

/** The crises as rows and the algorithms as columns, for terminals that are too narrow for {@link table}. */
function transposed(cell: Cell, members: readonly Row[], width: number, { paint }: Terminal): readonly string[] {
  const label = narrowLabel;
  const room = Math.min(16, Math.floor((width - label) / members.length));
  const heads = members.map(({ id }) =>
    wrapped(id.replace("token-ring", "token ring").replace("-", "- "), room - 1).map((text) => text.replace("- ", "-")),
  );
  const height = Math.max(...heads.map((lines) => lines.length));
  const line = (first: string, cells: readonly string[]): string =>
    (padded(first, label) + cells.map((cell) => padded(cell, room)).join("")).trimEnd();
  const head = Array.from({ length: height }, (_, i) =>
    paint(
      "bold",
      line(
        "",
        heads.map((lines) => lines[i] ?? ""),
      ),
    ),
  );
  const body = allCrises.flatMap((crisis) => {
    const { name } = crisis;
    const has = members.map(({ model }) => listCrises(model).includes(crisis));
    if (!has.includes(true)) return [];
    const cells = members.map(({ id }, i) => (has[i] ? cell(id, name) : (["", ""] as const)));
    const [first, second] = twoLines(name);
    return [
      "",
      line(
        first,
        cells.map(([mark]) => mark),
      ),
      line(
        second,
        cells.map(([, count]) => count),
      ),
    ];
  });
  return [...head, ...body];
}

/** Splits a name into two lines of about the same length. */
function twoLines(name: string): readonly [string, string] {
  const words = name.split(" ");
  const half = Math.ceil(words.length / 2);
  return [words.slice(0, half).join(" "), words.slice(half).join(" ")];
}
