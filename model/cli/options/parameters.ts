/** The option `--set`, which changes the parameters of a model. */

import type { Model } from "../../../spec/model.ts";
import { fillParameters } from "../../../spec/parameters.ts";
import { rows } from "../../catalogue/rows.ts";
import { InputError } from "../../checker/index.ts";
import { insteadOf } from "../../output/text/words.ts";

/**
 * The model's parameters with the changes from `--set`.
 *
 * @remarks
 * A value is read as JSON or, if it is not JSON, as a bare word. It must have the
 * same type as the value that it replaces, unless that is null. Without this check, a mistyped
 * boolean would be a string, and every string is true. Only the protocol knows what null
 * means; in the built-in protocols it means every process.
 *
 * @param processes - the processes that may be listed instead of null; left out for a user's own protocol
 * @throws InputError if a parameter does not exist, or if its value has another type
 */
export function parametersFrom(
  given: Readonly<Record<string, string>>,
  { protocol, parameters }: Model,
  processes?: readonly number[],
): unknown {
  const changes = Object.entries(given);
  if (changes.length === 0) return parameters ?? null;
  // The model of a copy may lack parameters that were added to its protocol.
  const usual = fillParameters(protocol, parameters ?? null);
  const known = typeof usual === "object" && usual !== null && !Array.isArray(usual) ? usual : {};
  const changed: Record<string, unknown> = { ...known };
  // A variant in the matrix may set a parameter that is absent by default.
  const variants = rows.flatMap((row) => (row.model.protocol === protocol ? [row.parameters] : []));
  const possible: Readonly<Record<string, unknown>> = Object.assign({}, ...variants, known);
  for (const [name, text] of changes) {
    if (!Object.hasOwn(possible, name)) {
      const all = insteadOf(name, Object.keys(possible), `parameters of ${protocol.name}`);
      throw new InputError("parameter-unknown", `check: ${protocol.name} has no parameter “${name}”\n${all}`);
    }
    const before = possible[name];
    const value = readValue(text);
    if (before !== null && kindOf(value) !== kindOf(before)) {
      throw new InputError(
        "parameter-kind",
        `check: --set ${name} is ${kindOf(value)}, but ${protocol.name} needs ${kindOf(before)}\nThe default is ${JSON.stringify(before)}.`,
      );
    }
    if (before === null && value !== null && processes !== undefined) checkProcesses(name, value, processes);
    changed[name] = value;
  }
  return changed;
}

function checkProcesses(name: string, value: unknown, processes: readonly number[]): void {
  if (Array.isArray(value) && value.every((part) => processes.includes(part))) return;
  throw new InputError(
    "parameter-kind",
    `check: --set ${name} is ${JSON.stringify(value)}, but must be null or a list of processes\nnull means all processes. A list contains some of ${processes.join(", ")}, as in --set ${name}=[${processes.slice(0, 2).join(",")}].`,
  );
}

function readValue(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function kindOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "an array";
  if (typeof value === "object") return "an object";
  return `a ${typeof value}`;
}
