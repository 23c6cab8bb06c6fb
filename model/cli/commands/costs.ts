/** `interregnum costs`: computes the exact worst-case cost of an election. */

import { type Range, type Reckoned, type ReckonOptions, reckoning } from "../../catalogue/costs/reckon.ts";
import { type CostSubject, costSubjectsOf, type Formula } from "../../catalogue/costs/subjects.ts";
import { InputError } from "../../checker/index.ts";
import { hanging, wrapped } from "../../output/text/layout.ts";
import { insteadOf } from "../../output/text/words.ts";
import { traceLines } from "../../output/trace/lines.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { memoryTaken } from "../process/memory.ts";
import { watched } from "../process/progress.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { costTable } from "../report/costs-table.ts";
import { simulate } from "./costs-simulated.ts";

const options = {
  nodes: {
    takes: "word",
    value: "N|N..M",
    words:
      "The number of processes, from 2 to 8, or a range; 3..6 by default. With --simulate a number from 2 to 128, or a list; 8,16,32,64,128 by default",
  },
  from: {
    takes: "choice",
    choices: ["beginning", "crash at rest", "crash"],
    words: "Where the election starts; “at rest” means that no message is in flight. All three by default",
  },
  "max-states": {
    takes: "number",
    least: 1,
    words: "The most states to explore for each number of processes; 500000 by default",
  },
  reduction: {
    takes: "flag",
    words: "Use partial-order reduction, which loses the best case. Large searches use it anyway",
  },
  simulate: {
    takes: "flag",
    words: "Instead, estimate the mean cost of an election in a ring with random runs",
  },
  runs: {
    takes: "number",
    least: 2,
    words: "With --simulate: the number of random runs for each number of processes; 100 by default",
  },
  seed: { takes: "number", words: "With --simulate: the seed of the random choices; 1 by default" },
  trace: {
    takes: "flag",
    words: "Also print a run with the most messages, or a loop",
  },
  json: { takes: "flag", words: "Print the numbers as JSON" },
  ...helpOption,
} as const;

/** The command `costs`. */
export const costs: Command = {
  name: "costs",
  summary: "Compute the worst-case messages and ticks of an election",
  usage: "costs [ALGORITHM] [options]",
  takesAlgorithm: true,
  description: [
    "Prints the worst and the best case of an election, until all processes that are up follow one leader, beside the formulas of the literature. A message counts when it is sent.",
    "There is no worst case if costly steps can repeat without end. An unfinished search prints its highest cost with a question mark.",
    "Exit status: 0 every number is exact or there is no worst case, 2 bad input, 3 not finished.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum costs chang-roberts", "All arrangements of 3 to 6 processes on the ring."],
    ["interregnum costs bully --nodes 3 --trace", "The worst cases, step by step."],
    [
      "interregnum costs chang-roberts --simulate --nodes 64 --runs 1000 --seed 1",
      "Random arrangements of 64 processes.",
    ],
  ],
  run,
};

/** The results for one kind of election. */
interface Found {
  readonly subject: CostSubject;
  readonly reckoned: readonly Reckoned[];
}

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("costs", options, 1, args);
  const { terminal, algorithms } = context;
  const [name] = positionals;
  if (name !== undefined && !Object.hasOwn(algorithms, name)) {
    const names = Object.keys(algorithms);
    throw new InputError(
      "algorithm-unknown",
      `costs: there is no algorithm “${name}”\n${insteadOf(name, names, "algorithms")}`,
    );
  }
  if (given.simulate) {
    const stray = (["from", "max-states", "trace", "reduction"] as const)
      .filter((option) => given[option] !== undefined && given[option] !== false)
      .map((option) => `--${option}`);
    const { nodes, runs, seed, json } = given;
    const asked = name === undefined ? Object.keys(algorithms) : [name];
    return (await simulate(asked, name !== undefined, { nodes, runs, seed, json, stray }, terminal)) ? 0 : 3;
  }
  const stray = (["runs", "seed"] as const).find((option) => given[option] !== undefined);
  if (stray !== undefined) {
    throw new InputError(
      "option-stray",
      `costs: --${stray} works only with random runs\nAdd --simulate, or leave out --${stray}.`,
    );
  }
  const sizes = sizesFrom(given.nodes ?? "3..6");
  const subjects = (name === undefined ? Object.keys(algorithms) : [name])
    .flatMap(costSubjectsOf)
    .filter(({ from }) => given.from === undefined || from === given.from);
  const maxStates = given["max-states"] ?? 500_000;
  const all = await terminal.interruptible(async (signal) => {
    const found: Found[] = [];
    for (const subject of subjects) {
      if (signal.aborted) break;
      const limits = { maxStates, signal, memory: memoryTaken, reduction: given.reduction || "where needed" } as const;
      found.push({ subject, reckoned: await reckonedOf(subject, sizes, limits, terminal) });
    }
    return found;
  });
  terminal.out(
    given.json ? JSON.stringify(all.map(asJson), null, 2) : asText(all, sizes, { terminal, hasTraces: given.trace }),
  );
  const isWhole = all.length === subjects.length && all.every(({ reckoned }) => reckoned.length === sizes.length);
  return isWhole && all.every(({ reckoned }) => reckoned.every(isDecided)) ? 0 : 3;
}

