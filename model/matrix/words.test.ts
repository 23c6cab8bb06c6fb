import { expect, test } from "vitest";
import { describeShorterFaults, listTicks } from "./words.ts";

const list = (ticks: Readonly<Record<string, number>>): string =>
  listTicks(
    Object.entries(ticks).map(([row, most]) => ({ row, crisis: "fast clock", ticks: most })),
    "fast clock",
  );

test("each number of ticks is printed with its rows, except for a common one", () => {
  expect(list({ bully: 2 })).toBe("2");
  expect(list({ raft: 3, bully: 2 })).toBe("2 for bully; 3 for raft");
  expect(list({ raft: 3, lease: 6, synod: 3, a: 4, b: 4, c: 4 })).toBe("4; 3 for raft and synod; 6 for lease");
});

test("A cell whose recovery was decided for fewer ticks is named with both amounts", () => {
  const whole = { row: "raft", crisis: "paused process", ticks: 7 };
  expect(describeShorterFaults([whole])).toEqual([]);
  expect(describeShorterFaults([whole, { ...whole, row: "lease", recoveryTicks: 3 }])).toEqual([
    "Recovery is decided only for a shorter fault in these cells: lease under paused process (3 of 7 ticks).",
  ]);
});
