/**
 * What an observer or an elector concludes from its reads, as pure functions. A record has no time that a reader could trust, so
 * only a write between two reads shows that the holder is alive.
 */
import { withoutMark } from "./identity.ts";
import type { StoredRecord } from "./store.ts";

export interface Sighting {
  readonly record: StoredRecord | null;
  /** When the store answered last, by the observer's clock. */
  readonly readAtMs: number;
  /** When the observer noticed the holder's last write, or began to wait for one. */
  readonly sinceMs: number;
  readonly hasSeenWrite: boolean;
}

/** Takes in an answer of the store. `before` is `null` for the first answer. */
export function noteRead(
  before: Sighting | null,
  record: StoredRecord | null,
  nowMs: number,
  tickMs: number,
): Sighting {
  const read = { record, readAtMs: nowMs };
  const unproven = { ...read, sinceMs: nowMs, hasSeenWrite: false };
  if (before === null || record === null) return unproven;
  if (record.version === before.record?.version) return { ...before, ...read };
  // After an outage or a pause, the write may be as old as the last answer.
  if (isOutdated(before, record, nowMs, tickMs)) return unproven;
  if (!isRequestToResign(record)) return { ...unproven, hasSeenWrite: true };
  return record.epoch === before.record?.epoch ? { ...before, ...read } : unproven;
}

/** The holder is `unproven` until it writes or its lease runs out. Without a holder, the result is `gone`. */
export function judgeHolder(sighting: Sighting | null, nowMs: number): "alive" | "unproven" | "gone" {
  if (!sighting?.record?.holder || nowMs - sighting.sinceMs >= sighting.record.leaseMs) return "gone";
  return sighting.hasSeenWrite ? "alive" : "unproven";
}

/** Whether the last answer is too old to say anything about the present. */
export function isOutdated({ readAtMs }: Sighting, { leaseMs }: StoredRecord, nowMs: number, tickMs: number): boolean {
  return nowMs - readAtMs > leaseMs + 2 * tickMs;
}

/** Whether `askToResign` has written this version, and not the holder. */
export function isRequestToResign({ holder }: StoredRecord): boolean {
  return holder !== null && holder !== withoutMark(holder);
}
