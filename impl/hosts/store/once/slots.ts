/**
 * Which calls of a job are for the same slot.
 *
 * Times that differ by at most the tolerance are one slot. That alone would let timers that are out of phase run a
 * job more often than its interval says. So if the interval is known, each run also counts for a time that is
 * one interval after that of the run before. The next slot begins a quarter of an interval before the next such time.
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
  return call.slot < findNextDue(call, last) - mostEarly * call.every ? "same" : "new";
}

/** The times that a call writes. A slot keeps its first ones, so that it cannot drift. */
export function chooseSlot(call: Schedule, last: Slot | null): Slot {
  const { slot, every } = call;
  if (last === null || isEarlier(call, last)) return { slot, due: slot };
  if (placeSlot(call, last) === "same") return { slot: last.slot, due: last.due };
  const due = findNextDue(call, last);
  // After a slot without a run, the count begins again.
  return { slot, due: slot < due + (1 - mostEarly) * every ? Math.ceil(due) : slot };
}

/** The record may come from a longer interval, which must not hold up the present one. */
function findNextDue({ every }: Schedule, { slot, due }: Slot): number {
  return Math.min(due, slot + mostEarly * every) + every;
}

/** A run that was late still has the slot that it counts for. */
function isEarlier({ slot, tolerance, every }: Schedule, last: Slot): boolean {
  return slot < (every === 0 ? last.slot : Math.min(last.slot, last.due)) - tolerance;
}
