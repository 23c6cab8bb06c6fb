/** Replays the steps of a trace file and checks everything that the file says. */

import * as v from "valibot";
import { livenessKinds } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { catchExceptions, hideException, noStepThrows } from "../../checker/explore/exception.ts";
import {
  canonical,
  InputError,
  type Retaken,
  retake,
  type Snapshot,
  scheduleOf,
  type Trace,
  withWitnesses,
} from "../../checker/index.ts";
import { isBack } from "../../checker/trace/trace.ts";
import { findMismatch } from "../input/json.ts";
import { actionInWords } from "../text/actions.ts";
import { changes, inWords } from "../text/values.ts";
import { abridge } from "../text/words.ts";
import type { TraceFile } from "./file.ts";
import { refuseShape } from "./read-file.ts";
import { findStrangeProcess, scenarioSchema } from "./schemas.ts";

/** Thrown if the protocol no longer does what a trace file says. */
export class TraceDifference extends InputError {
  /** The first step that differs: 0 for the beginning, and the last step if only the result of the claim differs. */
  readonly step: number;

  constructor(code: string, message: string, step: number) {
    super(code, message);
    this.step = step;
  }
}

/** A trace, and the difference to the current protocol, if there is one. */
export interface OpenedTrace {
  readonly trace: Trace;
  readonly difference: { readonly step: number; readonly words: string } | null;
}

/**
 * The complete trace of a file. If the current reducers do something else, this is the trace as the file has it.
 *
 * @throws InputError like {@link retaken}, but not for a {@link TraceDifference}
 */
export function opened(file: TraceFile, model: Model, path: string): OpenedTrace {
  try {
    return { trace: retaken(file, model, path), difference: null };
  } catch (error) {
    if (!(error instanceof TraceDifference)) throw error;
    // No reducer has confirmed the rest of the file, and it is shown all the same.
    const problem =
      findMismatch(v.object({ scenario: scenarioSchema }), file) ?? findStrangeProcess(file.trace, file.scenario.nodes);
    if (problem !== undefined) throw refuseShape(path, problem);
    const { step, message } = error;
    // Leave out the name of the file, which is known, and the remedy, which is for edited files.
    const [what = "", why = ""] = message.replace(`${path}: `, "").split("\n");
    const words = why === "" || why === remedy || why.startsWith("Write") ? what : why;
    return { trace: file.trace, difference: { step, words: abridge(words) } };
  }
}

/** Replays a run whose last step threw. */
function retakeException({ scenario, parameters, trace }: TraceFile, model: Model, path: string): Trace {
  const found = retake(catchExceptions(model, scenario), scenario, scheduleOf(trace), { parameters });
  const { trace: shown, message } = hideException(found.trace);
  if (message === undefined && found.refused === null) {
    throw new TraceDifference(
      "trace-claim",
      `${path}: its last step does not throw any more\nWrite the trace anew.`,
      trace.steps.length,
    );
  }
  checkSteps(trace, { ...found, trace: shown }, path);
  return shown;
}

/**
 * Replays the trace of a file with the current reducers of `model`.
 *
 * @param path - the file, for messages
 * @throws InputError with a code `trace-…` if the file belongs to another protocol, if a step is impossible or has
 * another result than in the file (with the step and the reason), or if the claim is not decided at its end
 */
export function retaken(file: TraceFile, model: Model, path: string): Trace {
  const { protocol, claim, kind, claims, scenario, parameters, trace } = file;
  const { name } = model.protocol;
  if (name !== protocol) {
    throw new InputError(
      "trace-protocol",
      `${path} is a trace of the protocol ${protocol}, and this is the protocol ${name}\nName the file or the algorithm that it belongs to: interregnum replay ${path} --model ./file.ts`,
    );
  }
  if (claim === noStepThrows && !model.claims.some((one) => one.name === claim))
    return retakeException(file, model, path);
  const own = withWitnesses(model.claims);
  const missing = [claim, ...claims].find((wanted) => !own.some((other) => other.name === wanted));
  const isOther = own.find((other) => other.name === claim)?.kind !== kind;
  if (missing !== undefined || isOther) {
    throw new TraceDifference(
      "trace-claim",
      missing === undefined
        ? `${path}: “${claim}” is not of the kind ${kind} any more\nWrite the trace anew.`
        : `${path}: ${name} has no claim “${missing}”\nWrite the trace anew, or give the model that claim back.`,
      0,
    );
  }
  const { repeatsFrom, epochsRise, saturation } = trace;
  const isEndless = livenessKinds.some((endless) => endless === kind);
  const endless = {
    claim,
    ...(repeatsFrom === undefined ? {} : { repeatsFrom }),
    ...(file.fairness === undefined ? {} : { fairness: file.fairness }),
    epochsRise: (epochsRise ?? 0) > 0,
    ...(saturation && { saturation }),
  };
  let found: Retaken;
  try {
    found = retake(model, scenario, scheduleOf(trace), { claims, parameters, ...(isEndless ? { endless } : {}) });
  } catch (error) {
    // The explorer does not know that the scenario and the parameters are from a file.
    if (error instanceof InputError) error.message = `${path}: ${error.message}`;
    throw error;
  }
  checkSteps(trace, found, path);
  checkEnd(file, found, model, path);
  return {
    ...found.trace,
    ...(repeatsFrom === undefined ? {} : { repeatsFrom }),
    ...(epochsRise && { epochsRise }),
    ...(saturation && { saturation }),
  };
}

