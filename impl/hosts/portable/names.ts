/** Converts names of processes to numbers, which algorithms use, and back to names, which people read. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { computeSha256 } from "./sha256.ts";

/**
 * The number by which algorithms, events and requests know a process: the reverse of an elector's `nameOf`.
 *
 * @remarks
 * For `"3"` it is 3. For any other name it is computed from the name, so it does not depend on the other processes, and
 * is the same in every release.
 *
 * The numbers of names have 48 bits and are above 2^47, so they differ from numbers that people
 * choose. The probability that two of a thousand names have the same number is 1 in 10^8.
 *
 * @throws HostError `option` if the name is neither a text nor a number
 * @example
 * ```ts
 * import { numberOf } from "interregnum/hosts/portable";
 *
 * numberOf("web-0"); // 170316840493222
 * numberOf("3"); // 3
 * ```
 */
export function numberOf(name: string | number): ProcessId {
  if (typeof name !== "string" && typeof name !== "number") {
    throw new HostError(
      "option",
      `numberOf: the name is ${String(name)}\nGive the name of a process, such as "web-0".`,
    );
  }
  if (typeof name === "number" || (name.trim() !== "" && !Number.isNaN(Number(name)))) return Number(name);
  const [high, low] = computeSha256(name);
  return 2 ** 47 + ((high! * 2 ** 16 + (low! >>> 16)) % 2 ** 47);
}

/** What may be the number of a name. As part of a word or a path it must stay: the file of a process has that name. */
const longNumbers = /(?<![\w/\\-])\d{15}(?!\w)/g;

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

  /** A text of the host, with names in place of their numbers. Another process may list a name that this one lacks. */
  showInText(text: string): string {
    return text.replace(longNumbers, (digits) => {
      const id = Number(digits);
      const isOfName = id >= 2 ** 47 && id < 2 ** 48;
      return this.#names.get(id) ?? (isOfName ? "(unknown name)" : digits);
    });
  }

  /**
   * Puts names in place of their numbers in an error and its causes. Every error and warning of an elector passes here,
   * since an algorithm knows only numbers. The error stays the same object, so a program can still recognise its own.
   */
  showInError<Thrown>(error: Thrown, seen: Set<unknown> = new Set()): Thrown {
    if (typeof error === "string") return this.#showKnown(error) as Thrown;
    if (typeof error !== "object" || error === null || seen.has(error)) return error;
    seen.add(error);
    for (const field of ["message", "stack", "cause"]) {
      const before: unknown = Reflect.get(error, field);
      const isOfHost = error instanceof HostError && typeof before === "string";
      const value = isOfHost ? this.showInText(before) : this.showInError(before, seen);
      if (value !== before) Reflect.defineProperty(error, field, { value, writable: true, configurable: true });
    }
    return error;
  }

  /** In the text of a program, an unknown number may be anything, such as the id of an order. */
  #showKnown(text: string): string {
    return text.replace(longNumbers, (digits) => this.#names.get(Number(digits)) ?? digits);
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
