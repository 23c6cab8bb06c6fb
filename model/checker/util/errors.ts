import { toJson } from "../../../spec/values.ts";

/** An error in the input of the caller, with a stable code on which programs may rely. */
export class InputError extends Error {
  readonly code: string;

  constructor(code: string, message: string) {
    super(message);
    this.name = "InputError";
    this.code = code;
  }
}

/**
 * A protocol breaks its contract. The error is found while the protocol is explored.
 *
 * @remarks
 * The message names the function, the process, its state and the event, and says what to do.
 */
export class ProtocolError extends InputError {
  constructor(code: string, message: string) {
    super(code, message);
    this.name = "ProtocolError";
  }
}

/** A reduction cannot be used for one claim. It may still suit the others. */
export class ClaimRefusal extends InputError {
  /** The name of the claim, or of the witness. */
  readonly claim: string;

  constructor(code: string, claim: string, message: string) {
    super(code, message);
    this.claim = claim;
  }
}

/** The text of any thrown value, even if its own methods throw. */
export function said(error: unknown): string {
  try {
    return error instanceof Error ? `${error.name}: ${error.message}` : shown(error);
  } catch {
    return "something that cannot be shown";
  }
}

/** A value as text for an error message: JSON, shortened in the middle if it is long. */
export function shown(value: unknown): string {
  if (typeof value === "number") return String(value);
  let text: string;
  try {
    text = JSON.stringify(toJson(value)) ?? String(value);
  } catch {
    text = typeof value === "object" ? "an object that cannot be shown" : String(value);
  }
  return text.length <= 300 ? text : `${text.slice(0, 200)} … ${text.slice(-80)}`;
}

/** The place where an error was thrown: the first frame of its stack that names a file, except frames of what calls the functions of the user. */
export function placeOf(error: unknown): string {
  if (!(error instanceof Error)) return "";
  const frames = (error.stack ?? "").split("\n").flatMap((line) => {
    const frame = /\bat .*?\(?((?:file:\/\/)?\/[^()\s]+:\d+:\d+)\)?/.exec(line);
    return frame === null || /\/(?:semantics\/contract|state-space\/claims)\.[jt]s/.test(line) ? [] : [frame[1]!];
  });
  // If that frame is in the explorer, too, the stack has no frame of the user's code: it was optimised away or never there.
  const [first] = frames;
  if (
    first === undefined ||
    /\/model\/(semantics|state-space|reduction|trace|explicit|symbolic|liveness|costs|explore)\//.test(first)
  )
    return "";
  return `\n    at ${first.replace(/^file:\/\//, "").replace(/\?[^:]*/, "")}`;
}
