/**
 * Which calls of a job are for the same slot.
 *
 * Times that differ by at most the tolerance are one slot. That alone would let timers that are out of phase run a
 * job more often than its interval says. So if the interval is known, each run also counts for a time that is
 * a whole number of intervals after that of the run before. A slot begins a quarter of an interval before such a time.
 *
 * The first run may have been made by hand, so a schedule can lie anywhere in its slots, also at their edges. Two more
 * rules keep it away from those: one in `placeSlot` for the beginning, and one in `chooseSlot` for the end.
 */

/** The times of a slot, in milliseconds since 1970. */
export interface Slot {
  /** The time of the call that has run it. */
  readonly slot: number;
  /** The time for which that run counts. */
  readonly due: number;
}

/** What a call knows about time. */
export interface Schedule {
  readonly slot: number;
  /** Times that differ by no more than this are the same slot. */
  readonly tolerance: number;
  /** The interval of the job; 0 if the tolerance alone decides. */
  readonly every: number;
  /** A record for a slot after this time is a mistake, and holds up no call. Infinite unless the call is a repair. */
  readonly repairsAfter: number;
}

/** The share of an interval by which a slot may come early. */
export const mostEarly = 0.25;

/** Whether the slot of a call is before that of the record, the same, or one that has not run. */
export function placeSlot(call: Schedule, last: Slot): "earlier" | "same" | "new" {
  if (isEarlier(call, last)) return last.slot > call.repairsAfter ? "new" : "earlier";
  if (call.slot <= last.slot + call.tolerance) return "same";
  // A gap that is only a little short, as with summer time, may reach further.
  const early = call.slot - last.slot >= 0.9 * call.every ? 2 * mostEarly : mostEarly;
  return call.slot < findNextDue(call, last) - early * call.every ? "same" : "new";
}

/** The times that a call writes. A slot keeps its first ones, so that it cannot drift. */
export function chooseSlot(call: Schedule, last: Slot | null): Slot {
  const { slot, every } = call;
  if (last === null || isEarlier(call, last)) return { slot, due: slot };
  if (placeSlot(call, last) === "same") return { slot: last.slot, due: last.due };
  if (every === 0) return { slot, due: slot };
  const next = findNextDue(call, last);
  const due = Math.ceil(next + every * Math.max(0, Math.floor((slot - next) / every + mostEarly)));
  // Two runs in a row that are equally late show where the schedule really is. A later time allows no further run.
  const isMoved = slot - due > mostEarly * every && Math.abs(slot - last.slot - every) <= every / 100;
  return { slot, due: isMoved ? slot : due };
}

/** The record may come from a longer interval, which must not hold up the present one. */
function findNextDue({ every }: Schedule, { slot, due }: Slot): number {
  return Math.min(due, slot + 2 * mostEarly * every) + every;
}

/** A run that was late still has the slot that it counts for. */
function isEarlier({ slot, tolerance, every }: Schedule, last: Slot): boolean {
  return slot < (every === 0 ? last.slot : Math.min(last.slot, last.due)) - tolerance;
}
