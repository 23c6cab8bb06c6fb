/**
 * The trace file: a trace as JSON, with everything that is needed to replay it.
 * `version` is increased if older readers would misread a file.
 *
 * | field | content |
 * |---|---|
 * | `format` | `"interregnum-trace"` |
 * | `version` | 1 |
 * | `model` | the name of a built-in algorithm, or the path of a file relative to the directory of this one |
 * | `protocol` | the name that the protocol gives itself |
 * | `claim`, `kind` | the claim that the trace violates or, for the kind `sometimes`, meets |
 * | `claims` | the claims that were explored: their history variables are part of the states |
 * | `scenario`, `parameters` | the scenario, and the parameters of the model |
 * | `fairness` | the fairness assumptions of an infinite run; absent for other claims, and if there are none |
 * | `trace` | the initial state, the names of the processes, and each step with its effects and the state after it |
 */

import type { Fairness } from "../../../spec/fairness.ts";
import type { Scenario, Trace, Verdict } from "../../checker/index.ts";

/** The content of a trace file. */
export interface TraceFile {
  readonly format: typeof traceFormat;
  readonly version: typeof traceVersion;
  readonly model: string;
  readonly protocol: string;
  readonly claim: string;
  readonly kind: Verdict["kind"];
  readonly claims: readonly string[];
  readonly scenario: Scenario;
  readonly parameters: unknown;
  readonly fairness?: Fairness;
  readonly trace: Trace;
}

export const traceFormat = "interregnum-trace";
export const traceVersion = 1;

/** The text of a trace file. */
export function writtenTrace(content: Omit<TraceFile, "format" | "version">): string {
  return `${JSON.stringify({ format: traceFormat, version: traceVersion, ...content }, null, 2)}\n`;
}
