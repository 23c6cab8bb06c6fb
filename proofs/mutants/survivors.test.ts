import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { survivors } from "./survivors.ts";

// CI does not run the mutants, so it would not notice an outdated list otherwise.
test("each accepted mutant names a line that its reducer still has", () => {
  const textOf = (file: string): string => readFileSync(new URL(`../../${file}`, import.meta.url), "utf8");
  expect(survivors.filter(({ file, line }) => !textOf(file).includes(line))).toEqual([]);
});
