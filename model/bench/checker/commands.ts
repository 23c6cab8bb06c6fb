/** Measures how long commands take. */
import { type StdioOptions, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { CellRecord } from "../../cli/commands/matrix/cells.ts";
import { isOpen, parseMark } from "../../matrix/marks.ts";
import { packageRoot } from "../../package-root.ts";
import { childSeconds } from "./child-time.ts";

/** A command that is measured. */
export interface MeasuredCommand {
  /** The command line. */
  readonly name: string;
  /** What the measurement shows. Without it, the verdicts that the command prints are shown. */
  readonly words?: string;
  /** Whether the command is measured only once, because it takes long. */
  readonly isLong?: boolean;
  /** Whether it is measured only until it reports a violation. */
  readonly endsAtViolation?: boolean;
  /** Whether it may end with status 3. */
  readonly mayBeOpen?: boolean;
  /** A command that writes its file. Both then run in a temporary folder. */
  readonly preparation?: string;
  /** Whether it is a matrix whose definite cells are counted. It then runs with `--json`. */
  readonly countsCells?: boolean;
}

/** The measured times of a command: the medians of some runs. */
export interface CommandTime {
  readonly name: string;
  readonly words: string;
  readonly runs: number;
  /** The processor time of the whole process with its threads, including the start of the runtime. */
  readonly cpuSeconds: number;
  /** The elapsed time. */
  readonly wallSeconds: number;
  /** The peak memory. */
  readonly megabytes?: number;
  /** Of a matrix that a user would run. */
  readonly cells?: CellCount;
}

/** How many cells of a matrix have a verdict without a bound, and how many it has in all. */
export interface CellCount {
  readonly definite: number;
  readonly all: number;
}

/** One run of a command. */
export interface CommandRun extends Required<Pick<CommandTime, "cpuSeconds" | "wallSeconds" | "megabytes">> {
  readonly output: string;
}

/** Whether five processes can have two leaders, without further options. */
export const questions: readonly MeasuredCommand[] = [
  ["bully", "calm"],
  ["bully", "leader-crash"],
  ["raft", "calm"],
  ["raft", "leader-crash"],
  ["raft", "partition"],
].map(([algorithm, crisis]) => ({
  name: `npx interregnum check ${algorithm} --crisis ${crisis} --nodes 5 --claim at-most-one-leads`,
}));

/** Whether five processes recover from a crash. Raft with options has too many states: it does not end with four. */
export const recoveries: readonly MeasuredCommand[] = [
  "token-ring",
  "bully",
  "raft --requests 0",
  "paxos",
  "record-lease --requests 0",
].map((algorithm) => ({
  name: `npx interregnum check ${algorithm} --crisis leader-crash --nodes 5 --recovers`,
  isLong: true,
}));

/** The default algorithm for all terms: one leader per epoch, and recovery. */
export const inAllTerms: readonly MeasuredCommand[] = ["crash-and-return", "partition", "failing-link"].flatMap(
  (crisis) =>
    ["--claim one-leader-per-epoch", "--recovers"].map((question) => ({
      name: `npx interregnum check raft-production --crisis ${crisis} --requests 0 ${question}`,
    })),
);

/** Elections as users write them, each with what it declares. No search has a plan for them. */
export const ownMatrices: readonly MeasuredCommand[] = [
  ["prevote-transfer", "bounds, epochs and requests"],
  ["stale-log", "bounds and epochs"],
  ["paxos-ballots", "bounds and epochs"],
  ["converging-votes", "only bounds"],
  ["forgotten-vote", "only requests"],
  ["view-change", "nothing"],
  ["sentinel-hello", "nothing"],
  ["priority-incarnation", "nothing"],
].map(([name, declared]) => ({
  name: `npx interregnum matrix ./dist/model/bench/checker/elections/${name}.js`,
  words: declared!,
  isLong: true,
  countsCells: true,
}));

const undeclared = (name: string): string => `./dist/model/bench/checker/undeclared/${name}.js`;

/** Correct elections that declare nothing. The tracker must decide them for all terms: status 3 fails the bench. */
export const trackedChecks: readonly MeasuredCommand[] = [
  ...["votes", "lease", "prevote", "versions"].map((name) => ({
    name: `npx interregnum check ${undeclared(name)} --crisis calm`,
  })),
  { name: "npx interregnum check ./raft.ts --crisis calm", preparation: "npx interregnum new raft.ts --from raft" },
];

const withoutTiming = "--crisis slow-network --claim one-leader-per-epoch";

/** The search for one term, each with its goal in seconds of processor time. Status 3 fails the bench. */
export const oneTermChecks: readonly (MeasuredCommand & { readonly mostSeconds: number })[] = [
  ...["votes", "prevote"].map((name) => ({
    name: `npx interregnum check ${undeclared(name)} ${withoutTiming}`,
    mostSeconds: 3,
  })),
  // It has no such claim of its own.
  {
    name: `npx interregnum check ${undeclared("lease")} --crisis slow-network --claim epochs-tell-leaders-apart`,
    mostSeconds: 3,
  },
  ...(
    [
      ["raft", "", 3],
      ["raft", " --nodes 5", 10],
      ["raft-production", "", 10],
    ] as const
  ).map(([algorithm, size, mostSeconds]) => ({
    name: `npx interregnum check ./${algorithm}.ts ${withoutTiming}${size}`,
    preparation: `npx interregnum new ${algorithm}.ts --from ${algorithm}`,
    mostSeconds,
  })),
];

/** A plain `check`, which tries all promises, each with its goal in seconds. */
export const plainChecks: readonly (MeasuredCommand & { readonly mostSeconds: number })[] = [
  ...[undeclared("lease-with-bug"), "./dist/model/bench/checker/elections/view-change.js"].map((file) => ({
    name: `npx interregnum check ${file}`,
    words: "all promises, until a violation",
    mostSeconds: 5,
  })),
  ...["votes", "lease"].map((name) => ({
    name: `npx interregnum check ${undeclared(name)}`,
    words: "all promises of a correct election",
    isLong: true,
    mostSeconds: 10,
  })),
  {
    name: "npx interregnum check ./raft.ts",
    preparation: "npx interregnum new raft.ts --from raft",
    words: "all promises of a copy of Raft",
    isLong: true,
    mostSeconds: 30,
  },
  ...[undeclared("prevote"), "./dist/model/bench/checker/elections/sentinel-hello.js"].map((file) => ({
    name: `npx interregnum check ${file}`,
    mayBeOpen: true,
    words: "all promises, of which some stay open",
    isLong: true,
    mostSeconds: 30,
  })),
];

/** The matrices of two correct elections. Status 3 fails the bench. */
export const trackedMatrices: readonly MeasuredCommand[] = ["votes", "lease"].map((name) => ({
  name: `npx interregnum matrix ${undeclared(name)}`,
  words: "nothing",
  isLong: true,
  countsCells: true,
}));

/** The search for all terms must not delay a counterexample. */
export const trackedBug: MeasuredCommand = {
  name: `npx interregnum matrix ${undeclared("lease-with-bug")}`,
  words: "until it reports a bug that needs a restart",
  endsAtViolation: true,
};

/** The example with etcd's raft package, and its program, which the script `build` beside it makes. */
export const etcdCheck =
  "npx interregnum check model/foreign/examples/etcd/model.ts --crisis crash-and-return --bound term=2";
export const etcdAdapter = "model/foreign/examples/etcd/adapter";

/** The commands that `npm run bench` measures after the models. */
export const commands: readonly MeasuredCommand[] = [
  { name: "npx interregnum --version", words: "the start of the program" },
  { name: "npx interregnum check bully --crisis calm", words: "a small check" },
  { name: "npx interregnum check raft --requests 0 --crisis partition --bound term=2", words: "half a million states" },
  { name: etcdCheck, words: "etcd's raft package in Go, with its adapter" },
  ...questions,
  ...recoveries,
  { name: "npx interregnum check raft --crisis calm", words: "all its claims, with up to three requests" },
  ...inAllTerms,
  { name: "npx interregnum walks raft --nodes 7 --seeds 1 --walks 100", words: "100 walks of up to 1,000 steps" },
  { name: "npx interregnum", words: "the first screen: 30 cells" },
  { name: "npx interregnum --nodes 4", words: "how many lead, in 60 cells", isLong: true },
  { name: "npx interregnum --nodes 5", words: "how many lead, in 60 cells", isLong: true },
  {
    name: "npx interregnum matrix raft-production",
    words: "one algorithm under its crises",
    isLong: true,
    mayBeOpen: true,
  },
  ...ownMatrices,
  ...trackedChecks,
  ...oneTermChecks,
  ...plainChecks,
  ...trackedMatrices,
  trackedBug,
  {
    name: "npx interregnum matrix ./dist/model/bench/checker/forgotten-promise.js",
    words: "until it reports a bug that needs a restart and a partition",
    endsAtViolation: true,
  },
  { name: "npx interregnum --all", words: "the whole matrix", isLong: true, mayBeOpen: true },
];

/** Runs a command, `runs` times unless it is long. */
export function timed(command: MeasuredCommand, runs: number): CommandTime {
  const { name, words, isLong = false, endsAtViolation, preparation, countsCells, mayBeOpen } = command;
  if (endsAtViolation === true) {
    const all = Array.from({ length: runs }, () => runUntilViolation(name));
    return { name, words: words!, runs, ...all.toSorted((a, b) => a.cpuSeconds - b.cpuSeconds)[runs >> 1]! };
  }
  const line = countsCells ? `${name} --json` : name;
  const all = Array.from({ length: isLong ? 1 : runs }, () =>
    preparation === undefined
      ? runCommand(line, packageRoot(), packageRoot(), mayBeOpen)
      : runPrepared(line, preparation),
  );
  const [cpuSeconds, wallSeconds, megabytes] = (["cpuSeconds", "wallSeconds", "megabytes"] as const).map((figure) =>
    findMedian(all.map((run) => run[figure])),
  ) as [number, number, number];
  return {
    name,
    words: words ?? readVerdicts(all.map(({ output }) => output)),
    runs: all.length,
    cpuSeconds,
    wallSeconds,
    megabytes,
    ...(countsCells && { cells: countCells(all[0]!.output) }),
  };
}

/** Counts the cells in the output of `matrix --json`. A question that its row does not put to the test is left out. */
export function countCells(output: string): CellCount {
  const { rows } = JSON.parse(output) as { rows: { cells: { table?: readonly CellRecord[] }[] }[] };
  const cells = rows.flatMap((row) => row.cells).flatMap(({ table = [] }) => table);
  const marks = cells.flatMap(({ answer, column }) => parseMark(answer, column) ?? []);
  const tested = marks.filter(({ word }) => word !== "not tested");
  return { definite: tested.filter((mark) => !mark.isWithinBounds && !isOpen(mark)).length, all: tested.length };
}

function runPrepared(name: string, preparation: string): CommandRun {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-bench-"));
  try {
    runCommand(preparation, packageRoot(), directory);
    return runCommand(name, packageRoot(), directory);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/**
 * The different verdicts on the claims in some reports of `check`, such as `holds, violated`.
 *
 * @throws Error if a report has none
 */
export function readVerdicts(reports: readonly string[]): string {
  const verdicts = reports.flatMap((report) => {
    const lines = [...report.matchAll(/^[(✓✗ ][^:\n]+:\s+(holds\s+within\s+bounds|holds|violated|undecided)/gm)];
    if (lines.length === 0) throw new Error(`bench: this report has no verdict:\n${report}`);
    return lines.map(([, verdict]) => verdict!.replaceAll(/\s+/g, " "));
  });
  return [...new Set(verdicts)].join(", ");
}

/** The middle one of some figures; of an even number, the upper one. */
export function findMedian(figures: readonly number[]): number {
  return figures.toSorted((a, b) => a - b)[figures.length >> 1]!;
}

/** Loaded before a command: writes its peak memory in kilobytes to the descriptor 3. */
const reportMemory = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from "node:fs";
  import { isMainThread } from "node:worker_threads";
  if (isMainThread) process.on("exit", () => writeSync(3, String(process.resourceUsage().maxRSS)));`)}`;

/** @throws Error if the command prints anything else first */
function runUntilViolation(name: string): Pick<CommandTime, "cpuSeconds" | "wallSeconds"> {
  const before = childSeconds();
  const begun = performance.now();
  const args = ["dist/cli/main.js", ...name.split(" ").slice(2)];
  // Node kills a child whose output exceeds `maxBuffer`.
  const { stdout } = spawnSync(process.execPath, args, {
    encoding: "utf8",
    cwd: packageRoot(),
    maxBuffer: 20,
    killSignal: "SIGKILL",
  });
  if (!stdout.startsWith("✗")) throw new Error(`bench: ${name} has not begun with a violation: ${stdout}`);
  return { cpuSeconds: childSeconds() - before, wallSeconds: (performance.now() - begun) / 1000 };
}

/** Runs a command once, as in an installed package: without npx, and without the look for changed sources of a clone. */
export function runCommand(
  name: string,
  root: string = packageRoot(),
  cwd: string = root,
  // Walks never finish, and a user's cell may stay undecided.
  mayBeOpen: boolean = name.includes(" walks ") || name.includes("/elections/"),
): CommandRun {
  const [before, begun] = [childSeconds(), performance.now()];
  const args = ["--import", reportMemory, join(root, "dist/cli/main.js"), ...name.split(" ").slice(2)];
  const stdio: StdioOptions = ["ignore", "pipe", "pipe", "pipe"];
  const { error, status, output } = spawnSync(process.execPath, args, {
    encoding: "utf8",
    cwd,
    stdio,
    maxBuffer: 1 << 28,
  });
  const wallSeconds = (performance.now() - begun) / 1000;
  // Status 1 of the command line means that a claim is violated.
  const isValid = status === 0 || status === 1 || (status === 3 && mayBeOpen);
  if (error !== undefined || !isValid) throw error ?? new Error(`${name} ended with status ${status}: ${output[2]}`);
  return { cpuSeconds: childSeconds() - before, wallSeconds, megabytes: Number(output[3]) / 1024, output: output[1]! };
}
