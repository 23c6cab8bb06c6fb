/** Converts names of processes to numbers, which algorithms use. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { computeSha256 } from "./sha256.ts";

/**
 * The number of a process. For `"3"` it is 3. For any other name it is computed from the name, so
 * it does not depend on the other processes.
 *
 * @remarks
 * The numbers of names have 48 bits and are above 2^47, so they differ from numbers that people
 * choose. The probability that two of a thousand names have the same number is 1 in 10^8.
 */
export function numberOf(name: string | number): ProcessId {
  if (typeof name === "number" || (name.trim() !== "" && !Number.isNaN(Number(name)))) return Number(name);
  const [high, low] = computeSha256(name);
  return 2 ** 47 + ((high! * 2 ** 16 + (low! >>> 16)) % 2 ** 47);
}

/** The names of the processes by their numbers. */
export class Names {
  readonly #names: ReadonlyMap<ProcessId, string>;

  constructor(names: readonly string[]) {
    this.#names = new Map(names.map((name) => [numberOf(name), name]));
  }

  of(id: ProcessId): string {
    return this.#names.get(id) ?? String(id);
  }
}

/** A text that tells this use of a name from every other one. It need not be secret. */
export function drawToken(): string {
  return [Math.random(), Math.random()].map((chance) => chance.toString(36).slice(2, 10)).join("");
}
