/** The measured figures that are kept for the documentation, in `docs/reference/speed.json`. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../package-root.ts";
import type { CommandTime } from "./commands.ts";

/** The figures for one subject. */
export interface Measured {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly cells: number;
  readonly reducerCalls: number;
  /** The first run in a process. It includes the compilation by the runtime. */
  readonly cpuSeconds: number;
  readonly wallSeconds: number;
  /** The peak memory of the process minus the memory before, in bytes. */
  readonly bytes: number;
}

/** A subject with its figures. */
export interface Row extends Measured {
  readonly name: string;
  /** What the measurement shows. */
  readonly words: string;
}

/** How many times as fast several threads were as one, in elapsed time. */
export interface TeamSpeed {
  readonly name: string;
  readonly alone: string;
  readonly speedUp: number;
}

/** Spin and a whole command on the same model: the medians of runs in turn, in seconds of processor time. */
export interface BesideSpin {
  readonly name: string;
  readonly states: number;
  readonly transitions: number;
  readonly runs: number;
  /** Spin's verifier alone. */
  readonly spinSeconds: number;
  /** Generating and compiling the verifier. */
  readonly compileSeconds: number;
  readonly commandSeconds: number;
  /** The least and the greatest ratio of the two times in one turn. */
  readonly range: readonly [number, number];
  /** The ratios depend on it. */
  readonly processor: string;
}

/** A command without options for its search, and with the fastest ones that were tried. */
export interface BesideOptions {
  readonly name: string;
  readonly cpuSeconds: number;
  readonly best: string;
  readonly bestSeconds: number;
}

/** All figures of one run of the benchmark. */
export interface BenchRecord {
  /** The processor, and the versions of Node and Spin. */
  readonly machine: string;
  readonly rows: readonly Row[];
  readonly teams: readonly TeamSpeed[];
  readonly spin: readonly BesideSpin[];
  readonly commands: readonly CommandTime[];
  readonly choices: readonly BesideOptions[];
}

/** The file with the kept figures. */
export const keptRecord: string = join(packageRoot(), "docs/reference/speed.json");

/** Reads the kept figures. */
export function readRecord(): BenchRecord {
  if (!existsSync(keptRecord)) return { machine: "", rows: [], teams: [], spin: [], commands: [], choices: [] };
  return JSON.parse(readFileSync(keptRecord, "utf8")) as BenchRecord;
}

/**
 * Keeps the new figures, and the old ones of everything that was not measured now.
 *
 * @param names - the names of all subjects and commands, in their order
 */
export function keep(
  { machine, rows, teams, spin, commands, choices }: BenchRecord,
  names: readonly string[],
): BenchRecord {
  const before = readRecord();
  const newest = <T extends { readonly name: string }>(news: readonly T[], old: readonly T[]): readonly T[] =>
    names.flatMap((name) => [...news, ...old].find((row) => row.name === name) ?? []);
  const kept: BenchRecord = {
    machine,
    rows: newest(rows, before.rows),
    teams: newest(teams, before.teams),
    spin: newest(spin, before.spin),
    commands: newest(commands, before.commands),
    choices: newest(choices, before.choices),
  };
  writeFileSync(keptRecord, `${JSON.stringify(kept, null, 2)}\n`);
  return kept;
}
