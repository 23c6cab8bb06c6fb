/**
 * Keeps the checked code from ending the real process with success. That code can reach the real `process` in many ways,
 * so this guards the one place where they all end: the status.
 *
 * A test may expect a check to fail. So after a failed check, the status 0 stays if the program has caught the failure.
 */
import { writeSync } from "node:fs";
import { inspect } from "node:util";
import { mainGlobal, running } from "./machine.ts";

const { process } = mainGlobal;

let runningChecks = 0;
let hasFailed = false;
/** The errors of checks, and the reports of those that have failed. */
const failures = new WeakSet<object>();
/** The first failure that nothing has caught. A listener of the checked code may swallow it. */
let uncaught: { readonly error: unknown } | null = null;

const duringCheck = `no verdict: the real process has exited during a check
Await the check. If a module keeps process.exit in a variable, load it with loadUnderControl(() => import(…)).`;

/** Whether the real process is ending. Code can also emit `exit` by itself. */
export function isExiting(): boolean {
  return Reflect.get(process, "_exiting") === true;
}

/** Runs a check under the guard. */
export async function guardExit<T>(check: () => Promise<T>, isFailure: (result: T) => boolean): Promise<T> {
  if (runningChecks++ === 0 && !hasFailed) process.prependListener("exit", fixStatus);
  try {
    const result = await check();
    if (isFailure(result)) noteFailure(result);
    return result;
  } catch (error) {
    noteFailure(error);
    throw error;
  } finally {
    if (--runningChecks === 0 && !hasFailed) process.off("exit", fixStatus);
  }
}

/** This wraps `emit`, since Node and Vitest would take a listener for one that handles the error. */
function noteFailure(failure: unknown): void {
  failures.add(Object(failure));
  if (hasFailed) return;
  hasFailed = true;
  const { emit } = process;
  Reflect.set(process, "emit", (...args: readonly unknown[]): unknown => {
    const [name, error] = args;
    const isUncaught = name === "uncaughtException" || name === "unhandledRejection";
    if (isUncaught && tellsOfFailure(Object(error))) uncaught ??= { error };
    return Reflect.apply(emit, process, args);
  });
}

/** `checkElection` throws an error whose cause is the report. With `exploreElection`, the test makes an assertion. */
function tellsOfFailure(error: Error): boolean {
  return failures.has(error) || failures.has(Object(error.cause)) || error.name === "AssertionError";
}

function fixStatus(given: unknown): void {
  if (!isExiting()) return;
  running.machine = null;
  const status = Number(given ?? 0);
  if (status === 0 && runningChecks === 0 && uncaught === null) return;
  const failure = status || 1;
  process.exitCode = failure;
  if (runningChecks > 0) writeSync(2, `interregnum: ${duringCheck}\n`);
  else if (status === 0) printUncaught();
  // A later listener may call `process.exit(0)`, which ends in this undocumented function.
  const reallyExit = Reflect.get(process, "reallyExit") as (status: number) => never;
  Reflect.set(process, "reallyExit", (last: number) => {
    if (last === 0 && status !== 0) printUncaught();
    reallyExit.call(process, last || failure);
  });
}

function printUncaught(): void {
  if (uncaught !== null) writeSync(2, `interregnum: uncaught after a failed check: ${inspect(uncaught.error)}\n`);
}
