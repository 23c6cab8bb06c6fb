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

/** A process learns no further names once it knows this many. */
const mostNames = 1_000;

/** The names of the processes by their numbers. */
export class Names {
  readonly #names: Map<ProcessId, string>;

  constructor(names: readonly string[]) {
    this.#names = new Map(names.map((name) => [numberOf(name), name]));
  }

  of(id: ProcessId): string {
    return this.#names.get(id) ?? String(id);
  }

  /** The names of these processes as a text, in the order of the alphabet. */
  list(ids: readonly ProcessId[]): string {
    const names = ids.map((id) => this.of(id));
    return names.sort().join(", ");
  }

  has(id: ProcessId): boolean {
    return this.#names.has(id);
  }

  /** Whether a name from another process is valid, and there is room for it. */
  mayAdd(name: string): boolean {
    const id = numberOf(name);
    return Number.isSafeInteger(id) && id >= 1 && (this.has(id) || this.#names.size < mostNames);
  }

  add(name: string): void {
    this.#names.set(numberOf(name), name);
  }
}

/** A text that tells this use of a name from every other one. It need not be secret. */
export function drawToken(): string {
  return [Math.random(), Math.random()].map((chance) => chance.toString(36).slice(2, 10)).join("");
}
