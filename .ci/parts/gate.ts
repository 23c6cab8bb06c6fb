/** `gate.ts computed` and `gate.ts servers` run the tests with the tag `gate`, without and with real clocks. */
import { contents } from "../test/sources.ts";
import { executeTests } from "./execute.ts";
import { findSuite, testFiles } from "./parts.ts";

const [, , step] = process.argv;
if (step !== "computed" && step !== "servers") throw new Error(`Give "computed" or "servers", not ${step}.`);
const hasRealClocks = step === "servers";

// Vitest would take minutes to load all files, only to read their tags.
const files = testFiles
  .filter((file) => /"gate"|@module-tag gate/.test(contents.get(file)!))
  .filter((file) => (findSuite(file).hasRealClocks ?? false) === hasRealClocks);

const tests = { files, hasRealClocks, args: ["--tags-filter=gate"], env: { INTERREGNUM_RUNS: "20" } };
process.exitCode = executeTests(`gate/${step}`, tests) ? 0 : 1;
