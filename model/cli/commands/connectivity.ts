/** `interregnum connectivity`: who can elect a leader if some links are missing. */

import {
  type Ability,
  Elections,
  endings,
  isInAllEpochs,
  onGraph,
  type Share,
} from "../../catalogue/connectivity/elect.ts";
import { connectedGraphs, type Graph } from "../../catalogue/graphs.ts";
import { type Row, rowsOnGraphs as rows } from "../../catalogue/index.ts";
import { bothWays, InputError } from "../../checker/index.ts";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { nameAmong } from "../../output/text/claims.ts";
import { hanging, layOutTable, wrapped } from "../../output/text/layout.ts";
import { linksAsTyped, linksInWords } from "../../output/text/links.ts";
import { counted, insteadOf, listed } from "../../output/text/words.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { watched } from "../process/progress.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { flagsOf } from "../report/check-command.ts";
import type { Found } from "../sweep/part.ts";
import { type Sweep, sweepOptions, swept } from "../sweep/sweep.ts";

const mostStates = 300_000;

const options = {
  nodes: { takes: "choice", choices: ["2", "3", "4", "5"], words: "The number of processes; 3 by default" },
  "max-states": {
    takes: "number",
    least: 1,
    words: `The most states to explore for each placement of the processes; ${mostStates} by default`,
  },
  json: { takes: "flag", words: "Print the table as JSON" },
  ...sweepOptions,
  ...helpOption,
} as const;

/** The command `connectivity`. */
export const connectivity: Command = {
  name: "connectivity",
  summary: "Show who can elect a leader if some links are missing",
  usage: "connectivity [ALGORITHM] [options]",
  takesAlgorithm: true,
  description: [
    "Explores every placement of the processes on every connected graph of links, without other faults. It counts those in which a leader can be elected, all can follow it, or the main claim is violated, and says how elections end.",
    "Exit status: 0 everything is decided, 2 bad input, 3 not finished.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum connectivity", "Three processes: a chain and a triangle."],
    ["interregnum connectivity bully --nodes 4", "One algorithm with four processes, on six graphs."],
    ["interregnum connectivity --nodes 4 --json", "All algorithms, as JSON."],
    ["interregnum check bully --links 1-2,1-3 --claim at-most-one-leads", "One graph, with a counterexample."],
  ],
  run,
};

/** What one algorithm can do on one graph. */
interface FoundOn {
  readonly graph: Graph;
  readonly row: Row;
  readonly ability: Ability;
  readonly maxStates: number;
}

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("connectivity", options, 1, args);
  const { terminal } = context;
  const graphs = connectedGraphs(Number(given.nodes ?? 3));
  const chosen = rowsOf(positionals[0]);
  const maxStates = given["max-states"] ?? mostStates;
  const sweep: Sweep<readonly Ability[]> = {
    // One run covers an algorithm on all graphs, so that equal elections on two graphs are explored once.
    runs: chosen.length,
    gather: (numbers, terminal) => abilitiesOn(graphs, chosen, numbers, maxStates, terminal),
    findMisfit: ([, abilities]) =>
      abilities.length === graphs.length ? undefined : `does not have ${graphs.length} graphs`,
    report: (found, _seconds) => {
      const all = graphs.flatMap((graph, i) =>
        found.flatMap(([number, abilities]) => {
          const ability = abilities[i];
          return ability === undefined ? [] : [{ graph, row: chosen[number]!, ability, maxStates }];
        }),
      );
      terminal.out(given.json ? JSON.stringify(all.map(asJson), null, 2) : asText(graphs, all, terminal));
      return all.length === graphs.length * chosen.length && all.every(isDecided) ? 0 : 3;
    },
  };
  return swept(sweep, given, ["connectivity", ...args], context);
}

/** The rows for a name: an algorithm with its variants, or a single variant. Without a name, all rows. */
function rowsOf(name: string | undefined): readonly Row[] {
  const chosen = rows.filter(({ id, algorithm }) => name === undefined || name === id || name === algorithm);
  if (chosen.length > 0) return chosen;
  const names = [...new Set(rows.map(({ algorithm }) => algorithm))];
  throw new InputError(
    "algorithm-unknown",
    `connectivity: there is no algorithm “${name}”\n${insteadOf(name!, names, "algorithms")}`,
  );
}

function isDecided({ ability: { elects, unites, breaks, ends } }: FoundOn): boolean {
  return [elects, unites, breaks].every(({ open }) => open === 0) && ends.open === 0;
}

/** What the chosen algorithms can do on each graph, in the order of the graphs, until an interruption. */
async function abilitiesOn(
  graphs: readonly Graph[],
  chosen: readonly Row[],
  numbers: readonly number[],
  maxStates: number,
  terminal: Terminal,
): Promise<readonly Found<readonly Ability[]>[]> {
  const elections = numbers.map((number) => ({ number, of: new Elections(chosen[number]!), all: [] as Ability[] }));
  await terminal.interruptible(async (signal) => {
    for (const [i, graph] of graphs.entries()) {
      for (const { number, of, all } of elections) {
        const what = `graph ${i + 1} of ${graphs.length}, ${chosen[number]!.id}: `;
        const ability = await watched(of.on(graph, { maxStates, signal }), terminal, { what, patience: 0 });
        if (ability === null) return;
        all.push(ability);
      }
    }
  });
  return elections.map(({ number, all }) => [number, all]);
}

function asJson({ graph, row, maxStates, ability: { broken, livelocked, ...numbers } }: FoundOn): unknown {
  return {
    nodes: graph.size,
    links: linksAsTyped(bothWays(graph.edges)),
    algorithm: row.id,
    promise: row.promise,
    maxStates,
    ...numbers,
    broken: broken === null ? null : linksAsTyped(bothWays(broken.edges)),
    livelocked: livelocked === null ? null : linksAsTyped(bothWays(livelocked.edges)),
  };
}

