/** The slots of a cron expression. croner computes them, and only this file imports it. */
import { Cron } from "croner";
import { identifySchedule } from "../once/job-record.ts";

/** All times are milliseconds since 1970. */
export interface Calendar {
  /** The same for the same expression and zone. */
  readonly id: string;
  /** The first slot after a time. */
  next(time: number): number;
  /** The last slot before a time, or at it. */
  latest(time: number): number;
}

/** @throws the error of `fail` if the expression or the zone is wrong, or if there is no slot */
export function createCalendar(cron: string, timeZone: string, fail: (what: string) => Error): Calendar {
  if (!isZone(timeZone)) {
    throw fail(`timeZone is ${JSON.stringify(timeZone)}\nGive a name of the IANA database, such as "Europe/Berlin".`);
  }
  const refuse = (why: string): Error =>
    fail(
      `cron is ${JSON.stringify(cron)}: ${why}\nGive minute, hour, day, month and weekday, such as "0 3 * * *" for 03:00 each day. Seconds may stand before them.`,
    );
  const fields = cron.trim().split(/\s+/);
  const expression = fields.join(" ");
  // croner would also take a date or a year. Such a schedule ends, and then has no next slot.
  const hasFields = fields.length === 5 || fields.length === 6 || /^@\w+$/.test(expression);
  if (!hasFields || expression.includes(":")) throw refuse("it does not consist of 5 or 6 fields");
  const options = {
    // An offset is ten times as fast as a zone.
    ...(timeZone === "UTC" ? { utcOffset: 0 } : { timezone: timeZone }),
    // `30 2,14 * * *` also runs twice on a day when summer time begins or ends.
    fixedTimeRule: "no-wildcard",
    // Kubernetes accepts `0/5`.
    sloppyRanges: true,
  } as const;
  const validation = Cron.validate(expression, options);
  if (!validation.valid) throw refuse(validation.message.replace(/^CronPattern: /, ""));
  const pattern = new Cron(expression, options);
  if (pattern.nextRun() === null) throw refuse("it never fires");
  return {
    id: identifySchedule(cron, timeZone),
    next: remember((time) => pattern.nextRun(new Date(time))!.getTime()),
    latest: remember((time) => pattern.previousRuns(1, new Date(time + 1))[0]!.getTime()),
  };
}

function isZone(timeZone: string): boolean {
  try {
    return timeZone === "UTC" || Boolean(new Intl.DateTimeFormat("en", { timeZone }));
  } catch {
    return false;
  }
}

const mostRemembered = 5_000;

/** An answer takes about 0.2 ms, and a job that catches up asks for up to 1,000 slots again before each run. */
function remember(find: (time: number) => number): (time: number) => number {
  const known = new Map<number, number>();
  return (time) => {
    if (known.size >= mostRemembered) known.clear();
    if (!known.has(time)) known.set(time, find(time));
    return known.get(time)!;
  };
}
