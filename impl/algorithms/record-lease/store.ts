/** The steps of the store: it returns the record, and writes it on the condition that it has not changed. */

import type {
  LeaseRecord,
  RecordLease,
  RecordLeaseMessage,
  RecordStamp,
  RecordStore,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

/** Answers with the record. */
export function show(store: RecordStore, from: ProcessId): Step<RecordLease> {
  return [store, send(from, { type: "record", record: recordOf(store) })];
}

/** Writes the record if it is still the one that the writer has read. */
export function write(
  { parameters }: Cluster<RecordLease>,
  store: RecordStore,
  from: ProcessId,
  { over, epoch, holder }: RecordLeaseMessage & { readonly type: "write" },
): Step<RecordLease> {
  if (!isSame(over, store)) return show(store, from);
  // Versions are counted within an epoch.
  const version = epoch === store.epoch ? (Number(store.version) + 1) % parameters.versions : 0;
  const record: LeaseRecord = { epoch, version, holder };
  return [{ role: "store", ...record }, send(from, { type: "written", over, record })];
}

/** Whether both are the same state of the record. */
export function isSame(a: RecordStamp, b: RecordStamp): boolean {
  return a.version === b.version && a.epoch === b.epoch;
}

/** The record, without the other fields of a state. */
export function recordOf({ epoch, version, holder }: LeaseRecord): LeaseRecord {
  return { epoch, version, holder };
}
