import { recogniseCopies } from "./copies.ts";

/** An error or a warning of a host. Programs can rely on its code. */
export class HostError extends Error {
  /**
   * `address`, `algorithm`, `certificate`, `clock`, `closed`, `commit-unknown`, `database`, `disk-damaged`,
   * `disk-foreign`, `disk-unreadable`, `disk-unwritable`, `duplicate`, `fenced`, `insecure`, `job`, `listen`,
   * `locked`, `log`, `members`, `message`, `no-browser`, `no-leader`, `option`, `order`, `parameters`, `record`,
   * `refused`, `store`, `tick`, `transaction`, `transport`, `version` or `work-stuck`.
   */
  readonly code: string;
  /** In `onError` and `onWarning`: `true` if this process has left the election for good, `false` if it goes on. */
  declare readonly isFatal?: boolean;

  constructor(code: string, message: string, options: ErrorOptions = {}) {
    super(message, options);
    this.name = "HostError";
    this.code = code;
  }
}

recogniseCopies(HostError, "HostError");

/** Says in an error of a host that the election goes on. Errors of the user's code stay as they are. */
export function markPassing<Thrown>(error: Thrown): Thrown {
  if (error instanceof HostError && error.isFatal === undefined) Reflect.set(error, "isFatal", false);
  return error;
}

/** Says in an error that it has ended the election for this process. A protocol may have thrown anything. */
export function markFatal(error: unknown): unknown {
  const isMarked =
    Object(error) === error &&
    Reflect.defineProperty(error as object, "isFatal", {
      value: true,
      enumerable: error instanceof HostError,
      configurable: true,
    });
  if (isMarked) return error;
  return markFatal(new HostError("algorithm", `the algorithm throws ${String(error)}`, { cause: error }));
}
