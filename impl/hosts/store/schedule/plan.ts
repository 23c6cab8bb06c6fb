/**
 * What a process with a schedule does next, as a pure function of the job's record and the time.
 *
 * For each schedule, the record announces the first slot that is still open. A process begins at the announcement of
 * its schedule, or else at its own start. It moves past a slot only if that has begun, or if it reports the slot.
 * It reports before it writes, so that a crash can repeat a report, but cannot lose it.
 */
import { type AnnouncedJob, type Announcement, type Attempts, nobody, skewMs } from "../once/job-record.ts";
import type { Calendar } from "./calendar.ts";
import { findRetryTime, firstAttempt, hasAttemptLeft, type RetryRule, readAttempts } from "./retry.ts";

/** Which slots still run if they could not begin on time. */
export type CatchUp = "latest" | "all" | "none";

/** The most slots that `all` catches up. */
export const mostCaughtUp = 1_000;

/** With `none`, a slot that has not begun after this time is missed. */
const mostLateMs = 60_000;

/** Another scheduler, such as that of a CronJob, fires at most this far from a slot. */
const mostOffMs = 30_000;

/**
 * How late a process may come for its slot if the job has another schedule, too. After this time, the slot of a new
 * schedule counts as the past, and a schedule whose slot nobody has run counts as withdrawn.
 */
const changeMs = 3_600_000;

/** It follows the id of a withdrawn schedule. If that comes back, its slots since then are reported, and do not run. */
const withdrawnMark = "_withdrawn";

/** The most schedules in a record. A deployment needs two. */
const mostSchedules = 4;

/** What a process knows. All times are milliseconds since 1970. */
export interface Planner {
  readonly calendar: Calendar;
  readonly catchUp: CatchUp;
  readonly retry: RetryRule;
  readonly startedAt: number;
  /** The first slot for which this process was started. */
  readonly ownSlot: number;
  /** Whether it was up at the time of that slot. A call of `runDue` may come long after it. */
  readonly isPunctual: boolean;
  /** The first slot that may still be open; `null` until it has carried out a plan. */
  readonly open: number | null;
}

export interface Run {
  readonly type: "run";
  readonly slot: number;
  /** The time in the record. A repeated run of `runOnce` keeps its own. */
  readonly recordedAs: number;
  /** They include this run. */
  readonly attempts: Attempts;
}

/** A slot has failed, and its next attempt is not due yet. */
export interface Pause {
  readonly type: "pause";
  readonly slot: number;
  readonly until: number;
}

export interface Announce {
  readonly type: "announce";
  readonly next: number;
}

export type Action =
  | Run
  | Announce
  | Pause
  | { readonly type: "sleep"; readonly until: number }
  | {
      /** A run is under way, or has died. */
      readonly type: "watch";
    }
  | {
      /** The last run is for a time in the future. */
      readonly type: "refuse";
    };

export interface Plan {
  readonly action: Action;
  /** The first slot that is open before the action. */
  readonly open: number;
  /** The first and the last of the slots that the action passes over. */
  readonly missed?: readonly [number, number];
  /** The failed run whose remaining retries the action passes over. */
  readonly abandoned?: AnnouncedJob;
  /** From this time until `open`, another schedule or `runOnce` has had the job, and may have left out slots. */
  readonly unknownSince?: number;
}

