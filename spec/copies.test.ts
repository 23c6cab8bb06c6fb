import { expect, test } from "vitest";
import { leadersOfEpochs } from "./claims/election.ts";
import { epochOfStore } from "./claims/fencing.ts";
import { identify, markAsCopy } from "./copies.ts";

test("The copy of another package is the same history variable, and a derived one is not", () => {
  const copy = { ...leadersOfEpochs };
  markAsCopy(copy, leadersOfEpochs.name);
  const own = identify(leadersOfEpochs);
  expect(identify(copy)).toBe(own);
  for (const other of [{ ...leadersOfEpochs }, Object.create(leadersOfEpochs), epochOfStore])
    expect(identify(other)).not.toBe(own);
});
