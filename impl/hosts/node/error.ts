import type { Caller } from "../known-options.ts";

/** An error because of which a host cannot run. Programs can rely on its code. */
export class HostError extends Error {
  /**
   * `address`, `disk-damaged`, `disk-foreign`, `disk-unreadable`, `disk-unwritable`, `duplicate`,
   * `insecure`, `listen`, `locked`, `log`, `members`, `option`, `parameters` or `tick`.
   */
  readonly code: string;

  constructor(code: string, message: string, options: ErrorOptions = {}) {
    super(message, options);
    this.name = "HostError";
    this.code = code;
  }
}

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
 * unless it handles uncaught exceptions.
 */
export function errorsOf(onError: ((error: unknown) => void) | undefined): Errors {
  const fail = (error: unknown): void => {
    setImmediate(() => {
      throw error;
    });
  };
  return { report: onError ?? console.error, fail: onError ?? fail };
}
