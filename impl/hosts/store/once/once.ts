/**
 * One call of `runOnce`, as a pure reducer. `run-once.ts` runs it, and `model/catalogue/test/once` explores it.
 *
 * A job has one record: its latest slot, who runs it, and how the run has ended. A call takes the record by a
 * conditional write, renews it while its work runs, and writes the result. As in the lease over a record, a run
 * counts as dead if its record has not changed for a lease, and its signal aborts before that.
 */

import { chooseSlot, placeSlot, type Schedule, type Slot } from "./slots.ts";

/** A run is `done` only if its work has returned before any abort. One whose process has died stays `running`. */
export type JobStatus = "running" | "done" | "failed";

export interface JobRecord extends Slot {
  readonly status: JobStatus;
  readonly runner: string;
  readonly epoch: number;
}

export interface StoredJob extends JobRecord {
  readonly version: string;
}

/** What a call is given. */
export interface Call extends Schedule {
  /** No other call has this name. */
  readonly runner: string;
  readonly takesOver: boolean;
  /** The run has at least this epoch, since the store may have lost higher ones than that of the record. */
  readonly leastEpoch: number;
}

export interface Once {
  /** A call is `ousted` if its work still runs, and the record is no longer its own. */
  readonly phase: "waiting" | "taking" | "running" | "ousted" | "ending" | "over";
  readonly seen: StoredJob | null;
  /** What it writes; `null` while it waits. */
  readonly own: JobRecord | null;
  readonly isAborted: boolean;
  /** While it is `taking`: the record that it replaces. */
  readonly previous?: JobRecord;
  /** Set if it has seen the record go back or vanish: the epoch that the record had before. */
  readonly lostEpoch?: number;
}

/** `over` is the version that was known when the request was sent; `null` if there was no record. */
export type OnceEvent =
  | { readonly type: "record"; readonly over: string | null; readonly record: StoredJob | null }
  | {
      /** It `isLate` if the tenure of this write has run out before its answer. */
      readonly type: "written";
      readonly over: string | null;
      readonly record: StoredJob;
      readonly isLate: boolean;
    }
  | {
      /** A tick has passed, a lease, or the tenure of the last `extend`. The first tick begins the call. */
      readonly type: "tick" | "lease" | "tenure";
    }
  | {
      /** The program's signal has aborted or the run has reached its limit | the store has failed for too long. */
      readonly type: "cancel" | "exhausted";
    }
  | {
      /** The work has ignored the abort at its limit, and is given up. */
      readonly type: "stuck";
    }
  | { readonly type: "ended"; readonly hasFailed: boolean };

export type OnceEffect =
  | { readonly type: "read"; readonly over: string | null }
  | {
      /** If it is refused, read the record. */
      readonly type: "write";
      readonly over: string | null;
      readonly record: JobRecord;
    }
  | {
      /** Start the timer `lease` again | let the tenure be that of the write that was just answered | abort the signal. */
      readonly type: "watch" | "extend" | "abort";
    }
  | {
      /** If the `previous` run is still `running`, it counts as dead, and the call warns of that. */
      readonly type: "start";
      readonly epoch: number;
      readonly previous: JobRecord | null;
    }
  | { readonly type: "return"; readonly outcome: Outcome };

/**
 * Why a call does not run its work: the status of its slot, or that a later slot has begun. Otherwise it has `ran` and
 * knows that its result is in the store, or is left `unrecorded`, or it `gave up` before the work.
 */
export type Outcome = JobStatus | "too-old" | "ran" | "unrecorded" | "gave up";

export type OnceStep = readonly [Once, ...OnceEffect[]];

export const newOnce: Once = { phase: "waiting", seen: null, own: null, isAborted: false };

export function stepOnce(call: Call, state: Once, event: OnceEvent): OnceStep {
  const { phase } = state;
  // Answers can overtake each other. One to an earlier question may be older than what is known.
  if (phase === "over" || ("over" in event && event.over !== versionOf(state.seen))) return [state];
  const hasNoWork = phase === "waiting" || phase === "taking";
  switch (event.type) {
    case "tick":
      if (phase === "waiting") return [state, { type: "read", over: versionOf(state.seen) }];
      return phase === "ousted" ? [state] : write(state);
    case "record":
      return see(call, state, event.record);
    case "written":
      return event.isLate ? see(call, state, event.record) : confirm(call, state, event.record);
    case "lease":
      return phase === "waiting" ? take(call, state.seen, state.lostEpoch) : [state];
    case "tenure":
      return abort(state);
    case "cancel":
      return hasNoWork ? finish("gave up") : abort(state);
    case "exhausted":
      return hasNoWork ? finish("gave up") : phase === "ending" ? finish("unrecorded") : [state];
    case "stuck":
      return state.isAborted ? end(state, true) : [state];
    case "ended":
      // Work that was given up may still end.
      return phase === "ending" ? [state] : end(state, event.hasFailed);
  }
}

