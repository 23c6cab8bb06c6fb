/**
 * The reasons of signals, in every runtime. React Native has no global `DOMException`, and its `AbortController`
 * ignores the reason that it is given.
 */

declare const DOMException: (new (message: string, name: string) => Error) | undefined;

/** A signal and the function that aborts it: an AbortController. */
export interface Controller<Signal> {
  readonly signal: Signal;
  abort(reason: unknown): void;
}

/** An error with the name `AbortError`. It is a `DOMException` if the runtime has that class. */
export function makeAbortError(message: string): Error {
  if (typeof DOMException === "function") return new DOMException(message, "AbortError");
  return Object.assign(new Error(message), { name: "AbortError" });
}

/** Aborts a signal, and sets its `reason` if the runtime does not. The listeners can already read it. */
export function abortWith(controller: Controller<unknown>, reason: unknown = makeDefaultReason()): void {
  const signal = controller.signal as object;
  if (!("reason" in signal)) Reflect.set(signal, "reason", reason);
  controller.abort(reason);
}

/** Why a signal has aborted. A signal that the user has made may have no reason. */
export function readReason(signal: { readonly reason?: unknown }): unknown {
  return signal.reason === undefined ? makeDefaultReason() : signal.reason;
}

/** The reason that Node gives to `abort()`. */
function makeDefaultReason(): Error {
  return makeAbortError("This operation was aborted");
}
