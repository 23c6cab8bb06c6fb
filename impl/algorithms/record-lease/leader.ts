/** The steps of a leader, and the steps by which it stops leading. */

import type {
  LeaseRecord,
  RecordHolding,
  RecordLease,
  RecordLeaseMessage,
  RecordLeaving,
  RecordRenewing,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
import { cancelTimer, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { consider, runOut, toWrite } from "./candidate.ts";
import { isSame } from "./store.ts";

type Cell = Cluster<RecordLease>;
type Leader = RecordHolding | RecordRenewing;
type Shown = RecordLeaseMessage & { readonly type: "record" };
type Written = RecordLeaseMessage & { readonly type: "written" };

/** Writes the record again. The current tenure continues until the answer arrives. */
export function renew(cell: Cell, { seen, until }: Leader): Step<RecordLease> {
  const other = until === undefined ? "extension" : "tenure";
  const next: RecordRenewing = { role: "renewing", seen, ...(until === undefined ? {} : { until }) };
  return [next, setTimer(other), setTimer("beat"), toWrite(cell, seen, seen.epoch, cell.self)];
}

/** Repeats a write that was not answered. The new tenure still counts from when it was first sent. */
export function renewAgain(cell: Cell, state: RecordRenewing): Step<RecordLease> {
  return [state, setTimer("beat"), toWrite(cell, state.seen, state.seen.epoch, cell.self)];
}

/** The write was answered, so its tenure replaces the previous one. */
export function keep(state: RecordRenewing, { over, record }: Written): Step<RecordLease> {
  if (!isSame(over, state.seen)) return [state];
  return state.until === undefined
    ? [{ role: "holding", seen: record, until: "extension" }, cancelTimer("tenure")]
    : [{ role: "holding", seen: record }, cancelTimer("extension")];
}

/**
 * The write was refused. If this process still holds the lease, an earlier write succeeded and its
 * answer was lost, so it writes over that one. Otherwise it stops leading.
 */
export function yieldLead(cell: Cell, state: RecordRenewing, answer: Shown): Step<RecordLease> {
  const { seen } = state;
  const { record } = answer;
  if (isSame(record, seen)) return [state];
  if (record.epoch === seen.epoch && record.holder === cell.self) return renew(cell, { ...state, seen: record });
  const [next, ...effects] = consider(cell, { role: "reading", epoch: seen.epoch }, answer);
  return [next, cancelTimer("extension"), ...effects];
}

/**
 * Stops leading, since the tenure is over. If the record has not changed since this process wrote
 * it, no other process leads, and this one may take the record again.
 */
export function stop(cell: Cell, { seen }: Leader): Step<RecordLease> {
  const [next, ...effects] = runOut(cell, { epoch: seen.epoch, seen });
  return [next, cancelTimer("tenure"), cancelTimer("extension"), ...effects];
}

/** Stops leading, and then gives the lease back. */
export function resign(cell: Cell, { seen }: Leader): Step<RecordLease> {
  const [next, ...effects] = release(cell, { role: "leaving", seen });
  return [next, cancelTimer("extension"), setTimer("tenure"), ...effects];
}

/** Gives the lease back, and repeats this until it is answered. */
export function release(cell: Cell, state: RecordLeaving): Step<RecordLease> {
  return [state, setTimer("beat"), toWrite(cell, state.seen, state.seen.epoch, null)];
}

/** If an earlier renewal has changed the record, gives the lease back again. Otherwise leaves it to others. */
export function leave(cell: Cell, state: RecordLeaving, record: LeaseRecord): Step<RecordLease> {
  const { seen } = state;
  if (isSame(record, seen)) return [state];
  if (record.epoch === seen.epoch && record.holder === cell.self) return release(cell, { ...state, seen: record });
  return rest(state);
}

/** The lease is given back: leaves the record to others for a while. */
export function rest({ seen }: RecordLeaving): Step<RecordLease> {
  return [{ role: "resting", epoch: seen.epoch }, cancelTimer("tenure"), cancelTimer("beat"), setTimer("rest")];
}
