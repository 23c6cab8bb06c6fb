/**
 * The record of a job in a store. Every store keeps a holder as text, so that has the status, the slot and the runner:
 * `done 2026-01-01T03:00:00.000Z web-1_…`. These parts may follow, in this order:
 *
 * - ` attempt 2 at TIME` or ` attempt 2 (1 died) at TIME`, if a schedule has counted the attempts of the slot
 * - ` next TIME of ID` for each schedule of the job, the last writer's first
 * - ` for TIME`, if the run counts for another time
 * - ` with MS ms more at TIME`, if the run has a longer lease than an election
 *
 * Until its first run, a job with a schedule has a failed run of `nobody`.
 */

import { checksum } from "../../checksum.ts";
import type { StoredRecord } from "../store.ts";
import type { JobRecord, JobStatus, StoredJob } from "./once.ts";

const suffix = ".once";

/** The name of a job's record. */
export function locateJob(name: string): string {
  return name + suffix;
}

/** The part of a lease that lets a run outlast an outage, and when it was written by the runner's clock. */
export interface Reserve {
  readonly ms: number;
  readonly atMs: number;
}

const reservePattern = / with (\d+) ms more at (\S+Z)$/;

/** The first slot that has neither begun nor been reported as missed, and the id of its schedule. */
export interface Announcement {
  readonly next: number;
  readonly schedule: string;
}

/** The id of a schedule. Spaces and capitals do not change it. */
export function identifySchedule(cron: string, timeZone: string): string {
  return checksum(`${cron.trim().replace(/\s+/g, " ")} ${timeZone}`.toLowerCase()).slice(0, 12);
}

/** How many attempts of a slot have begun, and how many of them have recorded no end. */
export interface Attempts {
  readonly count: number;
  readonly deaths: number;
}

/** What a record has beside its run. */
export interface ScheduleNotes {
  readonly announced: readonly Announcement[];
  /** `atMs` is the time of the last write of the last attempt, by its runner's clock. */
  readonly attempts: (Attempts & { readonly atMs: number }) | null;
}

export interface AnnouncedJob extends StoredJob, ScheduleNotes {}

/** The runner of a job that has never run. The name of a real runner has a random part. */
export const nobody = "nobody";

export const noReserve: Reserve = { ms: 0, atMs: 0 };

/** Clocks differ by less. */
export const skewMs = 300_000;

export function formatHolder(
  { status, slot, due, runner }: JobRecord,
  { ms, atMs }: Reserve,
  { announced, attempts }: ScheduleNotes,
): string {
  const deaths = attempts?.deaths ? ` (${attempts.deaths} died)` : "";
  const attempt = attempts === null ? "" : ` attempt ${attempts.count}${deaths} at ${formatTime(attempts.atMs)}`;
  const next = announced.map((each) => ` next ${formatTime(each.next)} of ${each.schedule}`).join("");
  const reserve = status === "running" && ms > 0 ? ` with ${ms} ms more at ${formatTime(atMs)}` : "";
  return `${status} ${formatTime(slot)} ${runner}${attempt}${next}${due === slot ? "" : ` for ${formatTime(due)}`}${reserve}`;
}

/**
 * The lease of a record, without a reserve that has run out long ago. Otherwise one crash would stop a job for good if
 * its calls have less time than the reserve.
 *
 * @remarks
 * This compares two clocks. If they are wrong, the rest of the lease still protects a run that reaches the store.
 */
export function measureLease({ holder, leaseMs }: StoredRecord, nowMs: number): number {
  const [, reserveMs, time = ""] = reservePattern.exec(holder ?? "") ?? [];
  return nowMs > Date.parse(time) + leaseMs + skewMs ? leaseMs - Number(reserveMs) : leaseMs;
}

const runPattern = /^(running|done|failed) (\S+) (.+?)((?: next \S+Z of \w+)*)(?: for (\S+Z))?$/s;

const attemptPattern = / attempt (\d{1,15})(?: \((\d{1,15}) died\))? at (\S+Z)$/;

/** The job in a record; `undefined` for another record. */
export function parseJob({ epoch, holder, version }: StoredRecord): AnnouncedJob | undefined {
  const [, status, time = "", runnerAndAttempts = "", nexts = "", dueTime = time] =
    runPattern.exec(holder?.replace(reservePattern, "") ?? "") ?? [];
  const [slot, due] = [Date.parse(time), Date.parse(dueTime)];
  const announced = [...nexts.matchAll(/ next (\S+) of (\w+)/g)].map(([, next, schedule]) => ({
    next: Date.parse(next!),
    schedule: schedule!,
  }));
  const runner = runnerAndAttempts.replace(attemptPattern, "");
  const attempts = parseAttempts(runnerAndAttempts);
  if ([slot, due, attempts?.atMs, ...announced.map(({ next }) => next)].some(Number.isNaN)) return undefined;
  return { slot, due, status: status as JobStatus, runner, epoch, version, announced, attempts };
}

function parseAttempts(text: string): ScheduleNotes["attempts"] {
  const [, count, deaths = "0", time = ""] = attemptPattern.exec(text) ?? [];
  return count === undefined ? null : { count: Number(count), deaths: Number(deaths), atMs: Date.parse(time) };
}

export function formatTime(ms: number): string {
  return new Date(ms).toISOString();
}
