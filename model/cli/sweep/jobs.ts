/** The content of the queue: the names of commands, and results. It contains no code. */
import { gunzipSync, gzipSync } from "node:zlib";
import { mostBytes } from "../../output/input/limits.ts";
import type { Shard, SweepName } from "./part.ts";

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
const mostPackedBytes = 64 * 2 ** 20;

/**
 * Compresses a result for the queue.
 *
 * @returns null if it is too large
 */
export function packed(text: string): string | null {
  if (Buffer.byteLength(text) > mostBytes.json) return null;
  const bytes = gzipSync(text);
  return bytes.length > mostPackedBytes ? null : bytes.toString("base64");
}

/**
 * The bytes of a result from the queue.
 *
 * @throws Error if it is damaged, or too large
 */
export function unpacked(stored: string): Buffer {
  return gunzipSync(Buffer.from(stored, "base64"), { maxOutputLength: mostBytes.json });
}