export function makePlan(planner: Planner, record: AnnouncedJob | null, now: number): Plan {
  const { calendar, retry } = planner;
  const last = record?.runner === nobody ? null : record;
  const announced = readAnnouncement(calendar, record, now);
  // The clock of this process may have been set back since.
  const expected = Math.min(planner.open ?? findBeginning(planner, announced), calendar.next(now + skewMs));
  const isChanged = announced === null && record !== null && record.announced.length > 0;
  const isPast = isChanged && !planner.isPunctual && expected < now - changeMs;
  const first = isPast ? calendar.next(expected) : expected;
  const open = last === null ? first : Math.max(first, calendar.next(findSlot(calendar, last.slot)));
  if (last !== null && last.slot > now + skewMs) return { action: { type: "refuse" }, open };
  if (last?.status === "running") return { action: { type: "watch" }, open };

  const unfinished = last?.status === "failed" && hasAttemptLeft(retry, readAttempts(last)) ? last : null;
  const repeat = unfinished && findRepeat(planner, unfinished, open, now);
  const action = repeat ?? chooseAction(planner, record, open, now);
  const reached = action.type === "run" ? action.slot : action.type === "announce" ? action.next : open;
  const unknownSince = record === null ? open : findUnknown(calendar, record, announced, expected);
  const isAbandoned = unfinished !== null && repeat === null && action.type !== "sleep";
  return {
    action,
    open,
    ...(isAbandoned && { abandoned: unfinished }),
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

/**
 * The announcements for a write over this record. Another schedule is withdrawn once this one is clearly in use
 * without it: its slot is long overdue, and this process runs a slot or has been up all the while.
 */
export function listAnnouncements(
  planner: Planner,
  record: AnnouncedJob | null,
  action: Run | Announce,
  now: number,
): readonly Announcement[] {
  const { calendar, startedAt } = planner;
  const next = action.type === "run" ? calendar.next(action.slot) : action.next;
  const isInUse = action.type === "run" || startedAt <= now - changeMs;
  const withdraw = (other: Announcement): Announcement => ({ ...other, schedule: idOf(other) + withdrawnMark });
  const others = (record?.announced ?? []).filter((other) => idOf(other) !== calendar.id);
  const kept = others.map((other) => (isInUse && other.next <= now - changeMs ? withdraw(other) : other));
  return [{ next, schedule: calendar.id }, ...kept].slice(0, mostSchedules);
}

function idOf({ schedule }: Announcement): string {
  return schedule.replace(withdrawnMark, "");
}

/** `null` also if it comes from other rules of the time zone, or from a clock that was far ahead. */
function readAnnouncement(calendar: Calendar, record: AnnouncedJob | null, now: number): number | null {
  const next = record?.announced.find(({ schedule }) => schedule === calendar.id)?.next;
  return next !== undefined && next <= calendar.next(now + skewMs) && calendar.latest(next) === next ? next : null;
}

/** A process that has started later may have reached the store first, and announced a later slot. */
function findBeginning({ ownSlot, isPunctual }: Planner, announced: number | null): number {
  if (announced === null) return ownSlot;
  return isPunctual ? Math.min(announced, ownSlot) : announced;
}

/** The next attempt of a failed slot; `null` if that is no slot of this schedule, or if `catchUp` prefers a later one. */
function findRepeat(planner: Planner, last: AnnouncedJob, open: number, now: number): Run | Pause | null {
  const { calendar, retry, catchUp } = planner;
  const slot = findSlot(calendar, last.slot);
  const isOfSchedule = last.slot - slot <= mostOffMs && calendar.next(slot) === open;
  const time = findRetryTime(retry, last, now);
  const isWanted = time < open || catchUp === "all";
  if (!isOfSchedule || !isWanted) return null;
  if (time > now) return { type: "pause", slot, until: time };
  const { count, deaths } = readAttempts(last);
  return { type: "run", slot, recordedAs: last.slot, attempts: { count: count + 1, deaths } };
}

function chooseAction(planner: Planner, record: AnnouncedJob | null, open: number, now: number): Action {
  const { calendar, catchUp, ownSlot } = planner;
  if (open > now) {
    // A process with a faster clock may have announced a later slot.
    const next = Math.max(open, readAnnouncement(calendar, record, now) ?? open);
    const wanted = listAnnouncements(planner, record, { type: "announce", next }, now);
    const isKnown = JSON.stringify(wanted) === JSON.stringify(record?.announced);
    return isKnown ? { type: "sleep", until: open } : { type: "announce", next: open };
  }
  const slot = findOldest(calendar, open, now, catchUp === "all" ? mostCaughtUp : 1);
  const next = calendar.next(slot);
  if (catchUp === "none" && now >= slot + mostLateMs) return { type: "announce", next };
  // A process that was up at that time may still run the slot.
  if (catchUp === "none" && slot < ownSlot) return { type: "sleep", until: Math.min(next, slot + mostLateMs) };
  return { type: "run", slot, recordedAs: slot, attempts: firstAttempt };
}

/** The oldest open slot among the `most` latest ones. */
function findOldest(calendar: Calendar, open: number, now: number, most: number): number {
  let slot = calendar.latest(now);
  for (let count = 1; count < most && slot > open; count++) slot = calendar.latest(slot - 1);
  return slot;
}

/** The first slot that was neither passed by this schedule, nor run last. It may be one of the schedule before. */
function findUnknown(calendar: Calendar, record: AnnouncedJob, announced: number | null, expected: number): number {
  const lastSlot = findSlot(calendar, record.slot);
  const own = Math.max(expected, announced ?? expected);
  const hasRun = own === lastSlot && record.slot - lastSlot <= mostOffMs;
  const first = hasRun ? calendar.next(own) : own;
  if (announced !== null) return first;
  const ofLastWriter = record.announced[0]?.next ?? calendar.next(lastSlot);
  const ofWithdrawn = record.announced.find((each) => idOf(each) === calendar.id)?.next ?? first;
  return Math.min(first, ofLastWriter, ofWithdrawn);
}
