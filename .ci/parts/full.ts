/** `.ci/run --full [PART…]` and `.ci/run --list [PART…]`. */
import { execute, executeTests } from "./execute.ts";
import { isSelectedBy, type Part, parts } from "./parts.ts";
import { Progress, readTree } from "./progress.ts";

const [, , mode, ...wanted] = process.argv;
const progress = new Progress(".");

function selectParts(): readonly Part[] {
  const unknown = wanted.find((name) => !parts.some((part) => isSelectedBy(name, part)));
  if (unknown !== undefined) {
    const groups = new Set(parts.map(({ name }) => name.split("/")[0]));
    console.error(`There is no part “${unknown}”. Choose among ${[...groups].join(", ")}, or see .ci/run --list.`);
    process.exit(2);
  }
  return parts.filter((part) => wanted.length === 0 || wanted.some((name) => isSelectedBy(name, part)));
}

function describeState(name: string): string {
  if (progress.hasPassed(name)) return "passed";
  return progress.hasFailed(name) ? "failed" : "open";
}

function runPart({ name, needs, run }: Part, seed: number): boolean {
  if (needs.length > 0 && !execute([".ci/install", ...needs])) return false;
  if (typeof run === "string") return execute(["bash", "-c", run]);
  const env = { INTERREGNUM_SEED: `${seed}`, INTERREGNUM_RUNS: "150", INTERREGNUM_MISTAKES: "all" };
  const settings = Object.entries(env).map(([key, value]) => `${key}=${value}`);
  console.log(`To repeat one of these tests, set ${settings.join(" ")}`);
  return executeTests(name, { ...run, env: { ...run.env, ...env } });
}

function runParts(selected: readonly Part[]): void {
  const { hash, isClean } = readTree(".");
  const seed = Number.parseInt(hash.slice(0, 7), 16);
  console.log(`The tree is ${hash}, and its seed ${seed}.`);
  if (!isClean) console.log("There are uncommitted changes, so no part is skipped, and no pass is recorded.");
  const open = progress.listOpen(selected);
  const lines = selected.filter((part) => !open.includes(part)).map(({ name }) => `ok      ${name} (passed before)`);
  let failures = 0;
  for (const part of open) {
    console.log(`\n== ${part.name}`);
    const begun = performance.now();
    const hasPassed = progress.run(part.name, () => runPart(part, seed));
    const seconds = Math.round((performance.now() - begun) / 1000);
    const remark = hasPassed && !progress.hasPassed(part.name) ? "; not recorded, since files were changed" : "";
    lines.push(`${hasPassed ? "ok    " : "FAILED"}  ${part.name} (${seconds} s${remark})`);
    if (!hasPassed) failures += 1;
  }
  console.log(`\n${lines.join("\n")}`);
  console.log(
    `Parts that have passed for this tree: ${parts.length - progress.listOpen(parts).length} of ${parts.length}.`,
  );
  console.log(`${selected.length - failures} passed, ${failures} failed`);
  process.exitCode = failures === 0 ? 0 : 1;
}

if (mode === "--list") {
  for (const { name } of selectParts()) console.log(`${name.padEnd(24)} ${describeState(name)}`);
} else runParts(selectParts());