const remedy = "The file was changed, or the protocol was: write the trace anew.";

function checkSteps(trace: Trace, found: Retaken, path: string): void {
  const { refused } = found;
  if (refused?.step === 0) {
    throw new InputError("trace-impossible", `${path}: it cannot begin like this: ${refused.why}\n${remedy}`);
  }
  checkState("the beginning is another one", trace.initial, found.trace.initial, path, 0);
  if (trace.isOneOfSeveral !== found.trace.isOneOfSeveral) {
    const are = found.trace.isOneOfSeveral === true ? "several initial states" : "one initial state";
    throw new TraceDifference("trace-differs", `${path}: the protocol has ${are} now\n${remedy}`, 0);
  }
  for (const [index, taken] of found.trace.steps.entries()) {
    const { effects, after, ...told } = trace.steps[index]!;
    const what = `step ${told.step} (${actionInWords(told.action)}) comes to something else`;
    if (canonical(effects) !== canonical(taken.effects)) {
      const now = `the protocol answers with the effects ${inWords(taken.effects)}, and the file has ${inWords(effects)}`;
      throw new TraceDifference("trace-differs", `${path}: ${what}\n${now}.\n${remedy}`, told.step);
    }
    checkState(what, after, taken.after, path, told.step);
  }
  if (refused === null) return;
  const { action } = trace.steps[refused.step - 1]!;
  throw new InputError(
    "trace-impossible",
    `${path}: step ${refused.step} (${actionInWords(action)}) is impossible: ${refused.why}\n${remedy}`,
  );
}

function checkState(what: string, told: Snapshot, found: Snapshot, path: string, step: number): void {
  if (canonical(told) === canonical(found)) return;
  // Use the names of processes as keys, so that a difference names its process.
  const named = ({ processes, ...rest }: Snapshot): unknown => ({
    ...Object.fromEntries(processes.map(({ process, ...parts }) => [`process ${process}`, parts])),
    ...rest,
  });
  const [first = "its processes are told in another order"] = changes(named(told), named(found));
  throw new TraceDifference(
    "trace-differs",
    `${path}: ${what}\nFrom the file to what the protocol does: ${first}.\n${remedy}`,
    step,
  );
}

function checkEnd(
  { claim, kind, trace }: TraceFile,
  { decided, doubt }: Retaken,
  { epochs }: Model,
  path: string,
): void {
  const { steps, initial, repeatsFrom, epochsRise: rise } = trace;
  const states = [initial, ...steps.map(({ after }) => after)];
  if (rise !== undefined && epochs === undefined) {
    throw new TraceDifference(
      "trace-end",
      `${path}: “epochsRise” is ${rise}, and the protocol declares no epochs that could rise\n${remedy}`,
      steps.length,
    );
  }
  // With merged gaps, `doubt` says whether the run is back.
  if (
    repeatsFrom !== undefined &&
    trace.saturation === undefined &&
    !isBack(states[repeatsFrom]!, states.at(-1)!, { rise, epochs })
  ) {
    throw new TraceDifference(
      "trace-end",
      `${path}: the state after its last step is not the one after step ${repeatsFrom} once more\n${remedy}`,
      steps.length,
    );
  }
  if (doubt === null) return;
  if (doubt !== undefined) {
    throw new TraceDifference(
      "trace-end",
      `${path}: “${claim}” is not violated by it: ${doubt}\n${remedy}`,
      steps.length,
    );
  }
  if (decided.some((decision) => decision.claim === claim && decision.step === steps.length)) return;
  const earlier = decided.find((decision) => decision.claim === claim);
  const verb = kind === "sometimes" ? "is seen" : "is violated";
  const what =
    earlier === undefined
      ? `“${claim}” ${verb} nowhere in it`
      : `“${claim}” ${verb} after step ${earlier.step} already`;
  throw new TraceDifference("trace-end", `${path}: ${what}, and it should be at its end\n${remedy}`, steps.length);
}
