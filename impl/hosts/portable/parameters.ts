/** The parameters of the default algorithm as a program gives them: only those that differ, and with names. */
import type { ProductionParameters } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "./error.ts";
import { numberOf } from "./names.ts";

/** The parameters of the default algorithm. Those that are left out keep their defaults. */
export interface DefaultParameters extends Partial<Omit<ProductionParameters, "priority" | "learners" | "witnesses">> {
  /** The priority of a process as the leader, by its name or number: a whole number from 0, which is the default. */
  readonly priority?: Readonly<Record<ProcessId | string, number>>;
  /** The names or numbers of processes that follow without a vote, and never lead. */
  readonly learners?: readonly (ProcessId | string)[];
  /** The names or numbers of processes that vote, but never lead. */
  readonly witnesses?: readonly (ProcessId | string)[];
}

/**
 * Fills in the defaults, and replaces names by numbers. The algorithm finds all other mistakes.
 *
 * @param listed - the names or numbers of all processes
 * @throws HostError `option`
 */
export function completeParameters(given: unknown, defaults: unknown, listed: readonly string[]): unknown {
  if (!isRecord(given)) refuse("parameters is no object\nGive those that differ, such as { leaderLease: true }.");
  const parameters: Record<string, unknown> = { ...Object(defaults) };
  for (const [key, value] of Object.entries(given)) {
    const toNumber = (name: unknown): unknown => {
      if (typeof name !== "string") return name;
      if (listed.map(numberOf).includes(numberOf(name))) return numberOf(name);
      // The algorithm refuses an unknown number itself.
      if (String(numberOf(name)) === name) return name;
      refuse(`parameters.${key} names ${JSON.stringify(name)}, which is no process\nGive one of ${listed.join(", ")}.`);
    };
    if (["learners", "witnesses"].includes(key) && Array.isArray(value)) parameters[key] = value.map(toNumber);
    else if (["priority", "log"].includes(key) && isRecord(value)) {
      parameters[key] = Object.fromEntries(Object.entries(value).map(([name, each]) => [toNumber(name), each]));
    } else if (value !== undefined) parameters[key] = value;
  }
  return parameters;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function refuse(what: string): never {
  throw new HostError("option", `createElector: ${what}`);
}
