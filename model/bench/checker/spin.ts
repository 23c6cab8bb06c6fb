/** Runs Spin on the Promela versions of two models, if Spin and a C compiler are installed. */
import { type ExecFileSyncOptionsWithStringEncoding, execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { childSeconds } from "./child-time.ts";
import { promelaOf } from "./promela.ts";
import { bullyPromela } from "./promela-bully.ts";
import { bullyWithFaults, reference } from "./subjects.ts";

/** The models that Spin also explores, by the name of the subject that must have the same counts. */
export const promelaModels: Readonly<Record<string, string>> = {
  [reference]: promelaOf(3, 2),
  [bullyWithFaults]: bullyPromela(4, 2, 1),
};

/** The counts and the time of Spin. */
export interface SpinRun {
  readonly states: number;
  readonly transitions: number;
  /** The processor time of the compiled verifier alone, in seconds. */
  readonly cpuSeconds: number;
}

/** Whether Spin and a C compiler are installed. */
export function hasSpin(): boolean {
  return ["spin", "gcc"].every((program) => spawnSync("which", [program]).status === 0);
}

/**
 * Runs Spin on a model.
 *
 * @throws Error if Spin finds a violation, or if its output cannot be read
 */
export function runSpin(model: string): SpinRun {
  const folder = mkdtempSync(join(tmpdir(), "interregnum-spin-"));
  try {
    writeFileSync(join(folder, "model.pml"), model);
    const here: ExecFileSyncOptionsWithStringEncoding = {
      cwd: folder,
      encoding: "utf8",
      stdio: ["ignore", "pipe", "ignore"],
    };
    execFileSync("spin", ["-a", "model.pml"], here);
    execFileSync("gcc", ["-O3", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", "-o", "pan", "pan.c"], here);
    const before = childSeconds();
    const output = execFileSync("./pan", ["-m1000000", "-w24", "-E"], here);
    const cpuSeconds = childSeconds() - before;
    const [, errors] = /errors: (\d+)/.exec(output) ?? [];
    const [, states] = /(\d+) states, stored/.exec(output) ?? [];
    const [, transitions] = /(\d+) transitions/.exec(output) ?? [];
    if (errors !== "0" || states === undefined || transitions === undefined) throw new Error(`spin said:\n${output}`);
    // Spin counts the step into the initial state as a transition.
    return { states: Number(states), transitions: Number(transitions) - 1, cpuSeconds };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
