/**
 * Cron expressions that mean something else in other schedulers.
 *
 * Quartz and EventBridge demand a `?` in one of their two day fields, and standard cron has none. So a `?` shows that
 * an expression may come from there. Both count weekdays from Sunday as 1, and EventBridge has a year, but no seconds.
 */
import { formatTime } from "../once/job-record.ts";
import type { Calendar } from "./calendar.ts";

const weekdays = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"];

/** A number after `#` or `/` is no weekday. */
const weekdayNumbers = /(?<=^|[,-])\d+/g;

/** Why an expression is refused, and what to write instead; `null` if its `?` leaves no doubt. */
export function findAmbiguity(cron: string): string | null {
  const fields = cron.trim().split(/\s+/);
  if (fields.length !== 5 && fields.length !== 6) return null;
  const [day, month, weekday] = fields.slice(-3) as [string, string, string];
  const start = `cron is ${JSON.stringify(cron)}`;
  const plain = fields.join(" ").replaceAll("?", "*");
  if (isOfEventBridge(fields)) {
    const meant = `For the times of EventBridge, write "${translate(fields.slice(0, 5))}".`;
    return `${start}: its six fields end with a year in EventBridge, but begin with seconds here\n${meant} If the first field is the second, write * for ?.`;
  }
  if ([...fields.slice(0, -3), month].some((field) => field.includes("?"))) {
    return `${start}: it has a ? outside the two day fields\nWrite "${plain}" if you mean every value of that field.`;
  }
  if (day !== "?" || !dependsOnNumbering(weekday)) return null;
  return `${start}: Monday is 2 in Quartz and EventBridge, but 1 here\nFor the weekdays of Quartz, write "${translate(fields)}". If Monday is 1, write "${plain}".`;
}

/** Whether the `?` is a day field only if the last field is a year. */
function isOfEventBridge(fields: readonly string[]): boolean {
  return fields.length === 6 && (fields[2] === "?" || fields[4] === "?");
}

/** Quartz has no weekday 0, and 1 to 7 are all days in both numberings. */
function dependsOnNumbering(weekday: string): boolean {
  const numbers = weekday.match(weekdayNumbers)?.map(Number) ?? [];
  return numbers.length > 0 && weekday !== "1-7" && numbers.every((number) => number >= 1 && number <= 7);
}

/** The fields of Quartz or EventBridge, without a year, as an expression that has the same times here. */
function translate(fields: readonly string[]): string {
  const weekday = fields.at(-1)!.replace(weekdayNumbers, (number) => weekdays[Number(number) - 1] ?? number);
  return [...fields.slice(0, -1), weekday].join(" ").replaceAll("?", "*");
}

/**
 * A warning with the next three slots, if an expression restricts both day fields; otherwise `null`. It has the meaning
 * of standard cron, which cannot be written in another way, so it is not refused.
 */
export function describeBothDays(cron: string, calendar: Calendar, now: number): string | null {
  const [day, , weekday] = cron.trim().split(/\s+/).slice(-3);
  // A name such as `@daily` has no fields.
  if (day === undefined || weekday === undefined) return null;
  if (isWildcard(day) || isWildcard(weekday) || weekday.startsWith("+")) return null;
  const first = calendar.next(now);
  const second = calendar.next(first);
  const times = [first, second, calendar.next(second)].map(formatTime).join(", ");
  const cause = "restricts both day fields, and so fires if either the day of the month or the weekday matches";
  const remedy = `Some schedulers demand that both match. For that meaning, write the weekday as +${weekday}.`;
  return `the cron ${JSON.stringify(cron)}, which ${cause}. Its next slots are ${times}\n${remedy}`;
}

function isWildcard(field: string): boolean {
  return field === "*" || field === "?";
}
