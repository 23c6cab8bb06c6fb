// @module-tag long
/** The built scheduler in other runtimes. Without INTERREGNUM_RUNTIMES=all they may be missing. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const entry = new URL("../../../dist/model/testing/index.js", import.meta.url).href;

/** Prints the year that a process sees, or the code of the error. */
const program = `
  const { checkElection } = await import(${JSON.stringify(entry)});
  let year;
  const process = () => ({ leads: () => Boolean((year = Temporal.Now.plainDateISO("UTC").year)) });
  await checkElection({ leaseMs: 100, processes: 1, walks: 0, faults: [], process })
    .then(() => console.log(String(year)), (error) => console.log(error.code));
`;

test("Temporal.Now is simulated", () => {
  const flags = "Temporal" in globalThis ? [] : ["--harmony-temporal"];
  const output = execFileSync(process.execPath, [...flags, "--input-type=module", "-e", program], { encoding: "utf8" });
  expect(output).toBe("2030\n");
});

test.for([
  ["bun", "-e"],
  ["deno", "eval"],
] as const)("%s gets our error", ([name, flag], { skip }) => {
  const file = fileURLToPath(new URL(`../../../impl/hosts/test/runtimes/node_modules/.bin/${name}`, import.meta.url));
  skip(!existsSync(file) && process.env["INTERREGNUM_RUNTIMES"] !== "all");
  expect(execFileSync(file, [flag, program], { encoding: "utf8" })).toBe("scheduler-runtime\n");
});
