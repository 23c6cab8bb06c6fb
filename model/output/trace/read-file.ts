/** Reads a trace file. It is apart from `file.ts`, so that a command that only writes traces loads no schema. */
import * as v from "valibot";
import { livenessKinds } from "../../../spec/claim.ts";
import { InputError } from "../../checker/index.ts";
import { completeFairness } from "../../checker/semantics/check-fairness.ts";
import { shown } from "../../checker/util/errors.ts";
import { findMismatch, name, parseJson, recordOf } from "../input/json.ts";
import { type TraceFile, traceFormat, traceVersion } from "./file.ts";
import { kindSchema, traceSchema } from "./schemas.ts";

const heading = v.object({ format: v.literal(traceFormat), version: v.optional(v.unknown()) });

/** The explorer checks the scenario and the fairness, with error codes of their own. */
const fileSchema = v.object({
  ...v.entriesFromList(["model", "protocol", "claim"], name),
  kind: kindSchema,
  claims: v.array(name),
  scenario: v.object({ bounds: recordOf(v.unknown()) }),
  parameters: v.unknown(),
  trace: traceSchema,
});

/**
 * Reads the text of a trace file. `retaken` checks whether its steps are possible.
 *
 * @param path - the file, for messages
 * @throws InputError with a code `trace-…` if it is not a trace file, has another version, or has a wrong shape
 */
export function readTrace(text: string, path: string): TraceFile {
  const content = parseFile(text, path);
  if (!v.is(heading, content)) {
    throw new InputError(
      "trace-format",
      `${path} is no trace file\nIt must be JSON with "format": "${traceFormat}": write one with interregnum check … --trace json --trace-out FILE.`,
    );
  }
  if (content.version !== traceVersion) {
    throw new InputError(
      "trace-version",
      `${path} is a trace file of version ${shown(content.version)}, and this interregnum reads version ${traceVersion}\nWrite it anew with this interregnum.`,
    );
  }
  const file = content as TraceFile;
  const problem = findMismatch(fileSchema, file) ?? findContradiction(file) ?? checkEndless(file);
  if (problem !== undefined) throw refuseShape(path, problem);
  return file;
}

/** The error for a trace file with a wrong shape. */
export function refuseShape(path: string, problem: string): InputError {
  return new InputError("trace-shape", `${path}: ${problem}\nWrite it anew, or undo what was changed in it.`);
}

function parseFile(text: string, path: string): unknown {
  try {
    return parseJson(text);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new InputError(
      "trace-json",
      `${path} is not JSON: ${error.message.replaceAll(/\s+/g, " ")}\nGive a file that interregnum check … --trace json wrote.`,
    );
  }
}

/** Compares fields with each other. Returns the problem, or undefined if there is none. */
function findContradiction({ claim, claims, trace: { steps, repeatsFrom = 0 } }: TraceFile): string | undefined {
  if (!claims.includes(claim)) return `“claims” does not have the claim “${claim}”, which the trace is about`;
  if (repeatsFrom > steps.length) return `“repeatsFrom” is ${repeatsFrom}, and there are ${steps.length} steps`;
  const wrong = steps.findIndex(({ step }, index) => step !== index + 1);
  return wrong < 0 ? undefined : `step ${wrong + 1}: it has the number ${steps[wrong]!.step}`;
}

/** Checks the fields that only infinite runs have. Returns the problem, or undefined if there is none. */
function checkEndless({
  kind,
  fairness,
  trace: { repeatsFrom, epochsRise, saturation },
}: TraceFile): string | undefined {
  const isEndless = livenessKinds.some((endless) => endless === kind);
  if (repeatsFrom !== undefined && (!isEndless || kind === "recoverable")) {
    return `“repeatsFrom” is only for claims about infinite runs, and this claim is of the kind ${kind}`;
  }
  if (epochsRise !== undefined && repeatsFrom === undefined) return "“epochsRise” is there without “repeatsFrom”";
  if (saturation !== undefined && (!isEndless || epochsRise !== undefined))
    return "“saturation” is only for claims about infinite runs, and not beside “epochsRise”";
  if (fairness === undefined) return undefined;
  if (!isEndless) return `“fairness” is only for claims about infinite runs, and this claim is of the kind ${kind}`;
  try {
    completeFairness(fairness, "“fairness”");
    return undefined;
  } catch (error) {
    return (error as InputError).message;
  }
}
