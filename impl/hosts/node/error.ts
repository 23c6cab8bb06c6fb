import { HostError } from "../error.ts";
import type { Caller } from "../known-options.ts";

export { HostError };

/** The errors and warnings about the options of a function. */
export function describeCaller(name: string): Caller {
  return { name, fail: (message) => new HostError("option", message), warn: (message) => console.warn(message) };
}

/** The functions that handle errors. */
export interface Errors {
  /** Gets an error after which the process continues. */
  report(error: unknown): void;
  /** Gets an error that was not handled anywhere else. */
  fail(error: unknown): void;
}

/**
 * By default, errors for `report` are printed. Errors for `fail` are thrown, which ends the program
 * unless it handles uncaught exceptions. So is an error that `onError` throws: it never reaches the host.
 */
export function errorsOf(onError: ((error: unknown) => void) | undefined): Errors {
  const fail = (error: unknown): void => {
    setImmediate(() => {
      throw error;
    });
  };
  const report = (error: unknown): void => {
    try {
      (onError ?? console.error)(error);
    } catch (thrown) {
      fail(thrown);
    }
  };
  return { report, fail: typeof onError === "function" ? report : fail };
}
