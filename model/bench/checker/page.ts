/** Writes the page on speed from the measured figures. */
import type { BenchRecord, Row } from "./record.ts";
import { compilerOptions, twins } from "./spin.ts";

/** A quick and a slow command of each kind, so that a reader knows how long to wait. The record has all. */
export const shownCommands: readonly string[] = [
  "npx interregnum check bully --crisis calm",
  "npx interregnum check raft --crisis leader-crash --nodes 5 --claim at-most-one-leads",
  "npx interregnum check raft --requests 0 --crisis leader-crash --nodes 5 --recovers",
  "npx interregnum",
  "npx interregnum --nodes 4",
  "npx interregnum --nodes 5",
  "npx interregnum --all",
];

/** The page as Markdown. */
export function speedPage({ machine, rows, spin, commands }: BenchRecord): string {
  const commandRows = commands
    .filter(({ name }) => shownCommands.includes(name))
    .map(({ name, words, runs, cpuSeconds, megabytes }) => [
      `\`${name}\``,
      words,
      runs,
      round(cpuSeconds),
      megabytes === undefined ? "" : group(megabytes),
    ]);
  const spinRows = spin.map(({ name, states, runs, spinSeconds, compileSeconds, commandSeconds, range }) => [
    name,
    group(states),
    runs,
    ...[compileSeconds, spinSeconds, commandSeconds, spinSeconds / commandSeconds].map(round),
    range.map(round).join(" to "),
  ]);
  const spinCommands = spin.map(({ name }) => twins.find((twin) => twin.name === name)!.command);
  const matrixRows = commands.flatMap(({ name, words, cpuSeconds, megabytes, cells }) => {
    if (cells === undefined) return [];
    const file = `\`${/checker\/(\S+)\.js/.exec(name)![1]}.ts\``;
    return [[file, words, `${cells.definite} of ${cells.all}`, round(cpuSeconds), group(megabytes!)]];
  });
  const modelRows = rows.filter(({ name }) => /term 2|diagrams/.test(name)).map(cellsOf);
  return `---
title: Speed
---

<!-- Written by \`npm run bench -- --record\` from docs/reference/speed.json. -->

# Speed

\`npm run bench\` measures these tables. They were recorded on ${machine}.

All times are seconds of processor time, for all threads together. Other programs on the machine can make a run take 50% longer, and processors of the same name can differ by a factor of two or more. So compare only figures of one row.

## Commands

Each figure is the median of its runs, for the whole process. The start of \`npx\` is left out. A matrix uses all processors, so with two it needs about half of this time. In the repository, \`docs/reference/speed.json\` has more commands.

${writeTable(["command", "result or size", "runs:", "time:", "peak MB:"], commandRows)}

## Compared with Spin

The bench has Promela versions of some models (\`model/bench/checker/promela*.ts\`). It runs Spin's verifier and a whole command in turn, and takes the medians. The range is that of the ratios in single turns. Both must count the same states and transitions. The ratios depend on the processor, which for this table was: ${[...new Set(spin.map(({ processor }) => processor))].join("; ")}.

${writeTable(["model", "states:", "runs:", "Spin compiles:", "Spin searches:", "`check`:", "search ÷ `check`:", "range:"], spinRows)}

The verifier is compiled with \`${compilerOptions.join(" ")}\`, and searches depth first, with a hash table of about two slots per state. \`check\` [chooses its search](checker/unfinished.md#what-check-chooses), so it need not visit the states one by one:

\`\`\`text
${spinCommands.join("\n")}
\`\`\`

## The whole matrix of your own protocol

The comparison with Spin has one question for each model. \`npx interregnum matrix FILE\` asks about leaders, recovery and your claims under every fault, so it takes much longer. These elections from \`model/bench/checker\` are written as a user would write them. Each ran once, with no option for its search.

A cell is *definite* if it has a yes or a no that rests on no bound. The others hold only within bounds, or are open. Cells that say *not tested* are not counted.

${writeTable(["election", "what it declares", "definite cells:", "time:", "peak MB:"], matrixRows)}

## Models

These rows measure \`explore\` alone, state by state unless the name says *diagrams*, and with the flags that the command line gives V8. The time is the least of up to three runs. Memory is the growth of the process's peak; it varies by up to 10 MB, so for a small model it says nothing about states. An *interpreted* search runs without WebAssembly.

${writeTable(["model", "states:", "transitions:", "time:", "bytes per state:"], modelRows)}
`;
}

/** A table in Markdown. A column whose title ends with a colon is aligned to the right. */
function writeTable(titles: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const rule = `|${titles.map((title) => (title.endsWith(":") ? "--:" : "---")).join("|")}|`;
  const [head, ...lines] = [titles.map((title) => title.replace(/:$/, "")), ...rows].map(
    (cells) => `| ${cells.join(" | ")} |`,
  );
  return [head, rule, ...lines].join("\n");
}

/** A measured figure with no more digits than the noise allows. */
export function round(figure: number): string {
  return figure < 10 ? figure.toFixed(figure < 1 ? 2 : 1) : group(figure);
}

function group(count: number): string {
  return Math.round(count).toLocaleString("en");
}

function cellsOf({ name, states, transitions, cpuSeconds, bytes }: Row): readonly string[] {
  return [name, group(states), group(transitions), round(cpuSeconds), bytesPerState({ states, bytes })];
}

/** The bytes per state, for the page. */
export function bytesPerState({ states, bytes }: Pick<Row, "states" | "bytes">): string {
  const each = bytes / states;
  return each < 0.01 ? "< 0.01" : each.toFixed(each < 1 ? 2 : 0);
}
