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

import { livenessKinds } from "../../../spec/claim.ts";
import type { Fairness } from "../../../spec/fairness.ts";
import { type Action, canonical, InputError, type Scenario, type Trace, type Verdict } from "../../checker/index.ts";
import { completeFairness } from "../../checker/semantics/check-fairness.ts";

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

/**
 * Reads the text of a trace file. {@link retaken} checks whether its steps are
 * possible.
 *
 * @param path - the file, for messages
 * @throws InputError with a code `trace-…` if it is not a trace file, has another version, or has a wrong shape
 */
export function readTrace(text: string, path: string): TraceFile {
  const content = parsed(text, path);
  if (!isObject(content) || content["format"] !== traceFormat) {
    throw new InputError(
      "trace-format",
      `${path} is no trace file\nIt must be JSON with "format": "${traceFormat}": write one with interregnum check … --trace json --trace-out FILE.`,
    );
  }
  if (content["version"] !== traceVersion) {
    throw new InputError(
      "trace-version",
      `${path} is a trace file of version ${JSON.stringify(content["version"])}, and this interregnum reads version ${traceVersion}\nWrite it anew with this interregnum.`,
    );
  }
  const problem = problemOf(content);
  if (problem !== undefined) {
    throw new InputError("trace-shape", `${path}: ${problem}\nWrite it anew, or undo what was changed in it.`);
  }
  return content as unknown as TraceFile;
}

function parsed(text: string, path: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch (error) {
    throw new InputError(
      "trace-json",
      `${path} is not JSON: ${(error as SyntaxError).message}\nGive a file that interregnum check … --trace json wrote.`,
    );
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** Checks the shape of a trace file. Returns the problem, or undefined if there is none. */
function problemOf(content: Fields): string | undefined {
  for (const name of ["model", "protocol", "claim", "kind"]) {
    if (typeof content[name] !== "string") return `“${name}” is no text`;
  }
  const { claims, scenario, trace } = content;
  if (!Array.isArray(claims) || !claims.every((name) => typeof name === "string"))
    return "“claims” is no list of names";
  const { claim } = content;
  if (!claims.includes(claim as string)) return `“claims” does not have the claim “${claim}”, which the trace is about`;
  if (!isObject(scenario) || !isObject(scenario["bounds"])) return "“scenario” is no scenario with bounds";
  if (!("parameters" in content)) return "“parameters” is missing";
  if (!isObject(trace) || !Array.isArray(trace["steps"])) return "“trace” has no list of steps";
  const { names = {} } = trace;
  if (!isObject(names) || !Object.values(names).every((name) => typeof name === "string"))
    return "“names” of the trace is no object with a name for each process";
  if (!isSnapshot(trace["initial"])) return "“trace” has no initial state";
  const steps = trace["steps"] as readonly unknown[];
  const { repeatsFrom } = trace;
  if (
    repeatsFrom !== undefined &&
    !(Number.isInteger(repeatsFrom) && Number(repeatsFrom) >= 0 && Number(repeatsFrom) <= steps.length)
  ) {
    return `“repeatsFrom” is ${JSON.stringify(repeatsFrom)}, and there are ${steps.length} steps`;
  }
  const { epochsRise } = trace;
  if (epochsRise !== undefined && !(Number.isInteger(epochsRise) && Number(epochsRise) > 0)) {
    return `“epochsRise” is ${JSON.stringify(epochsRise)}, and is by how much epochs are higher each time round: 1 or more`;
  }
  const endless = problemOfEndless(content, trace);
  if (endless !== undefined) return endless;
  for (const [index, step] of steps.entries()) {
    const problem = problemOfStep(step, index + 1);
    if (problem !== undefined) return `step ${index + 1}: ${problem}`;
  }
  return undefined;
}

/** Checks the fields that only infinite runs have. Returns the problem, or undefined if there is none. */
function problemOfEndless({ kind, fairness }: Fields, { repeatsFrom, epochsRise }: Fields): string | undefined {
  const isEndless = livenessKinds.some((endless) => endless === kind);
  if (repeatsFrom !== undefined && (!isEndless || kind === "recoverable")) {
    return `“repeatsFrom” is only for claims about infinite runs, and this claim is of the kind ${kind}`;
  }
  if (epochsRise !== undefined && repeatsFrom === undefined) return "“epochsRise” is there without “repeatsFrom”";
  if (fairness === undefined) return undefined;
  if (!isEndless) return `“fairness” is only for claims about infinite runs, and this claim is of the kind ${kind}`;
  try {
    completeFairness(fairness, "“fairness”");
    return undefined;
  } catch (error) {
    return (error as InputError).message;
  }
}

function problemOfStep(step: unknown, number: number): string | undefined {
  if (!isObject(step)) return "it is no object";
  if (step["step"] !== number) return `it has the number ${JSON.stringify(step["step"])}`;
  if (!isSnapshot(step["after"])) return "there is no state after it";
  const { effects, action } = step;
  if (!Array.isArray(effects) || !effects.every(isObject)) return "“effects” is no list of effects";
  if (!isObject(action)) return "there is no action";
  const { type, ...fields } = action;
  const wanted =
    typeof type === "string" && Object.hasOwn(fieldsOf, type) ? fieldsOf[type as Action["type"]] : undefined;
  if (wanted === undefined) return `${JSON.stringify(type)} is no type of action`;
  if (canonical(Object.keys(fields).sort()) !== canonical([...wanted].sort())) {
    return `an action of type ${JSON.stringify(type)} has ${wanted.length === 0 ? "no fields" : `the fields ${wanted.join(", ")}`}`;
  }
  return undefined;
}

/** The fields of each action in addition to its type. */
const fieldsOf: Readonly<Record<Action["type"], readonly string[]>> = {
  start: ["process"],
  deliver: ["process", "from", "message"],
  duplicate: ["process", "from", "message"],
  drop: ["process", "from", "message", "cause"],
  timeout: ["process", "timer"],
  request: ["process", "request"],
  tick: [],
  lateTick: [],
  missedTick: ["process"],
  extraTick: ["process"],
  tornStep: ["process", "step", "sent", "of"],
  lostWrite: ["process"],
  crash: ["process"],
  restart: ["process"],
  amnesia: ["process"],
  cut: ["sides"],
  heal: [],
};

function isSnapshot(value: unknown): boolean {
  if (!isObject(value) || !Array.isArray(value["processes"])) return false;
  return value["processes"].every((process: unknown) => {
    return isObject(process) && Number.isInteger(process["process"]) && isObject(process["timers"]);
  });
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
