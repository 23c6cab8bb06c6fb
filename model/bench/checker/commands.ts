/** Measures how long commands take. */
import { spawnSync } from "node:child_process";
import { packageRoot } from "../../package-root.ts";
import { childSeconds } from "./child-time.ts";

/** A command that is measured. */
export interface MeasuredCommand {
  /** The command line. */
  readonly name: string;
  /** What the measurement shows. */
  readonly words: string;
  /** Whether the command is measured only once, because it takes long. */
  readonly isLong?: boolean;
}

/** The measured times of a command. */
export interface CommandTime {
  readonly name: string;
  readonly words: string;
  /** The processor time of the whole process with its threads, including the start of the runtime. */
  readonly cpuSeconds: number;
  /** The elapsed time. */
  readonly wallSeconds: number;
}

/** How many cells the matrix had in the first release. */
export const firstCells = 266;

/** The command that explores these cells. */
export const firstMatrix = "node dist/model/bench/checker/first-matrix.js";

/** The commands that `npm run bench` measures after the models. */
export const commands: readonly MeasuredCommand[] = [
  { name: "npx interregnum --version", words: "the start of the program" },
  { name: "npx interregnum check bully --crisis calm", words: "a small check" },
  { name: "npx interregnum check raft --crisis partition --bound term=2", words: "half a million states" },
  { name: "npx interregnum", words: "the short matrix: 60 cells" },
  { name: firstMatrix, words: `the ${firstCells} cells of the first release`, isLong: true },
  { name: "npx interregnum --all", words: "the whole matrix", isLong: true },
];

/** Runs a command, several times if it is short, and returns the best time. */
export function timed({ name, words, isLong = false }: MeasuredCommand): CommandTime {
  const runs = Array.from({ length: isLong ? 1 : 3 }, () => timeOf(name));
  const { cpuSeconds, wallSeconds } = runs.sort((a, b) => a.cpuSeconds - b.cpuSeconds)[0]!;
  return { name, words, cpuSeconds, wallSeconds };
}

function timeOf(name: string): Pick<CommandTime, "cpuSeconds" | "wallSeconds"> {
  const [before, begun] = [childSeconds(), performance.now()];
  // Not through npx, which takes longer to start than the program.
  const args = name.replace("npx interregnum", "node model/cli/bin.js").split(" ").slice(1);
  const { error, status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", cwd: packageRoot() });
  const wallSeconds = (performance.now() - begun) / 1000;
  // Status 1 of the command line means that a claim is violated, which is a valid result.
  const isValid = status === 0 || (status === 1 && name !== firstMatrix);
  if (error !== undefined || !isValid) throw error ?? new Error(`${name} failed: ${stderr}`);
  return { cpuSeconds: childSeconds() - before, wallSeconds };
}
