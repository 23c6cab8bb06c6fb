/**
 * Notices a list that keeps getting longer, such as a log with an entry for each leader. Merged gaps do not shorten it,
 * so the graph would only end at its limit.
 */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { measuresOf } from "../semantics/measures.ts";
import type { StateSpace } from "../state-space/state-space.ts";

/** A list that gains more entries than this is taken to have no end. */
export const mostListEntries = 24;

/** The lengths that the lists in the states of processes have had. */
export class Lengths {
  readonly #space: StateSpace<Vocabulary>;
  readonly #byField = new Map<string, Set<number>>();
  /** The number of states that were measured. */
  #measured = 0;

  constructor(space: StateSpace<Vocabulary>) {
    this.#space = space;
  }

  /** Measures the new states. A long list with a fixed length does not count. */
  keepGrowing(): boolean {
    const { locals } = this.#space.protocol;
    for (; this.#measured < locals.size; this.#measured++) {
      for (const [field, length] of measuresOf(locals.value(this.#measured))) {
        if (!/(^|\.)(length|size)$/.test(field)) continue;
        const lengths = this.#byField.get(field) ?? new Set();
        this.#byField.set(field, lengths.add(length));
      }
    }
    // An empty list has a length, too.
    return [...this.#byField.values()].some(({ size }) => size > mostListEntries + 1);
  }
}
