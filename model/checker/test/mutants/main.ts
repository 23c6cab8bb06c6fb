/**
 * Tries the changes of `mutants.ts`, one after the other, and tells which
 * of them nobody notices. `tsx model/checker/test/mutants/main.ts 3 7` tries those two alone.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { chosenMutants, type LivenessMutant, livenessTests } from "./mutants.ts";

/**
 * How much processor time a file of tests may take before a change is taken for one
 * that never comes to an end; how long it takes says nothing on a busy machine.
 */
const mostSeconds = 180;

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const vitest = ["node_modules/vitest/vitest.mjs", "run", "--config", "model/checker/test/mutants/vitest.config.ts"];
const environment = { INTERREGNUM_RUNS: "200", ...process.env };

/** The tests that fail, with a change or with none; undefined where none does. */
function noticing(number?: number): string | undefined {
  const mutant = number === undefined ? undefined : chosenMutants[number];
  return livenessTests(mutant).find((tests) => {
    const command = [process.execPath, ...vitest, tests.replace("*.test.ts", "")];
    const { status } = spawnSync("sh", ["-c", `ulimit -t ${mostSeconds} && exec "$@"`, "sh", ...command], {
      cwd: root,
      env: { ...environment, ...(number === undefined ? {} : { INTERREGNUM_MUTANT: String(number) }) },
    });
    return status !== 0;
  });
}

function inWords({ file, original, replacement }: LivenessMutant): string {
  return `${file}: ${original} → ${replacement === "" ? "nothing" : replacement}`;
}

const failing = noticing();
if (failing !== undefined) {
  console.error(`${failing} fails without any change: mend that first`);
  process.exit(2);
}
const wanted = process.argv.slice(2).map(Number);
const numbers = wanted.length > 0 ? wanted : [...chosenMutants.keys()];
let unexplained = 0;
for (const number of numbers) {
  const mutant = chosenMutants[number]!;
  const by = noticing(number);
  const noticed = by !== undefined;
  const isHarmless = mutant.harmless !== undefined;
  if (noticed === isHarmless) unexplained++;
  const told = noticed ? `noticed by ${by}` : "left alive";
  console.log(`${number} ${told}${noticed === isHarmless ? ", which was not known" : ""}: ${inWords(mutant)}`);
}
console.log(`${numbers.length} changes tried, ${unexplained} otherwise than was known.`);
process.exitCode = unexplained === 0 ? 0 : 1;
