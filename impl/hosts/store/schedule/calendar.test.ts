import { describe, expect, test } from "vitest";
import { type Calendar, createCalendar } from "./calendar.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const open = (cron: string, zone = "UTC"): Calendar => createCalendar(cron, zone, (what) => new Error(what));
const parse = (text: string): number => Date.parse(`2027-${text}Z`);

/** The slots from one time on, up to the first one that is not before another. */
function listSlots(calendar: Calendar, from: number, to: number): readonly number[] {
  const slots = [calendar.next(from - 1)];
  while (slots.at(-1)! < to) slots.push(calendar.next(slots.at(-1)!));
  return slots;
}

// croner 10, cron-parser, cron and cronosjs fail this. Processes would then disagree on which slots there are.
describe.each([
  ["Europe/Berlin", "03-28T01:00"],
  ["Europe/Berlin", "10-31T01:00"],
  ["America/New_York", "03-14T07:00"],
  ["America/New_York", "11-07T06:00"],
  ["America/Santiago", "04-04T03:00"],
  ["America/Santiago", "09-05T04:00"],
  ["Australia/Lord_Howe", "04-03T15:00"],
  ["Australia/Lord_Howe", "10-02T15:30"],
])("When the clocks change in %s, on %s", (zone, time) => {
  const change = parse(time);
  const daily = ["0 0", "30 1", "0 2", "30 2", "0 3", "30 23"].map((start) => `${start} * * *`);
  const others = ["0 * * * *", "*/15 * * * *", "0 */2 * * *", "0 2 * * 0", "0 9 * * 1-5", "0,30 1-3 * * *"];

  test("every moment has the same slots around it, in both directions", { tags: ["long", "gate"] }, () => {
    for (const cron of [...daily, ...others]) {
      const calendar = open(cron, zone);
      const slots = listSlots(calendar, calendar.latest(change - 6 * hourMs), change + 6 * hourMs);
      const moments = Array.from({ length: 20 }, (_, index) => change + (index - 8) * 15 * minuteMs + 5_000);
      for (const moment of [...moments, ...slots.slice(1, -1).flatMap((slot) => [slot - 1, slot])]) {
        const expected = [slots.findLast((slot) => slot <= moment), slots.find((slot) => slot > moment)];
        expect([calendar.latest(moment), calendar.next(moment)], cron).toEqual(expected);
      }
    }
  });

  test("a daily job has one slot a day, and a frequent job keeps its gaps", () => {
    const listGaps = (cron: string, spanMs: number): readonly number[] => {
      const slots = listSlots(open(cron, zone), change - spanMs, change + spanMs);
      return slots.slice(1).map((slot, index) => slot - slots[index]!);
    };
    const gaps = daily.flatMap((cron) => listGaps(cron, 2 * dayMs));
    expect(gaps.filter((gap) => Math.abs(gap - dayMs) > hourMs)).toEqual([]);
    expect(new Set(listGaps("*/15 * * * *", 3 * hourMs))).toEqual(new Set([15 * minuteMs]));
  });
});

test.each([
  ["30 2 * * *", "Europe/Berlin", "03-27T01:30 03-28T01:00 03-29T00:30"],
  ["30 2,14 * * *", "Europe/Berlin", "10-30T12:30 10-31T00:30 10-31T13:30"],
  ["0 * * * *", "Europe/Berlin", "10-30T23:00 10-31T00:00 10-31T01:00 10-31T02:00"],
  ["30 23 * * *", "America/Nuuk", "03-27T01:30 03-29T00:30"],
  ["0 0 L * *", "UTC", "01-31T00:00 02-28T00:00 03-31T00:00"],
  ["5/25 * * * *", "UTC", "06-01T00:05 06-01T00:30 06-01T00:55 06-01T01:05"],
  ["@monthly", "UTC", "06-01T00:00 07-01T00:00"],
])("%s in %s has the slots %s", (cron, zone, text) => {
  const slots = text.split(" ").map(parse);
  const calendar = open(cron, zone);
  expect(listSlots(calendar, slots[0]!, slots.at(-1)!)).toEqual(slots);
  expect(slots.slice(1).map((slot) => calendar.latest(slot - 1))).toEqual(slots.slice(0, -1));
});

test("Spaces and capitals do not change a schedule, but its zone does", () => {
  expect(open("\ufeff0  3 * *\tMON\r\n").id).toBe(open("0 3 * * mon").id);
  expect(open("0 3 * * *", "Europe/Berlin").id).not.toBe(open("0 3 * * *").id);
});
