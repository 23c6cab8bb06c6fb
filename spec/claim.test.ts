import { expect, test } from "vitest";
import { always, epochsNeverGoBack, never, noOutdatedLeaderStays, noRefusedLeaderStays } from "./index.ts";

const ask = (make: typeof always, ...answers: unknown[]): unknown =>
  make("x", Object.fromEntries(answers.map((answer, i) => [i, () => answer as boolean]))).holds(null as never);

test("Several predicates are combined as truth values", () => {
  expect([ask(always, true, 1), ask(always, true, undefined), ask(always)]).toEqual([true, false, true]);
  expect([ask(never, false, 1), ask(never, false, 0), ask(never)]).toEqual([true, false, false]);
});

test("A promise or a function from one of several predicates is passed on, so that the checker refuses it", () => {
  for (const answer of [Promise.resolve(false), () => false]) {
    expect(ask(always, true, answer)).toBe(answer);
    expect(ask(never, false, answer)).toBe(answer);
  }
});

test("A ready-made claim says at once that its argument is missing", () => {
  expect(() => epochsNeverGoBack(undefined as never)).toThrow("(state) => state.term");
  for (const make of [noRefusedLeaderStays, noOutdatedLeaderStays]) {
    expect(() => make(undefined as never)).toThrow("the position of a process");
  }
});
