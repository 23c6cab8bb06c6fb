/**
 * `npm run bench`: measures the explorer on named models. It prints a table, and
 * writes the same results to `dist/bench.json` for programs.
 *
 * `--large` also measures subjects that take minutes and gigabytes. `--only TEXT` measures only
 * the subjects whose names contain that text, large or not, or the command that is that text. `--record` keeps the results for the
 * documentation (`docs/reference/speed.md`).
 *
 * The machines are shared and noisy. So processor time is measured, and all that is short runs
 * three times, or `--runs N` times. Compare ratios within one run.
 */
import { execFileSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { cpus } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { version } from "../../cli/process/version.ts";
import { packageRoot } from "../../package-root.ts";
import { compareWithOptions, rivalries } from "./choices.ts";
import { commands, etcdAdapter, etcdCheck, timed } from "./commands.ts";
import { goalsTable } from "./goals.ts";
import { bytesPerState, speedPage } from "./page.ts";
import { type BenchRecord, keep, type Measured } from "./record.ts";
import { compareWithSpin, hasSpin, readSpinVersion, twins } from "./spin.ts";
import { type Subject, subjects } from "./subjects.ts";

const measure = fileURLToPath(new URL("./measure.js", import.meta.url));
const target = fileURLToPath(new URL("../../../bench.json", import.meta.url));

const { values: wanted } = parseArgs({
  options: {
    large: { type: "boolean" },
    only: { type: "string" },
    record: { type: "boolean" },
    runs: { type: "string" },
  },
});
const repetitions = Number(wanted.runs ?? 3);
if (!Number.isInteger(repetitions) || repetitions < 1) throw new Error("bench: --runs takes an integer of at least 1");
const isWanted = ({ name, isLarge }: Subject): boolean =>
  wanted.only === undefined ? isLarge !== true || wanted.large === true : name.includes(wanted.only);
const rows = subjects.flatMap((subject, index) => (isWanted(subject) ? [row(subject, index)] : []));
const isWhole = commands.some(({ name }) => name === wanted.only);
const select = <T extends { readonly name: string }>(all: readonly T[]): readonly T[] =>
  all.filter(({ name }) => (isWhole ? name === wanted.only : name.includes(wanted.only ?? "")));
if (rows.length + select([...commands, ...twins, ...rivalries]).length === 0) {
  throw new Error(`bench: no subject has “${wanted.only}” in its name`);
}
const widths = heads().map((head, column) => Math.max(head.length, ...rows.map(({ cells }) => cells[column]!.length)));
if (rows.length > 0) for (const cells of [heads(), ...rows.map((row) => row.cells)]) print(cells);
const teams = rows.flatMap(({ name, measured }) => {
  const alone = name.replace(/ 2 workers$/, " 1 worker");
  const one = rows.find((row) => row.name === alone && row.name !== name);
  return one === undefined ? [] : [{ name, alone, speedUp: speedUpOf(one.measured, measured) }];
});
for (const { name, alone, speedUp } of teams)
  console.log(`\n${name}: ${speedUp.toFixed(2)} times as fast as ${alone}, by the clock`);
// The ratio of two short times varies so much that a published one needs nine runs.
const turns = wanted.record === true ? Math.max(9, repetitions) : repetitions;
const spin = hasSpin() ? select(twins).map((twin) => compareWithSpin(twin, twin.isLong ? repetitions : turns)) : [];
if (!hasSpin()) console.log("\nSpin is not installed (package spin, and gcc): no comparison");
const hasAdapter = existsSync(join(packageRoot(), etcdAdapter));
if (!hasAdapter) console.log(`\n${etcdAdapter} is not built (run the script build beside it): it is not measured`);
const commandTimes = select(commands)
  .filter(({ name }) => hasAdapter || name !== etcdCheck)
  .map((command) => timed(command, repetitions));
const choices = select(rivalries).map((rivalry) => compareWithOptions(rivalry, repetitions));
for (const table of [spin, commandTimes, choices]) if (table.length > 0) console.table(table);
const told = rows.map(({ name, words, measured }) => ({ name, words, ...measured }));
const versions = [
  `Node ${process.versions.node}`,
  ...(hasSpin() ? [readSpinVersion()] : []),
  `interregnum ${version()}`,
];
const machine = [`${cpus().length} processors (${cpus()[0]!.model})`, ...versions].join(", ");
const found: BenchRecord = { machine, rows: told, teams, spin, commands: commandTimes, choices };
console.log(`\n${goalsTable(found)}\n`);
const scheduler = fileURLToPath(new URL("../scheduler/main.js", import.meta.url));
if (wanted.only === undefined) execFileSync(process.execPath, [scheduler], { stdio: "inherit" });
writeFileSync(target, `${JSON.stringify(found, null, 2)}\n`);
console.log(`\nwritten to ${target}`);
if (wanted.record === true) {
  const names = [...subjects, ...commands, ...twins, ...rivalries].map(({ name }) => name);
  writeFileSync(join(packageRoot(), "docs/reference/speed.md"), speedPage(keep(found, names)));
  console.log("and kept in docs/reference/speed.json, with the page docs/reference/speed.md");
}

/** How many times as fast several threads were as one. Checks first that both counted the same. */
function speedUpOf(one: Measured, team: Measured): number {
  for (const count of ["states", "transitions", "depth"] as const) {
    if (one[count] !== team[count]) throw new Error(`a team counts ${team[count]} ${count}, one alone ${one[count]}`);
  }
  return one.wallSeconds / team.wallSeconds;
}

function heads(): readonly string[] {
  return ["model", "states", "transitions", "cpu s", "wall s", "Mtrans/cpu s", "bytes/state"];
}

function row(subject: Subject, index: number): Subject & { measured: Measured; cells: readonly string[] } {
  const all = Array.from({ length: subject.isLong ? 1 : repetitions }, () => {
    return JSON.parse(execFileSync(process.execPath, [measure, String(index)], { encoding: "utf8" })) as Measured;
  });
  const measured = all.sort((a, b) => a.cpuSeconds - b.cpuSeconds)[0]!;
  const { states, transitions, cpuSeconds, wallSeconds } = measured;
  const cells = [
    subject.name,
    states.toLocaleString("en"),
    transitions.toLocaleString("en"),
    cpuSeconds.toFixed(2),
    wallSeconds.toFixed(2),
    (transitions / cpuSeconds / 1e6).toFixed(1),
    bytesPerState(measured),
  ];
  return { ...subject, measured, cells };
}

function print(cells: readonly string[]): void {
  console.log(cells.map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!))).join("  "));
}
