import { expect, test } from "vitest";
import { crises, everythingBut, type FaultName, hasHazard, nameHazard } from "./crisis.ts";

const [everything] = everythingBut();

test.each(everything!.hazards)("The hazard %s has the name of a row of the matrix", (hazard) => {
  const row = crises.find(({ name }) => name === nameHazard(hazard));
  expect(row?.hazards).toContain(hazard);
});

test.each(everything!.hazards)("A premise accepts %s under that name, with spaces or hyphens", (hazard) => {
  const name = nameHazard(hazard);
  const expected = everythingBut(hazard);
  expect(hasHazard(expected[0]!.hazards, hazard)).toBe(false);
  expect(expected[0]!.words).toBe(`everything that can go wrong but ${name}`);
  for (const typed of [name, name.replaceAll(" ", "-")]) expect(everythingBut(typed as FaultName)).toEqual(expected);
});

test("A misspelt fault is refused, with the names of all", () => {
  expect(() => everythingBut("partitions" as FaultName)).toThrow(/no fault "partitions".*slow network, partition,/);
});
