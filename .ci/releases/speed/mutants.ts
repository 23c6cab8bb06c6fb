/** Elections with one changed operator. Their bugs are ones for which nobody has tuned the planner. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { crises } from "../../../spec/crisis.ts";
import { root } from "../release.ts";

const elections = ["forgotten-vote", "stale-log", "view-change", "paxos-ballots", "converging-votes"];

const mutantsOfEach = 4;

const changes: Readonly<Record<string, string>> = {
  ">": ">=",
  ">=": ">",
  "<": "<=",
  "<=": "<",
  "===": "!==",
  "!==": "===",
  "&&": "||",
  "||": "&&",
};

/** Writes the same sample of mutants each time. Returns a command for each, which asks about one crisis. */
export function writeMutants(directory: string): readonly string[] {
  mkdirSync(join(directory, "elections"));
  return elections.flatMap((name, seed) => {
    const original = readFileSync(join(root, "model/bench/checker/elections", `${name}.ts`), "utf8");
    const text = original.replace(/"[./]*spec\/index\.ts"/g, '"interregnum"');
    const operators = [...text.matchAll(/(?<= )(?:[<>]=?|[=!]==|&&|\|\|)(?= )/g)];
    const mutant = fc.tuple(fc.constantFrom(...operators), fc.constantFrom(...crises));
    return fc
      .sample(mutant, { seed, numRuns: mutantsOfEach, unbiased: true })
      .map(([{ 0: operator, index }, crisis]) => {
        const file = join(directory, "elections", `${name}-mutant-${index}.mts`);
        writeFileSync(file, text.slice(0, index) + changes[operator] + text.slice(index + operator.length));
        return `npx interregnum matrix ${file} --crisis ${crisis.name.replaceAll(" ", "-")}`;
      });
  });
}