function asText(graphs: readonly Graph[], all: readonly FoundOn[], { paint, width }: Terminal): string {
  const head = ["", "elects", "unites", "breaks", "elections end"];
  const rowOf = ({ row, ability }: FoundOn): readonly string[] => [
    `  ${row.id}`,
    ...cellsOf(ability, paint),
    endsOf(ability),
  ];
  const linesOf = layOutTable([head, ...all.map(rowOf)], width);
  const isOne = new Set(all.map(({ row }) => row.algorithm)).size === 1;
  // For all algorithms together, one example of each kind is enough.
  const some = <T>(examples: readonly T[]): readonly T[] => (isOne ? examples : examples.slice(0, 1));
  const open = [...new Set(all.filter((found) => !isDecided(found)).map(({ row }) => row.id))];
  const undecided = `Undecided, so the exit status is 3: ${listed(open)}. A bound of the algorithm or --max-states was reached.`;
  return [
    ...wrapped("On each graph of links, in how many placements of the processes does this happen?", width),
    ...graphs.flatMap((graph) => [
      "",
      ...wrapped(linksInWords(bothWays(graph.edges)), width).map((line) => paint("bold", line)),
      ...[head, ...mergeRows(all.filter((found) => found.graph === graph).map(rowOf))].flatMap((row) =>
        row.length === 1 ? hanging("    ", row[0]!, width) : linesOf(row),
      ),
    ]),
    "",
    ...legend.flatMap(([word, meaning]) => hanging(`${word.padEnd(11)} `, meaning, width)),
    ...(open.length === 0 ? [] : ["", ...wrapped(undecided, width)]),
    ...some(firstOf(all, ({ broken }) => broken)).flatMap((found) => ["", ...brokenLines(found, width)]),
    ...some(firstOf(all, ({ livelocked }) => livelocked)).flatMap((found) => ["", ...livelockLines(found, width)]),
    ...(isOne ? [] : ["", "Next, see the counterexamples of one algorithm:", "  npx interregnum connectivity bully"]),
  ].join("\n");
}

/** Keeps the first of all rows with the same results. The names of the others follow it, as a row of one cell. */
function mergeRows(rows: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const resultsOf = (row: readonly string[]): string => row.slice(1).join("\n");
  return [...new Set(rows.map(resultsOf))].flatMap((results) => {
    const [first, ...others] = rows.filter((row) => resultsOf(row) === results);
    return others.length === 0 ? [first!] : [first!, [`also ${others.map(([name]) => name!.trim()).join(", ")}`]];
  });
}

const legend = [
  ["elects", "a leader can be elected"],
  ["unites", "all processes can follow the same leader"],
  ["breaks", "the main claim of the algorithm is violated"],
  ["for good", "in every fair run, or with probability 1, exactly one process leads from some moment on"],
  ["again", "in every fair run, or with probability 1, exactly one leads again and again, but not for good"],
  ["livelock", "a leader can be elected, but in some fair run there is never exactly one for good"],
  ["standstill", "a leader can be elected, but some run stops without exactly one leader"],
  ["nobody", "nobody can be elected"],
  ["undecided", "a bound or the limit on states was reached"],
] as const;

function cellsOf({ placements, elects, unites, breaks }: Ability, paint: Terminal["paint"]): readonly string[] {
  const cell = ({ count, open }: Share, isGood: boolean): string =>
    paint(isGood ? "green" : "yellow", `${count}/${placements}`) + (open > 0 ? `, ${open} undecided` : "");
  return [
    cell(elects, elects.count === placements),
    cell(unites, unites.count === placements),
    cell(breaks, breaks.count === 0),
  ];
}

/** The number of placements for each ending, such as `2 for good, 1 livelock`. */
function endsOf({ ends }: Ability): string {
  return endings
    .filter((ending) => ends[ending] > 0)
    .map((ending) => `${ends[ending]} ${ending === "open" ? "undecided" : ending}`)
    .join(", ");
}

/** For each row, the first placement of the processes that `placedIn` finds. */
function firstOf(
  all: readonly FoundOn[],
  placedIn: (ability: Ability) => Graph | null,
): readonly { readonly row: Row; readonly placed: Graph }[] {
  const first = new Map<string, { readonly row: Row; readonly placed: Graph }>();
  for (const { row, ability } of all) {
    const placed = placedIn(ability);
    if (placed !== null && !first.has(row.id)) first.set(row.id, { row, placed });
  }
  return [...first.values()];
}

function brokenLines({ row, placed }: ReturnType<typeof firstOf>[number], width: number): readonly string[] {
  return [
    ...hanging(
      "✗ ",
      `${row.id} with ${counted(placed.edges.length, "link")}: “${nameAmong(row.promise, row.model.claims)}” is violated`,
      width,
    ),
    `    ${commandOn(placed, row)} ${writeClaimOption(row.promise, row.model.claims)}`,
  ];
}

function livelockLines({ row, placed }: ReturnType<typeof firstOf>[number], width: number): readonly string[] {
  return [
    ...hanging(
      "↻ ",
      `${row.id} with ${counted(placed.edges.length, "link")}: an infinite run without exactly one leader`,
      width,
    ),
    `    ${commandOn(placed, row)} --recovers`,
  ];
}

function commandOn(placed: Graph, row: Row): string {
  const links = linksAsTyped(bothWays(placed.edges));
  const relativeEpochs = isInAllEpochs(placed, row);
  const flags = flagsOf({ ...row, relativeEpochs, scenario: onGraph(placed, row) });
  return `npx interregnum check ${row.algorithm} --nodes ${placed.size} --links ${links}${flags}`;
}
