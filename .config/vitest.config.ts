import { realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { plainExports } from "./plain-exports.ts";
import { hadTooFew } from "./runs.ts";

/**
 * The test files that use the scheduler. Each of its checks starts a debugger, which reads all modules that the worker
 * has loaded. So these files start before all others: at the end of `npm test` they would take four times as long.
 */
const scheduled =
  /\/(scheduler\/test|test\/schedules|test\/packages|test\/mistakes)\/|\/stored\/0\.1\.0-e04b141\.test\.ts$/;

function rankOf({ moduleId }: TestSpecification): number {
  return scheduled.test(moduleId) ? 0 : 1;
}

class ScheduledFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}

export default defineConfig({
  root: fileURLToPath(new URL("..", import.meta.url)),
  plugins: [plainExports],
  test: {
    include: ["{spec,impl,model,proofs,docs,.ci}/**/*.test.ts"],
    setupFiles: [".config/seed.ts", ".config/slice.ts"],
    // Tests give a temporary folder to commands as their current directory, whose path never has a link in it. On
    // macOS, the path of the temporary folder has one.
    env: { TMPDIR: realpathSync(tmpdir()) },
    // A missing expected file fails its test. Only `npm run record` writes them.
    update: "none",
    // Many tests provoke warnings, which would bury a failure.
    silent: "passed-only",
    retry: { count: 1, condition: hadTooFew },
    sequence: { sequencer: ScheduledFirst },
    // With `npm test`, the test files of a worker share their modules (`--no-isolate`), which saves two
    // fifths of the time, and the long tests are left out.
    //
    // In all other runs, each file has its own modules. A shared process keeps what earlier searches have cached,
    // and then spends up to two fifths of its time on collecting garbage.
    tags: [
      {
        name: "long",
        description: "takes a third of a second of a processor, or is one of many cases that take seconds together",
      },
      { name: "gate", description: "a long test that `.ci/run` runs for each commit" },
      { name: "random", description: "tries INTERREGNUM_RUNS random cases, or a share of them" },
    ],
    // Searches make many short-lived objects, and most tests are too short for much inlining to pay.
    // Each processor has a worker, so threads that help to collect garbage only cost time: about a twentieth.
    execArgv: ["--max-semi-space-size=64", "--max-inlined-bytecode-size-cumulative=150", "--single-threaded-gc"],
    // By default, Vitest would leave one of two processors idle.
    maxWorkers: "100%",
    // Only tests that hang are stopped. A busy machine may take several times as long, and no test is about speed.
    testTimeout: 1_800_000,
    hookTimeout: 600_000,
  },
});
