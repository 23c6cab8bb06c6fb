import { expect, test } from "vitest";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Cells } from "./cells.ts";
import { LookMap } from "./looks.ts";
import type { Observations } from "./observations.ts";

test("states share a value only as long as no claim has read what tells them apart", () => {
  // Cells 0 and 1 differ in their inboxes, 2 in its local state, and 3 in its leadership.
  const cells = { tables: [{ observation: [0, 0, 1, 2] }] } as unknown as Cells<Vocabulary>;
  const reads = { states: false, inboxOf: -1 };
  const map = new LookMap(cells, { projection: [0, 0, 1] } as Observations<Vocabulary>, reads);
  const valuesAfterSetting = (value: number): readonly number[] => {
    expect(map.get([0], 0, 0, 0)).toBe(-1);
    map.setLast(value);
    return [0, 1, 2, 3].map((cell) => map.get([cell], 0, 0, 0));
  };
  expect(valuesAfterSetting(7)).toEqual([7, 7, 7, -1]);
  expect([map.get([0], 1, 0, 0), map.get([0], 0, 1, 0)]).toEqual([-1, -1]);
  reads.states = true;
  expect(valuesAfterSetting(8)).toEqual([8, 8, -1, -1]);
  reads.inboxOf = 0;
  expect(valuesAfterSetting(9)).toEqual([-1, -1, -1, -1]);
});
