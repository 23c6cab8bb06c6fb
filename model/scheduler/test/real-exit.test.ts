// @module-tag long
/** Checked code cannot end a test with success. Vitest replaces `process.exit`, so these programs run in plain Node. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const entry = new URL("../../../dist/model/testing/index.js", import.meta.url).href;

/** In the program, `pass(code)` and `fail(code)` are checks in which each process runs `code`. */
function run(program: string): readonly [status: number | null, errors: string] {
  const whole = `
    const { exit, kill, pid, emit, reallyExit } = process;
    const on = process.on.bind(process);
    const { checkElection } = await import(${JSON.stringify(entry)});
    const check = (leaders) => (code) => checkElection({
      leaseMs: 100, processes: 2, walks: 0, faults: [],
      process: (_, { id }) => (code?.(), { leads: () => id <= leaders }),
    });
    const [pass, fail] = [check(1), check(2)];
    ${program}`;
  const { status, stderr } = spawnSync(process.execPath, ["--input-type=module", "-e", whole], { encoding: "utf8" });
  return [status, stderr];
}

const during = "has exited during a check";
const violated = "Violated: at most one leads";

test.each([
  ["await pass(() => exit(0))", during],
  ["await pass(() => (process.on('exit', () => {}), exit()))", during],
  ["await pass(() => (Object.assign(process, { emit, reallyExit }), exit(0)))", during],
  ["on('exit', () => exit(0)); await pass(() => exit(0))", during],
  ["pass(); exit(0)", during],
  ["await pass(() => process.reallyExit(0))", "Violated: a leader returns"],
  ["await pass(() => kill(pid, 0))", "real I/O (kill)"],
  ["await fail(() => on('uncaughtException', () => {}))", violated],
  ["on('uncaughtException', () => exit(0)); await fail()", violated],
  ["on('unhandledRejection', () => {}); fail()", violated],
  ["on('exit', () => exit(0)); await fail()", violated],
  ["on('exit', () => exit(0)); await fail().catch((error) => (console.error(error), exit(1)))", violated],
])("The status is 1 after: %s", (program, message) => {
  expect(run(program)).toEqual([1, expect.stringContaining(message)]);
});

test.each([
  "await Promise.all([pass(), pass()]); exit(0)",
  "await pass(() => process.emit('exit', 0))",
  "await fail().catch(() => {}); on('unhandledRejection', () => {}); Promise.reject(new Error())",
  "await fail().catch(() => {}); await pass(); exit(0)",
])("The status is 0 after: %s", (program) => {
  expect(run(program)).toEqual([0, ""]);
});
