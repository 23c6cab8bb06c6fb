/**
 * All random tests have the same seed. So a run can be repeated, and a new failure is caused by the last
 * change.
 *
 * To search for new failures, use another seed and more runs: set INTERREGNUM_SEED=$RANDOM and a higher
 * INTERREGNUM_RUNS.
 */
import fc from "fast-check";
import { beforeEach, TestRunner } from "vitest";

const usualSeed = 1979;
const seed = Number(process.env["INTERREGNUM_SEED"] ?? usualSeed);
fc.configureGlobal({ seed });

// A test is only repeated if its seed has drawn too few cases of some kind.
beforeEach(({ task }) => {
  fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: task.result?.retryCount ? usualSeed : seed });
});

// Without the long tests, as in `npm test`, the random tests are short, too.
if (!TestRunner.matchesTags(["long"])) process.env["INTERREGNUM_RUNS"] ??= "50";
