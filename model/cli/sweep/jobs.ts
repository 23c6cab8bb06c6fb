/** The content of the queue: the names of commands, and results. It contains no code. */
import { gunzipSync, gzipSync } from "node:zlib";
import type { Hashes } from "../process/imported-files.ts";
import type { Part, Shard, SweepName } from "./part.ts";

/** The commands whose runs can be shared. */
export const sweepingCommands = ["matrix", "connectivity", "walks", "soak"] as const;

/** A job: one shard of a sweep. */
export interface JobData extends SweepName, Shard {}

/** A worker's reason for leaving a job to others. */
export interface Refusal {
  readonly worker: string;
  readonly why: string;
}

/** The prefix of all key names on the server, and of connection names. */
export const prefix = "interregnum";

/** The most jobs of a sweep. If there are more runs, a job contains several. */
export const mostJobs = 1_000;

/** The maximum size of a compressed result, in bytes. Redis stores up to 512 MB under a key. */
const mostBytes = 64 * 2 ** 20;

/** Whether data from a queue is a job. */
export function isJobData(data: unknown): data is JobData {
  const { command, files, shard, of } = (data ?? {}) as Partial<Record<keyof JobData, unknown>>;
  return (
    Array.isArray(command) &&
    command.every((word) => typeof word === "string") &&
    sweepingCommands.some((name) => name === command[0]) &&
    typeof files === "object" &&
    files !== null &&
    Object.values(files as Hashes).every((hash) => typeof hash === "string") &&
    Number.isInteger(shard) &&
    Number.isInteger(of)
  );
}

/**
 * Compresses a result for the queue.
 *
 * @returns null if it is too large
 */
export function packed(text: string): string | null {
  const bytes = gzipSync(text);
  return bytes.length > mostBytes ? null : bytes.toString("base64");
}

/** Reads a result from the queue. */
export function unpacked(stored: string): Part {
  return JSON.parse(gunzipSync(Buffer.from(stored, "base64")).toString()) as Part;
}
