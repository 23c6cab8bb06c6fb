/** The results of a part of a sweep, as data. `--shard` prints them, and the queue transports them. */

import { createHash } from "node:crypto";
import { writeSorted } from "../../../spec/values.ts";
import { InputError } from "../../checker/index.ts";
import { counted, listed } from "../../output/text/words.ts";
import type { Hashes } from "../load/imported-files.ts";

/** Selects runs of a sweep: every `of`-th run, starting with number `shard - 1`. */
export interface Shard {
  readonly shard: number;
  readonly of: number;
}

/** Identifies a sweep: the same command with the same files has the same results. */
export interface SweepName {
  /** The command and its arguments, without the options that say where the runs are done. */
  readonly command: readonly string[];
  /** The user's files that were imported. */
  readonly files: Hashes;
}

/** The results of a part of a sweep. */
export interface Part extends SweepName, Shard {
  /** The version of interregnum that computed them. */
  readonly interregnum: string;
  /** The number of runs in the whole sweep. */
  readonly runs: number;
  /** The processor time. */
  readonly seconds: number;
  /** The result of each run, after its number. */
  readonly found: readonly Found[];
  /** See {@link computeSum}. Parts of earlier versions have none. */
  readonly sum?: string;
}

/** The checksum of a part. It detects changes by accident, and does not depend on spaces or on the order of keys. */
export function computeSum({ command, files, shard, of, runs, seconds, found }: Part): string {
  const hash = createHash("sha256");
  for (const piece of [[command, files, shard, of, runs, seconds], ...found]) hash.update(writeSorted(piece));
  return hash.digest("hex").slice(0, 16);
}

/** The number of a run, from 0, and its result as plain data. */
export type Found<F = unknown> = readonly [run: number, found: F];

/** The numbers of the runs of a shard. */
export function runsOf({ shard, of }: Shard, runs: number): readonly number[] {
  return Array.from({ length: runs }, (_, run) => run).filter((run) => run % of === shard - 1);
}

/**
 * Reads a shard such as `2/5`.
 *
 * @throws InputError if the text is not a shard
 */
export function shardFrom(text: string, command: string): Shard {
  const [, shard = 0, of = 0] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).map(Number);
  if (shard >= 1 && shard <= of) return { shard, of };
  throw new InputError(
    "option-shard",
    `${command}: --shard cannot be “${text}”\nWrite the part and the number of parts: --shard 2/5 is part 2 of 5.`,
  );
}

/** A part, with the path of its file. */
export interface Named {
  readonly path: string;
  readonly part: Part;
}

/**
 * Combines the parts of one sweep.
 *
 * @throws InputError if they belong to different sweeps, or if one is missing or occurs twice
 */
export function merged(parts: readonly Named[]): Part {
  const [first, ...rest] = parts as readonly [Named, ...Named[]];
  for (const { path, part } of rest) {
    const other = differenceBetween(first.part, part);
    if (other === undefined) continue;
    throw new InputError(
      "part-other",
      `${path} and ${first.path} do not belong together: ${other}\nMerge the parts of one command, run by one version with the same files.`,
    );
  }
  const { of } = first.part;
  for (const [i, { path, part }] of parts.entries()) {
    const same = parts.slice(0, i).find((one) => one.part.shard === part.shard);
    if (same === undefined) continue;
    throw new InputError(
      "part-twice",
      `${path} and ${same.path} are the same part, ${part.shard}/${of}\nName each part once.`,
    );
  }
  const there = new Set(parts.map(({ part }) => part.shard));
  const missing = Array.from({ length: of }, (_, i) => i + 1).filter((shard) => !there.has(shard));
  if (missing.length > 0) {
    const some = missing.slice(0, 10).map((shard) => `${shard}/${of}`);
    throw new InputError(
      "part-missing",
      `${counted(missing.length, "part")} of ${of} missing: ${listed(some)}${missing.length > 10 ? " …" : ""}\nRun the same command with --shard ${some[0]}, and add its output.`,
    );
  }
  return {
    ...first.part,
    ...{ shard: 1, of: 1 },
    seconds: parts.reduce((sum, { part }) => sum + part.seconds, 0),
    found: parts.flatMap(({ part }) => part.found).sort(([a], [b]) => a - b),
  };
}

/** The difference between the sweeps of two parts, if there is one. */
export function differenceBetween(a: Omit<Part, "seconds" | "found">, b: Part): string | undefined {
  if (a.interregnum !== b.interregnum) return `one is of interregnum ${a.interregnum}, the other of ${b.interregnum}`;
  if (a.command.join("\0") !== b.command.join("\0"))
    return `one is of “${a.command.join(" ")}”, the other of “${b.command.join(" ")}”`;
  const changed = differingFile(a.files, b.files);
  if (changed !== undefined) return `${changed} was different`;
  if (a.of !== b.of) return `one is of ${a.of} parts, the other of ${b.of}`;
  return a.runs === b.runs ? undefined : `one has ${a.runs} runs, the other ${b.runs}`;
}

/** A file that differs between the two, if there is one. */
export function differingFile(a: Hashes, b: Hashes): string | undefined {
  return Object.keys({ ...a, ...b }).find((file) => a[file] !== b[file]);
}
