import { expect, test } from "vitest";
import { catalogue, type Entry } from "../../catalogue/index.ts";
import { lateTicksInWords } from "./late-ticks.ts";

test("each number of late ticks is printed with the rows that use it", () => {
  const { scenario, ...entry } = catalogue.find(({ id }) => id === "bully, late messages")!;
  const rowWith = (row: string, lateTicks: number): Entry => ({ ...entry, row, scenario: { ...scenario, lateTicks } });
  expect(lateTicksInWords([{ ...entry, scenario }])).toBe("2");
  expect(lateTicksInWords([rowWith("raft", 3), rowWith("lease", 6), rowWith("synod", 3), rowWith("bully", 2)])).toBe(
    "2; 3 for raft and synod; 6 for lease",
  );
});
