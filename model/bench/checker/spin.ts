/** Runs Spin on the Promela versions of some models, in turn with `check`. It needs Spin and a C compiler. */
import { type ExecFileSyncOptionsWithStringEncoding, execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { cpus, tmpdir } from "node:os";
import { join } from "node:path";
import { childSeconds } from "./child-time.ts";
import { findMedian, runCommand } from "./commands.ts";
import { promelaOf } from "./promela.ts";
import { bullyPromela } from "./promela-bully.ts";
import type { BesideSpin } from "./record.ts";

/** A model for Spin, and the command that explores the same states. */
export interface Twin {
  readonly name: string;
  readonly promela: string;
  readonly command: string;
  /** Spin's hash table has 2 to this power of slots. */
  readonly bits: number;
  /** Whether Spin needs minutes, so that the noise of a run is small beside the ratio. */
  readonly isLong?: boolean;
}

/** The command that checks the reference model, without its number of processes and its bound. */
export const checkReference =
  "npx interregnum check ./dist/model/catalogue/known/raft-election.js --timing asynchronous --network set";

const checkBully = "npx interregnum check bully --claim leaders-outrank-followers";

/** The models that Spin also explores. */
export const twins: readonly Twin[] = [
  {
    name: "Raft's election, 3 processes, term 2",
    promela: promelaOf(3, 2),
    command: `${checkReference} --bound term=2`,
    bits: 22,
  },
  {
    name: "Bully, 4 processes, 2 crashes, 1 restart",
    promela: bullyPromela(4, 2, 1),
    command: `${checkBully} --nodes 4 --crashes 2 --restarts 1`,
    bits: 22,
  },
  {
    name: "Bully, 5 processes",
    isLong: true,
    promela: bullyPromela(5, 0, 0),
    command: `${checkBully} --crisis calm --nodes 5`,
    bits: 26,
  },
];

/** The options of the C compiler. Each model is one process of Promela, so partial-order reduction only costs time. */
export const compilerOptions: readonly string[] = ["-O3", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-DNOBOUNDCHECK"];

/** Spin's name and version. */
export function readSpinVersion(): string {
  return `Spin ${/\d+(\.\d+)+/.exec(execFileSync("spin", ["-V"], { encoding: "utf8" }))![0]}`;
}

/** Whether Spin and a C compiler are installed. */
export function hasSpin(): boolean {
  return ["spin", "gcc"].every((program) => spawnSync("which", [program]).status === 0);
}

/**
 * Compiles a model, and runs Spin and the command in turn: the speed of a shared machine changes within a minute.
 *
 * @throws Error if Spin finds a violation, or if the two count differently
 */
export function compareWithSpin({ name, promela, command, bits }: Twin, runs: number): BesideSpin {
  const folder = mkdtempSync(join(tmpdir(), "interregnum-spin-"));
  const here: ExecFileSyncOptionsWithStringEncoding = {
    cwd: folder,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "ignore"],
  };
  const run = (program: string, args: readonly string[]): { output: string; seconds: number } => {
    const before = childSeconds();
    return { output: execFileSync(program, args, here), seconds: childSeconds() - before };
  };
  try {
    writeFileSync(join(folder, "model.pml"), promela);
    const compileSeconds =
      run("spin", ["-a", "model.pml"]).seconds + run("gcc", [...compilerOptions, "-o", "pan", "pan.c"]).seconds;
    const all = Array.from({ length: runs }, () => {
      const spin = run("./pan", ["-m1000000", `-w${bits}`, "-E"]);
      const own = runCommand(`${command} --json`);
      const { states, transitions } = JSON.parse(own.output) as { states: number; transitions: number };
      // Spin prints large counts with eight digits, and counts the step into the initial state as a transition.
      const isAlike = (words: string, count: number): boolean =>
        Math.abs(Number(new RegExp(`([\\d.e+]+) ${words}`).exec(spin.output)?.[1]) - count) <=
        (count < 1e8 ? 0 : count / 1e7);
      if (
        !spin.output.includes("errors: 0") ||
        !isAlike("states, stored", states) ||
        !isAlike("transitions", transitions + 1)
      ) {
        throw new Error(
          `${command} counts ${states} states and ${transitions} transitions, but Spin said:\n${spin.output}`,
        );
      }
      return { states, transitions, spinSeconds: spin.seconds, commandSeconds: own.cpuSeconds };
    });
    const spinSeconds = findMedian(all.map((one) => one.spinSeconds));
    const commandSeconds = findMedian(all.map((one) => one.commandSeconds));
    const ratios = all.map((one) => one.spinSeconds / one.commandSeconds);
    const range = [Math.min(...ratios), Math.max(...ratios)] as const;
    return { name, ...all[0]!, runs, spinSeconds, compileSeconds, commandSeconds, range, processor: cpus()[0]!.model };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
