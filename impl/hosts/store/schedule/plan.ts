/**
 * What a process with a schedule does next, as a pure function of the job's record and the time.
 *
 * The record announces the first slot that is still open. A process begins there, or at its own start if the record
 * announces nothing for its schedule. It moves past a slot only if that has begun, or if it reports the slot as missed.
 * It reports before it writes, so that a crash can repeat a report, but cannot lose it.
 */
import { type AnnouncedJob, type Announcement, nobody, skewMs } from "../once/job-record.ts";
import type { Calendar } from "./calendar.ts";

/** Which slots still run if they could not begin on time. */
export type CatchUp = "latest" | "all" | "none";

/** The most slots that `all` catches up. */
export const mostCaughtUp = 1_000;

/** With `none`, a slot that has not begun after this time is missed. */
const mostLateMs = 60_000;

/** Another scheduler, such as that of a CronJob, fires at most this far from a slot. */
const mostOffMs = 30_000;

/** A call of `runDue` that changes the schedule runs a slot only if that is younger. Its pod may start late. */
const mostLateChangeMs = 3_600_000;

/** What a process knows. All times are milliseconds since 1970. */
export interface Planner {
  readonly calendar: Calendar;
  readonly catchUp: CatchUp;
  readonly takeOver: boolean;
  /** The first slot for which this process was started. */
  readonly ownSlot: number;
  /** Whether it was up at the time of that slot. A call of `runDue` may come long after it. */
  readonly isPunctual: boolean;
  /** The first slot that may still be open; `null` until it has carried out a plan. */
  readonly open: number | null;
  /** The slot that it has run last. */
  readonly tried: number | null;
}

export interface Run {
  readonly type: "run";
  readonly slot: number;
  /** The time in the record. A repeated run of `runOnce` keeps its own. */
  readonly recordedAs: number;
}

export type Action =
  | Run
  | { readonly type: "announce"; readonly next: number }
  | { readonly type: "sleep"; readonly until: number }
  /** A run is under way, or has died. */
  | { readonly type: "watch" }
  /** The run of this process has failed, and the others get the time of a lease to repeat it. */
  | { readonly type: "yield" }
  /** The last run is for a time in the future. */
  | { readonly type: "refuse" };

export interface Plan {
  readonly action: Action;
  /** The first slot that is open before the action. */
  readonly open: number;
  /** The first and the last of the slots that the action passes over. */
  readonly missed?: readonly [number, number];
  /** From this time until `open`, the job had another schedule or none, and the record does not show all runs. */
  readonly unknownSince?: number;
}

/** @param isExpired - whether the record has stayed the same for its whole lease */
export function makePlan(planner: Planner, record: AnnouncedJob | null, now: number, isExpired: boolean): Plan {
  const { calendar } = planner;
  const last = record?.runner === nobody ? null : record;
  const announced = readAnnouncement(calendar, record, now);
  // The clock of this process may have been set back since.
  const expected = Math.min(planner.open ?? findBeginning(planner, announced), calendar.next(now + skewMs));
  const isChanged = announced === null && record?.announced !== undefined;
  const isPast = isChanged && !planner.isPunctual && expected < now - mostLateChangeMs;
  const first = isPast ? calendar.next(expected) : expected;
  const open = last === null ? first : Math.max(first, calendar.next(findSlot(calendar, last.slot)));
  if (last !== null && last.slot > now + skewMs) return { action: { type: "refuse" }, open };
  if (last?.status === "running") return { action: { type: "watch" }, open };

  const repeat = findRepeat(planner, last, open, now);
  const isTried = repeat?.slot === planner.tried;
  if (isTried && open <= now && !isExpired) return { action: { type: "yield" }, open };
  const action = repeat !== null && !isTried ? repeat : chooseAction(planner, announced, open, now);
  const reached = action.type === "run" ? action.slot : action.type === "announce" ? action.next : open;
  const unknownSince = announced === null && record !== null ? findUnknown(calendar, record, expected) : open;
  return {
    action,
    open,
    ...(reached > open && { missed: [open, calendar.latest(reached - 1)] as const }),
    ...(unknownSince < Math.min(open, now) && { unknownSince }),
  };
}

/** The slot that another scheduler means if it fires at this time: the latest one, or one that is about to come. */
export function findSlot(calendar: Calendar, time: number): number {
  const latest = calendar.latest(time);
  const next = calendar.next(time);
  return next - time <= Math.min(mostOffMs, (next - latest) / 4) ? next : latest;
}

/** The announcement that a write over this record gets. */
export function makeAnnouncement({ id }: Calendar, record: AnnouncedJob | null, next: number): Announcement {
  const replaced = record?.announced?.schedule === id ? record.announced.replaced : record?.announced;
  return { next, schedule: id, ...(replaced && { replaced }) };
}

/** `null` if it comes from another schedule, from other rules of the time zone, or from a clock that was far ahead. */
function readAnnouncement(calendar: Calendar, record: AnnouncedJob | null, now: number): number | null {
  if (record?.announced?.schedule !== calendar.id) return null;
  const { next } = record.announced;
  return next <= calendar.next(now + skewMs) && calendar.latest(next) === next ? next : null;
}

/** A process that has started later may have reached the store first, and announced a later slot. */
function findBeginning({ ownSlot, isPunctual }: Planner, announced: number | null): number {
  if (announced === null) return ownSlot;
  return isPunctual ? Math.min(announced, ownSlot) : announced;
}

/** With `takeOver`, each process tries a failed slot of its schedule once, unless `catchUp` prefers a later slot. */
function findRepeat(planner: Planner, last: AnnouncedJob | null, open: number, now: number): Run | null {
  const { calendar, takeOver, catchUp } = planner;
  if (!takeOver || last?.status !== "failed") return null;
  const slot = findSlot(calendar, last.slot);
  const isOfSchedule = last.slot - slot <= mostOffMs && calendar.next(slot) === open;
  const isWanted = open > now || catchUp === "all";
  return isOfSchedule && isWanted ? { type: "run", slot, recordedAs: last.slot } : null;
}

function chooseAction(planner: Planner, announced: number | null, open: number, now: number): Action {
  const { calendar, catchUp, ownSlot } = planner;
  if (open > now) {
    return announced === null || announced < open ? { type: "announce", next: open } : { type: "sleep", until: open };
  }
  const slot = findOldest(calendar, open, now, catchUp === "all" ? mostCaughtUp : 1);
  const next = calendar.next(slot);
  if (catchUp === "none" && now >= slot + mostLateMs) return { type: "announce", next };
  // A process that was up at that time may still run the slot.
  if (catchUp === "none" && slot < ownSlot) return { type: "sleep", until: Math.min(next, slot + mostLateMs) };
  return { type: "run", slot, recordedAs: slot };
}

/** The oldest open slot among the `most` latest ones. */
function findOldest(calendar: Calendar, open: number, now: number, most: number): number {
  let slot = calendar.latest(now);
  for (let count = 1; count < most && slot > open; count++) slot = calendar.latest(slot - 1);
  return slot;
}

/** The first time about which a record of `runOnce`, or of another schedule, says nothing. */
function findUnknown(calendar: Calendar, { slot, announced }: AnnouncedJob, expected: number): number {
  const lastSlot = announced === undefined ? findSlot(calendar, slot) : slot;
  const own = announced?.replaced?.schedule === calendar.id ? announced.replaced.next : expected;
  const times = [expected, own, announced?.next ?? calendar.next(lastSlot)];
  return Math.min(...times.map((time) => (time === lastSlot ? calendar.next(time) : time)));
}
