/** The steps of a candidate. */

import type {
  LeaseRecord,
  RecordLease,
  RecordLeaseMessage,
  RecordReading,
  RecordResting,
  RecordTaking,
  RecordWatching,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { isSame } from "./store.ts";

type Cell = Cluster<RecordLease>;
type Message<Type> = RecordLeaseMessage & { readonly type: Type };

/** Reads the record, and again after a beat. */
export function read(cell: Cell, state: RecordReading | RecordWatching): Step<RecordLease> {
  return [state, ...reads(cell)];
}

/** A process that has resigned becomes a candidate again. */
export function returnFrom(cell: Cell, { epoch }: RecordResting): Step<RecordLease> {
  return read(cell, { role: "reading", epoch });
}

/** The record has not changed for the duration of a lease. The next answer decides whether this is still true. */
export function runOut(cell: Cell, { epoch, seen }: Pick<RecordWatching, "epoch" | "seen">): Step<RecordLease> {
  return [{ role: "watching", epoch, seen, isOver: true }, setTimer("memory"), ...reads(cell)];
}

/**
 * Forgets the record if there was no answer for a long time. In the meantime, the store may have
 * used its version again for another record.
 */
export function forget({ epoch }: RecordWatching): Step<RecordLease> {
  return [{ role: "reading", epoch }];
}

/**
 * Takes the record if no process holds the lease, or if the record has not changed for the duration
 * of a lease. This also applies if the record names this process as the holder. Otherwise a process
 * whose answers are always late would keep the lease forever.
 *
 * A record that has gone back to an earlier epoch, or was deleted, says nothing about the holder that
 * this process has seen. So it is watched for a lease, even if it is free.
 */
export function consider(
  cell: Cell,
  state: RecordReading | RecordWatching,
  { record, leastEpoch = 0 }: Message<"record">,
): Step<RecordLease> {
  const epoch = state.epoch === null ? record.epoch : Math.max(state.epoch, record.epoch);
  const isUnchanged = state.role === "watching" && isSame(state.seen, record);
  const isInDoubt = state.role === "watching" && (isUnchanged || record.epoch < state.seen.epoch);
  if ((record.holder === null && !isInDoubt) || (isUnchanged && state.isOver === true)) {
    return take(cell, { role: "taking", epoch: Math.max(epoch + 1, leastEpoch), seen: record });
  }
  if (isUnchanged) return [state];
  // The record has changed, so the lease runs from now on, by this process's clock.
  const next: RecordWatching = { role: "watching", epoch, seen: record };
  return [next, cancelTimer("tenure"), cancelTimer("memory"), setTimer("lease")];
}

/** Writes this process into the record. The tenure counts from now on. */
function take(cell: Cell, state: RecordTaking): Step<RecordLease> {
  return [state, cancelTimer("lease"), cancelTimer("memory"), setTimer("tenure"), ...takes(cell, state)];
}

/** Repeats a write that was not answered. The tenure still counts from when it was first sent. */
export function takeAgain(cell: Cell, state: RecordTaking): Step<RecordLease> {
  return [state, ...takes(cell, state)];
}

/** Leads once the write is answered. */
export function lead(cell: Cell, state: RecordTaking, { over, record }: Message<"written">): Step<RecordLease> {
  if (!isSame(over, state.seen) || record.epoch !== state.epoch || record.holder !== cell.self) return [state];
  return [{ role: "holding", seen: record }];
}

/**
 * The write was refused. If the record contains this very write, its answer was lost: the process
 * renews the lease, and leads when the renewal is answered. Otherwise another process was faster.
 */
export function yieldTo(cell: Cell, state: RecordTaking, answer: Message<"record">): Step<RecordLease> {
  const { record } = answer;
  if (isSame(record, state.seen)) return [state];
  if (record.epoch === state.epoch && record.holder === cell.self) return take(cell, { ...state, seen: record });
  return consider(cell, { ...state, role: "watching" }, answer);
}

function reads({ processes }: Cell): readonly Effect<RecordLease>[] {
  return [setTimer("beat"), send(processes[0]!, { type: "read" })];
}

function takes(cell: Cell, { epoch, seen }: RecordTaking): readonly Effect<RecordLease>[] {
  return [setTimer("beat"), toWrite(cell, seen, epoch, cell.self)];
}

/** The message that writes the record, on the condition that it has not changed. */
export function toWrite(
  { processes }: Cell,
  { epoch, version }: LeaseRecord,
  next: number,
  holder: ProcessId | null,
): Effect<RecordLease> {
  return send(processes[0]!, { type: "write", over: { epoch, version }, epoch: next, holder });
}
