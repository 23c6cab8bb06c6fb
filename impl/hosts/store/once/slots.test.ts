import fc from "fast-check";
import { expect, test } from "vitest";
import { chooseSlot, placeSlot, type Slot } from "./slots.ts";

const [hourMs, dayMs] = [3_600_000, 86_400_000];
const settings = { seed: 1, numRuns: 200 };

/** The times for which a job runs, if it is called at these. */
function listRuns(every: number, times: readonly number[], first: Slot | null = null): readonly number[] {
  let last = first;
  return times.filter((slot) => {
    const call = { slot, every, tolerance: every / 4, repairsAfter: Number.POSITIVE_INFINITY };
    if (last !== null && placeSlot(call, last) !== "new") return false;
    last = chooseSlot(call, last);
    return true;
  });
}

const count = (length: number): readonly number[] => Array.from({ length }, (_, index) => index);

test("Any number of timers with any phases run a job once per interval", () => {
  fc.assert(
    fc.property(fc.array(fc.nat(hourMs - 1), { minLength: 1, maxLength: 40, size: "max" }), (phases) => {
      const times = count(100).flatMap((hour) => phases.toSorted((a, b) => a - b).map((ms) => hour * hourMs + ms));
      expect([100, 101]).toContain(listRuns(hourMs, times).length);
    }),
    settings,
  );
});

test("After a punctual first run, each slot runs once if its calls are late by less than three quarters of an interval", () => {
  const delays = fc.array(fc.nat(0.75 * dayMs - 1), { minLength: 1, maxLength: 3 });
  fc.assert(
    fc.property(fc.array(delays, { maxLength: 30, size: "max" }), (days) => {
      const calls = [[0], ...days].map((all, day) => all.toSorted((a, b) => a - b).map((ms) => day * dayMs + ms));
      // Two runs in a row that are equally late move the schedule.
      fc.pre(calls.slice(1).every(([first], day) => Math.abs(first! - calls[day]![0]! - dayMs) > dayMs / 100));
      expect(listRuns(dayMs, calls.flat())).toEqual(calls.map(([first]) => first));
    }),
    settings,
  );
});

test("Whatever has happened, a call that comes a whole interval after the last run runs", () => {
  fc.assert(
    fc.property(fc.array(fc.nat(10 * hourMs), { minLength: 1, maxLength: 40, size: "max" }), (times) => {
      const runs = listRuns(
        hourMs,
        times.toSorted((a, b) => a - b),
      );
      const next = runs.at(-1)! + hourMs;
      expect(listRuns(hourMs, [...runs, next]).at(-1)).toBe(next);
    }),
    settings,
  );
});

test.each([
  ["each month", 28 * dayMs, count(240).map((month) => Date.UTC(2026, month))],
  [
    "each day, with summer time",
    dayMs,
    count(1_000).map((day) => day * dayMs - (day % 365 > 90 && day % 365 < 300 ? hourMs : 0)),
  ],
  [
    "at the minutes 0, 25 and 50",
    600_000,
    count(72).map((turn) => Math.floor(turn / 3) * hourMs + (turn % 3) * 1_500_000),
  ],
  ["on working days", dayMs, count(100).flatMap((day) => (day % 7 < 5 ? day * dayMs : []))],
  ["with a timer that drifts", 10_000, count(5_000).map((turn) => turn * 10_007)],
])("A job that is called twice %s runs each time once", (_, every, times) => {
  expect(
    listRuns(
      every,
      times.flatMap((time) => [time, time + every / 100]),
    ),
  ).toEqual(times);
});

test("Whenever the first run was made by hand, a daily job outlasts summer time, and a process that is late", () => {
  for (const byHand of count(96).map((quarter) => (quarter * hourMs) / 4)) {
    const nights = count(20).map((day) => (day + 3) * dayMs - (day >= 10 && day < 15 ? hourMs : 0));
    const calls = nights.flatMap((night, day) => (day < 2 ? [night] : [night, night + 10 * hourMs]));
    expect(listRuns(dayMs, [byHand, ...calls])).toEqual([byHand, ...nights]);
  }
});

test("A late run after missed nights does not move the slots", () => {
  const times = [0, 1, 4.5, 5, 6].map((day) => day * dayMs);
  expect(listRuns(dayMs, [...times, 6.7 * dayMs])).toEqual(times);
});

test("A job whose interval has become shorter is not held up by the longer one", () => {
  expect(listRuns(hourMs, [hourMs, 2 * hourMs], { slot: 0, due: 6 * hourMs })).toEqual([hourMs, 2 * hourMs]);
});
