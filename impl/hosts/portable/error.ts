import { HostError, markPassing } from "../error.ts";
import type { Caller } from "../known-options.ts";
import type { Meter } from "../metrics.ts";
import { type WarningOptions, warn } from "../warnings.ts";
import type { Names } from "./names.ts";
import { runSoon } from "./time.ts";

export { HostError };

/** The errors about the options of a function. */
export function describeCaller(name: string): Caller {
  return { name, fail: (message) => new HostError("option", message) };
}

/** The error for a value that a transport has thrown. */
export function describeTransportError(cause: unknown): HostError {
  const message = `the transport fails: ${cause instanceof Error ? cause.message : String(cause)}`;
  return new HostError("transport", `${message}\nMessages are lost until it works again.`, { cause });
}

/** The error of the later of two processes that refuse each other. */
export function describeOtherSetting(
  what: "members" | "parameters",
  { self, other, here, there }: Readonly<Record<"self" | "other" | "here" | "there", string>>,
  remedy: string,
): HostError {
  return new HostError(
    what,
    `process ${self} was started with other ${what} than process ${other}, which runs already: ${here} here, ${there} there\nThey do not talk to each other. ${remedy}`,
  );
}

/** The error about a listed process whose greeting or terms this one cannot read. */
export function describeOtherVersion(self: string, other: string): HostError {
  return new HostError(
    "version",
    `process ${self} does not understand process ${other}, which probably runs another version of the package\nThey do not talk to each other. Stop all processes, and then start them with the same version.`,
  );
}

/** The functions that handle errors. */
export interface Errors {
  /** Gets an error after which the process continues. */
  report(error: unknown): void;
  /** Gets an error that was not handled anywhere else. */
  fail(error: unknown): void;
  warn(warning: HostError): void;
}

/** The same, with the meter that counts them. */
export interface CountedErrors extends Errors {
  readonly meter: Meter;
}

/**
 * By default, errors for `report` are printed. Errors for `fail` are thrown, which ends the program
 * unless it handles uncaught exceptions. So is an error that `onError` throws: it never reaches the host.
 *
 * @param names - the names to show in place of their numbers; an election over a store has none
 */
export function errorsOf(
  { onError, onWarning }: WarningOptions & { readonly onError?: (error: unknown) => void },
  names?: Names,
): Errors {
  const show = <Thrown>(error: Thrown): Thrown => names?.showInError(error) ?? error;
  const fail = (error: unknown): void => {
    runSoon(() => {
      throw show(error);
    });
  };
  const report = (error: unknown): void => {
    try {
      (onError ?? console.error)(markPassing(show(error)));
    } catch (thrown) {
      fail(thrown);
    }
  };
  return {
    report,
    fail: typeof onError === "function" ? report : fail,
    warn: (warning) => warn(onWarning, show(warning)),
  };
}

/** The number of messages that `skipRepeats` remembers. */
const mostRemembered = 1_000;

/** Passes each error on, unless one with the same message was passed on before. */
export function skipRepeats<E extends Error = Error>(report: (error: E) => void): (error: E) => void {
  const seen = new Set<string>();
  return (error) => {
    if (seen.has(error.message)) return;
    if (seen.size === mostRemembered) seen.clear();
    seen.add(error.message);
    report(error);
  };
}
