import { expect, test } from "vitest";
import { type CellRecord, fromRecord, type PlainCell } from "../cells.ts";
import { compareTables } from "./compare.ts";

function cell(column: CellRecord["column"], answer: string, more: Partial<CellRecord> = {}): PlainCell {
  const bounds = answer.includes("≤") ? { term: 2 } : {};
  return fromRecord({
    crisis: "calm",
    column,
    ...(column === "claim" && { claim: "safe" }),
    answer,
    faults: {},
    bounds,
    ...more,
  })!;
}

const rate = (...given: Parameters<typeof compareTables>): string => compareTables(...given)[0]?.change ?? "the same";

test.each([
  ["leaders", "one ≤", "one ≤", "the same"],
  ["leaders", "one", "fenced", "worse"],
  ["leaders", "one ≤", "fenced or two", "worse"],
  ["leaders", "fenced or two", "two", "worse"],
  ["leaders", "one", "not tested", "worse"],
  ["leaders", "fenced ≤", "fenced or two", "undecided"],
  ["leaders", "two", "fenced or two", "undecided"],
  ["leaders", "undecided", "fenced ≤", "better"],
  ["leaders", "fenced", "one ≤", "better"],
  ["recovery", "recovers", "stuck", "worse"],
  ["recovery", "can recover ≤", "may loop", "worse"],
  ["recovery", "undecided", "may loop", "worse"],
  ["recovery", "loops", "stuck", "worse"],
  ["recovery", "recovers", "can recover ≤", "undecided"],
  ["recovery", "can recover ≤", "undecided", "undecided"],
  ["recovery", "loops", "may loop", "undecided"],
  ["recovery", "stuck", "can recover ≤", "better"],
  ["recovery", "can recover ≤", "recovers ≤", "better"],
  ["recovery", "may loop", "loops", "changed"],
  ["recovery", "may loop", "stuck", "worse"],
  ["claim", "undecided", "may loop", "worse"],
  ["claim", "may loop", "violated", "changed"],
  ["claim", "(may loop)", "violated", "worse"],
  ["claim", "violated", "may loop", "undecided"],
  ["claim", "can recover ≤", "undecided", "undecided"],
  ["claim", "(holds)", "(violated)", "worse"],
  ["claim", "holds", "(holds)", "worse"],
  ["claim", "holds ≤", "not tested", "worse"],
  ["claim", "(violated)", "violated", "worse"],
  ["claim", "holds", "holds ≤", "undecided"],
  ["claim", "holds ≤", "holds", "better"],
  ["claim", "(holds)", "holds", "changed"],
] as const)("%s: from “%s” to “%s” is %s", (column, before, now, change) => {
  expect(rate([cell(column, before)], [cell(column, now)])).toBe(change);
});

test("narrower or further bounds decide less, and another amount of the fault is only mentioned", () => {
  const after = (more: Partial<CellRecord>): string =>
    rate([cell("leaders", "one ≤")], [cell("leaders", "one ≤", more)]);
  expect(after({ bounds: { term: 1 } })).toBe("undecided");
  expect(after({ bounds: { term: 2, inflight: 9 } })).toBe("undecided");
  expect(after({ bounds: { term: 3 } })).toBe("changed");
  expect(after({ faults: { missedTicks: 9 } })).toBe("changed");
});

test("a cell is no longer decided if runs with requests are not", () => {
  expect(rate([cell("claim", "holds")], [cell("claim", "holds ≤", { bounds: {} })])).toBe("undecided");
});

test("a new row fails only by a broken promise, and a new cell of a known row by any failure", () => {
  const known = cell("leaders", "one");
  expect(rate([], [cell("recovery", "stuck")])).toBe("changed");
  expect(rate([known], [known, cell("recovery", "stuck")])).toBe("worse");
});

test("a claim must not go, and a new one must keep its promise", () => {
  expect(rate([cell("claim", "violated")], [])).toBe("worse");
  expect(rate([cell("claim", "violated")], [], ["safe"])).toBe("better");
  expect(rate([], [cell("claim", "violated")])).toBe("worse");
  expect(rate([], [cell("claim", "(violated)")])).toBe("changed");
});

test("a cell is not better if its fault has become shorter", () => {
  const before = cell("leaders", "two", { faults: { extraTicks: 8 } });
  expect(rate([before], [cell("leaders", "one", { faults: { extraTicks: 3 } })])).toBe("changed");
});
