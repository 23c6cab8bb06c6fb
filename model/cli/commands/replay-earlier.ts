/** Opens a trace, which an earlier release may have written. */
import type { Model } from "../../../spec/model.ts";
import { type Earlier, listEarlier } from "../../catalogue/earlier/index.ts";
import { readStoredParameters } from "../../catalogue/earlier/switches.ts";
import { changed } from "../../catalogue/entry.ts";
import { InputError, withWitnesses } from "../../checker/index.ts";
import type { TraceFile } from "../../output/trace/file.ts";
import { type OpenedTrace, opened } from "../../output/trace/verify-file.ts";

export interface ReplayedTrace extends OpenedTrace {
  /** The earlier version of the algorithm that takes every step of the trace, if today's does not. */
  readonly earlier?: Earlier;
}

/** The file with all its parameters spelt out, as they were meant when it was written. */
export function translateTrace(file: TraceFile, { protocol }: Model): TraceFile {
  const used = file.trace.parameters;
  return {
    ...file,
    parameters: readStoredParameters(protocol, file.parameters, used),
    trace: { ...file.trace, parameters: readStoredParameters(protocol, used) },
  };
}

/**
 * Replays a trace with today's reducer and, if that differs, with its earlier versions.
 *
 * @throws InputError if a step is impossible in all
 */
export function openBuiltInTrace(stored: TraceFile, model: Model, path: string): ReplayedTrace {
  // Witnesses come and go between releases. Only the claim of the trace itself must still exist.
  const names = withWitnesses(model.claims).map(({ name }) => name);
  const file = { ...stored, claims: stored.claims.filter((name) => names.includes(name)) };
  const today = tryToOpen(file, model, path);
  for (const earlier of isConfirmed(today) ? [] : listEarlier(model.protocol.name)) {
    const then = tryToOpen(file, changed(model, { protocol: earlier.protocol }), path);
    const difference = today instanceof InputError ? null : today.difference;
    if (isConfirmed(then)) return { trace: then.trace, difference, earlier };
  }
  if (today instanceof InputError) throw today;
  return today;
}

function tryToOpen(file: TraceFile, model: Model, path: string): OpenedTrace | InputError {
  try {
    return opened(file, model, path);
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

function isConfirmed(result: OpenedTrace | InputError): result is OpenedTrace & { readonly difference: null } {
  return !(result instanceof InputError) && result.difference === null;
}
