import { describe, expect, test } from "vitest";
import type { ProcessId } from "../../../../spec/vocabulary.ts";
import { Change } from "./change.ts";

type List = readonly ProcessId[];

/** Whether process 1 takes part with the list `now`, after it has heard from the others that have this list. */
function takesPart(before: readonly List[], now: List, ...heard: List): boolean {
  const [members, ...former] = before;
  const change = Change.of(1, { incarnation: 1, durable: null, members: members!, former }, now);
  for (const other of heard) change?.heard(other, 7);
  return change?.isSafe ?? true;
}

describe("a process with another list than before takes part", () => {
  const [three, five] = [
    [1, 2, 3],
    [1, 2, 3, 4, 5],
  ];

  test("at once if the list is the same", () => {
    expect(takesPart([three], three)).toBe(true);
    expect(Change.of(1, null, three)).toBeNull();
  });

  test("once a majority of the old list has the new one: newcomers do not count", () => {
    expect(takesPart([three], five)).toBe(false);
    expect(takesPart([three], five, 4, 5)).toBe(false);
    expect(takesPart([three], five, 3)).toBe(true);
  });

  test("without those that have left, which count as stopped", () => {
    expect(takesPart([five], [1, 2, 3])).toBe(true);
    expect(takesPart([[1, 2]], [1])).toBe(true);
    expect(takesPart([five], [1, 2, 3, 4])).toBe(false);
  });

  test("after a change that was undone, once the abandoned list has no majority, either", () => {
    // It waited with five processes, and came from three.
    expect(takesPart([five, three], three)).toBe(true);
    expect(takesPart([[1, 2, 3, 4], three], three, 2)).toBe(true);
    expect(takesPart([[1, 2, 3, 4], three], three)).toBe(false);
  });

  test("above the latest epoch that it knows", () => {
    const change = Change.of(1, { incarnation: 1, durable: null, members: three }, five)!;
    change.heard(2, 7);
    change.heard(3, 5);
    change.heard(4, null);
    expect(change.epoch).toBe(7);
  });
});
