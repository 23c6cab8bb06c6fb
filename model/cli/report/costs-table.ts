/** The tables of `interregnum costs`. */
import type { Range, Reckoned } from "../../catalogue/costs/reckon.ts";
import type { Simulated } from "../../catalogue/costs/simulated.ts";
import type { CostSubject, Formula } from "../../catalogue/costs/subjects.ts";
import { hanging, padded } from "../../output/text/layout.ts";
import { grouped, short } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";

const nameWidth = 30;
const widestCell = 15;

/** The computed costs, with a column for each number of processes, and the formulas beside them. */
export function costTable(
  { most, least, mean }: CostSubject,
  reckoned: readonly Reckoned[],
  sizes: readonly number[],
  { paint, width }: Pick<Terminal, "paint" | "width">,
): readonly string[] {
  const lineOf = linesFor(sizes.length, width);
  const at = (size: number): Reckoned | undefined => reckoned.find(({ nodes }) => nodes === size);
  const row = (name: string, cell: (found: Reckoned) => string): string =>
    lineOf(
      name,
      sizes.map((size) => {
        const found = at(size);
        return found === undefined ? "undecided" : cell(found);
      }),
    );
  const formula = (given: Formula | undefined): readonly string[] =>
    given === undefined
      ? []
      : [
          paint(
            "dim",
            lineOf(
              `    ${given.words}`,
              sizes.map((size) => numberOf(given.of(size))),
            ),
          ),
        ];
  const hasMean = mean !== undefined;
  const sources = [...new Set([most, least, mean].flatMap((given) => (given === undefined ? [] : [given.source])))];
  return [
    lineOf(
      "",
      sizes.map((size) => `n = ${size}`),
    ),
    row("  messages, worst case", ({ messages }) => mostOf(messages)),
    ...formula(most),
    row("  messages, best case", ({ messages }) => leastOf(messages)),
    ...formula(least),
    ...(hasMean ? [row("  mean of all arrangements", ({ messages }) => meanOf(messages))] : []),
    ...formula(mean),
    row("  ticks, worst case", ({ ticks }) => mostOf(ticks)),
    row("  ticks, best case", ({ ticks }) => leastOf(ticks)),
    row("  a leader is elected", ({ arrives }) => arrives ?? "no crash"),
    row("  states", ({ states, isReduced }) => `${short(states)}${isReduced ? " r" : ""}`),
    ...sources.flatMap((source) => hanging("  formulas: ", source, width)),
  ];
}

/** The simulated costs, with a column for each number of processes, and the formulas of the literature beside them. */
export function simulationTable(
  { besideMean }: CostSubject,
  all: readonly Simulated[],
  { paint, width }: Pick<Terminal, "paint" | "width">,
): readonly string[] {
  const lineOf = linesFor(all.length, width);
  const row = (name: string, cell: (found: Simulated) => string): string => lineOf(name, all.map(cell));
  const isLate = all.some(({ arrived, runs }) => arrived < runs);
  return [
    row("", ({ nodes }) => `n = ${nodes}`),
    row("  messages on average", ({ messages }) => numberOf(messages)),
    row("  standard error", ({ standardError }) => numberOf(standardError)),
    ...(isLate ? [row("  without a leader", ({ arrived, runs }) => numberOf(runs - arrived))] : []),
    ...(besideMean === undefined
      ? []
      : [
          paint(
            "dim",
            row(`    ${besideMean.words}`, ({ nodes }) => numberOf(besideMean.of(nodes))),
          ),
          ...hanging("  formula: ", besideMean.source, width),
        ]),
  ];
}

/** Makes the lines of a table whose `count` columns share the page. */
function linesFor(count: number, width: number): (name: string, cells: readonly string[]) => string {
  const cellWidth = Math.min(widestCell, Math.floor((width - nameWidth) / count));
  return (name, cells) =>
    (padded(`${name} `, nameWidth) + cells.map((cell) => padded(`${cell} `, cellWidth)).join("")).trimEnd();
}

function mostOf(range: Range): string {
  switch (range.kind) {
    case "exact":
      return numberOf(range.most);
    case "unbounded":
      return "none";
    case "open":
      return `${grouped(range.seen)} or more`;
    case "never":
      return "no crash";
  }
}

function leastOf(range: Range): string {
  return "least" in range && range.least !== null ? numberOf(range.least) : "undecided";
}

function meanOf(range: Range): string {
  return range.kind === "exact" && range.mean !== null ? numberOf(range.mean) : "undecided";
}

/** A number with at most two decimal places. */
function numberOf(value: number): string {
  return Number.isInteger(value) ? grouped(value) : value.toFixed(2);
}
