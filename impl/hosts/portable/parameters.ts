/** The parameters as a program gives them: only those that differ, and with names. */
import type { ProductionParameters } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { isEqual } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "./error.ts";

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
 * Fills in the defaults. The algorithm finds all other mistakes.
 *
 * @throws HostError `option`
 */
export function completeParameters(given: unknown, defaults: unknown): unknown {
  if (!isRecord(given)) refuse("parameters is no object\nGive those that differ, such as { leaderLease: true }.");
  const present = Object.entries(given).filter(([, value]) => value !== undefined);
  return { ...Object(defaults), ...Object.fromEntries(present) };
}

/**
 * The parameters that processes compare: the given ones, each switch that is on, and each value that is not the default
 * of the protocol. So two processes with the same text run with the same values.
 */
export function stateParameters(given: unknown, filled: unknown, defaults: unknown): unknown {
  if (!isRecord(given) || !isRecord(filled)) return given;
  const added = Object.entries(filled).filter(
    ([key, value]) => value === true || !isEqual(value, Object(defaults)[key]),
  );
  return { ...given, ...Object.fromEntries(added) };
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function refuse(what: string): never {
  throw new HostError("option", `createElector: ${what}`);
}