/** Learns what the record is. If it is its own write, the answer to that was lost or late, so it writes again. */
function see(call: Call, state: Once, record: StoredJob | null): OnceStep {
  const { phase } = state;
  const isUnchanged = versionOf(record) === versionOf(state.seen);
  if (phase === "ousted" || (isUnchanged && (record !== null || phase === "taking" || state.lostEpoch !== undefined)))
    return [state];
  if (record?.runner === call.runner && record.status === "running" && phase !== "waiting") {
    return write({ ...state, seen: record });
  }
  if (phase === "running") {
    const [aborted, ...effects] = abort(state);
    return [{ ...aborted, phase: "ousted" }, ...effects];
  }
  if (phase === "ending") return finish(record?.runner === call.runner ? "ran" : "unrecorded");
  const before = Math.max(state.seen?.epoch ?? 0, state.lostEpoch ?? 0);
  const step = consider(call, record);
  if ((record?.epoch ?? 0) >= before || step[0].phase === "over") return step;
  // The run that it has seen may go on, although the store has lost its record.
  return [{ ...newOnce, seen: record, lostEpoch: before }, { type: "watch" }];
}

/** Skips a slot that is settled, waits for a run that may be alive, and otherwise takes the record. */
function consider(call: Call, record: StoredJob | null): OnceStep {
  if (record === null) return take(call, null);
  const place = placeSlot(call, record);
  if (place === "earlier") return finish("too-old");
  if (place === "same" && (record.status === "done" || !call.takesOver)) return finish(record.status);
  if (record.status !== "running") return take(call, record);
  return [{ ...newOnce, seen: record }, { type: "watch" }];
}

/** Writes itself into the record, in a higher epoch than all that it knows. */
function take(call: Call, seen: StoredJob | null, lostEpoch?: number): OnceStep {
  const last = Math.max(seen?.epoch ?? 0, lostEpoch ?? 0);
  const epoch = Math.max(last + 1, call.leastEpoch);
  const own = { ...chooseSlot(call, seen), status: "running", runner: call.runner, epoch } as const;
  const known = { ...(seen !== null && { previous: seen }), ...(lostEpoch !== undefined && { lostEpoch }) };
  return write({ ...newOnce, phase: "taking", seen, own, ...known });
}

/** A write was answered in time. The first one starts the work. */
function confirm(call: Call, state: Once, record: StoredJob): OnceStep {
  if (state.phase !== "taking" && state.phase !== "running") return see(call, state, record);
  const { previous = null, ...rest } = state;
  const start = state.phase === "taking" ? [{ type: "start", epoch: record.epoch, previous } as const] : [];
  return [{ ...rest, phase: "running", seen: record }, { type: "extend" }, ...start];
}

/** Aborts the signal. The record is still renewed, so that no other run begins while this one stops. */
function abort(state: Once): OnceStep {
  return state.phase !== "running" || state.isAborted ? [state] : [{ ...state, isAborted: true }, { type: "abort" }];
}

/** Writes the result. Work that returns after an abort may have stopped early, so it counts as failed. */
function end(state: Once, hasFailed: boolean): OnceStep {
  if (state.phase === "ousted") return finish("unrecorded");
  const status = hasFailed || state.isAborted ? "failed" : "done";
  return write({ ...state, phase: "ending", own: { ...state.own!, status }, isAborted: false });
}

function write(state: Once): OnceStep {
  return [state, { type: "write", over: versionOf(state.seen), record: state.own! }];
}

function finish(outcome: Outcome): OnceStep {
  return [
    { ...newOnce, phase: "over" },
    { type: "return", outcome },
  ];
}

function versionOf(record: StoredJob | null): string | null {
  return record?.version ?? null;
}