/** Tries the numbers of processes in order. If one cannot be finished, larger ones are not tried. */
async function reckonedOf(
  subject: CostSubject,
  sizes: readonly number[],
  limits: ReckonOptions & Pick<Required<ReckonOptions>, "reduction">,
  terminal: Terminal,
): Promise<readonly Reckoned[]> {
  const all: Reckoned[] = [];
  for (const nodes of sizes) {
    const what = `${subject.algorithm}, ${nodes} processes: `;
    // If a smaller cluster needed the reduction, a larger one needs it, too.
    const reduction = all.at(-1)?.isReduced === true || limits.reduction;
    const found = await watched(reckoning(subject, nodes, { ...limits, reduction }), terminal, { what, patience: 0 });
    all.push(found);
    if (!found.isFinished) break;
  }
  return all;
}

function isDecided({ messages, ticks }: Reckoned): boolean {
  return messages.kind !== "open" && ticks.kind !== "open";
}

/** Reads `4`, or `3..6`. */
function sizesFrom(text: string): readonly number[] {
  const [, first, last = first] = /^([2-8])(?:\.\.([2-8]))?$/.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (first === undefined || from > to) {
    throw new InputError(
      "option-nodes",
      `costs: --nodes “${text}” is not a number of processes or a range\nGive a number from 2 to 8, such as 4, or a range such as 3..6.`,
    );
  }
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

function asJson({ subject, reckoned }: Found): unknown {
  const { algorithm, election, from, counting, most, least, mean } = subject;
  const literature = (formula: Formula | undefined, size: number): unknown =>
    formula === undefined ? null : { formula: formula.words, value: formula.of(size), source: formula.source };
  return {
    ...{ algorithm, election, from, counting },
    sizes: reckoned.map(({ messages, ticks, ...rest }) => ({
      ...rest,
      messages: withoutTrace(messages),
      ticks: withoutTrace(ticks),
      literature: {
        most: literature(most, rest.nodes),
        least: literature(least, rest.nodes),
        mean: literature(mean, rest.nodes),
      },
    })),
  };
}

function withoutTrace(range: Range): unknown {
  if (!("trace" in range)) return range;
  const { trace, ...rest } = range;
  return { ...rest, steps: trace.steps.length };
}

function asText(
  all: readonly Found[],
  sizes: readonly number[],
  { terminal, hasTraces }: { readonly terminal: Terminal; readonly hasTraces: boolean },
): string {
  const { width, paint } = terminal;
  const tables = all.flatMap(({ subject, reckoned }) => [
    "",
    ...wrapped(paint("bold", `${subject.algorithm}: ${subject.election}`), width),
    ...hanging("  counted: ", subject.counting, width),
    ...costTable(subject, reckoned, sizes, terminal),
    ...(hasTraces ? reckoned.flatMap((found) => scheduleLines(found, terminal)) : []),
  ]);
  const met = signs.filter(([sign]) => tables.some((line) => sign.test(line)));
  return [
    ...wrapped("The cost of an election, until all processes that are up follow one leader, over all schedules", width),
    ...tables,
    ...(met.length === 0 ? [] : [""]),
    ...met.flatMap(([, example, meaning]) => hanging(example.padEnd(12), meaning, width)),
  ].join("\n");
}

/** The signs in the table with their explanations. Only the signs that occur are explained. */
const signs: readonly (readonly [sign: RegExp, example: string, meaning: string])[] = [
  [/ none\b/, "none", "no worst case: steps that cost something can be repeated before there is a leader"],
  [/\d or more/, "24 or more", "not finished: the highest cost so far; the worst case may be higher"],
  [/^ {2}states .* r\b/, "9,510 r", "explored with --reduction, so the least number of messages is unknown"],
  [/undecided/, "undecided", "there are too many states, here or already with fewer processes"],
];

/** A worst-case schedule, step by step. */
function scheduleLines({ nodes, messages }: Reckoned, { width, paint }: Terminal): readonly string[] {
  if (!("trace" in messages)) return [];
  const what =
    messages.kind === "exact" ? `${messages.most} messages, a worst case` : "a loop, so there is no worst case";
  return ["", `  ${nodes} processes: ${what}`, ...traceLines(messages.trace, { width, paint })];
}
