import type { Arena, ArenaArray } from "../../util/webassembly/arena.ts";

/**
 * The environments after changes that claims about steps or history variables read, in the form in which
 * compiled code looks them up: otherwise it would call the evaluator for each transition.
 */
export class ChangeTable {
  /**
   * By change and environment: the environment afterwards, doubled, plus one if claims must be evaluated in each such
   * step. Change 0 marks a free entry. An entry has {@link width} integers, and the last one is not used.
   */
  entries: ArenaArray;
  readonly #arena: Arena;
  #size = 0;

  constructor(arena: Arena) {
    this.#arena = arena;
    this.entries = arena.array(width * 1024);
  }

  /** Whether there is an entry for a change in an environment. */
  has(change: number, environment: number): boolean {
    return this.entries.values[this.#slot(change, environment) * width] !== 0;
  }

  add(change: number, environment: number, after: number, isEvaluated: boolean): void {
    if (++this.#size * 2 * width > this.entries.values.length) this.#grow();
    this.#put(change, environment, 2 * after + (isEvaluated ? 1 : 0));
  }

  #put(change: number, environment: number, found: number): void {
    const { values } = this.entries;
    const at = this.#slot(change, environment) * width;
    values[at] = change;
    values[at + 1] = environment;
    values[at + 2] = found;
  }

  /** Where the entry is, or the free one where it would be: the same as {@link changeLookUp}. */
  #slot(change: number, environment: number): number {
    const { values } = this.entries;
    const last = values.length / width - 1;
    let slot = (Math.imul(change, changeFactor) ^ Math.imul(environment, environmentFactor)) >>> 8;
    for (slot &= last; values[slot * width] !== 0; slot = (slot + 1) & last) {
      if (values[slot * width] === change && values[slot * width + 1] === environment) break;
    }
    return slot;
  }

  #grow(): void {
    const old = this.entries;
    this.entries = this.#arena.array(2 * old.values.length);
    const { values } = old;
    for (let at = 0; at < values.length; at += width) {
      if (values[at] !== 0) this.#put(values[at]!, values[at + 1]!, values[at + 2]!);
    }
    old.discard();
  }
}

/** How many integers an entry has. */
const width = 4;
const changeFactor = 0x9e3779b1;
const environmentFactor = 0x85ebca6b;

/**
 * Code that sets the variable `found` to what `changes`, which are the entries, have for the variables `change` and
 * `ne`. It runs `otherwise` if there is no entry. `lastChange` is the number of the last entry.
 */
export function changeLookUp(otherwise: string): string {
  return `
        let slot = (Math.imul(change, ${changeFactor}) ^ Math.imul(ne, ${environmentFactor})) >>> 8 & lastChange;
        while (changes[slot * ${width}] !== change || changes[slot * ${width} + 1] !== ne) {
          if (changes[slot * ${width}] === 0) ${otherwise}
          slot = (slot + 1) & lastChange;
        }
        const found = changes[slot * ${width} + 2];`;
}

/** The number of the last entry, as compiled code needs it. */
export function lastEntry({ entries }: ChangeTable): number {
  return entries.values.length / width - 1;
}
