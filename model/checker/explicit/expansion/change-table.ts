import type { Arena, ArenaArray } from "../../util/webassembly/arena.ts";

/**
 * The environments after changes that claims about steps or history variables read, in the form in which
 * compiled code looks them up: otherwise it would call the evaluator for each transition.
 */
export class ChangeTable {
  /**
   * By change and environment: the environment afterwards. There is no entry as long as claims must be evaluated in
   * such a step. Change 0 marks a free entry. An entry has {@link width} integers.
   */
  entries: ArenaArray;
  readonly #arena: Arena;
  #size = 0;

  constructor(arena: Arena) {
    this.#arena = arena;
    this.entries = arena.array(width * 1024);
  }

  /** Adds an entry that is not there yet. */
  add(change: number, environment: number, after: number): void {
    if (++this.#size * 2 * width > this.entries.values.length) this.#grow();
    this.#put(change, environment, after);
  }

  #put(change: number, environment: number, after: number): void {
    const { values } = this.entries;
    const at = this.#slot(change, environment) * width;
    values[at] = change;
    values[at + 1] = environment;
    values[at + 2] = after;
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
const width = 3;
const changeFactor = 0x9e3779b1;
const environmentFactor = 0x85ebca6b;

/**
 * Code that sets the variable `ne` to what `changes`, which are the entries, have for the variables `change` and
 * `ne`. It runs `otherwise` if there is no entry. `lastChange` is the number of the last entry.
 */
export function changeLookUp(otherwise: string): string {
  return `
      for (let slot = (Math.imul(change, ${changeFactor}) ^ Math.imul(ne, ${environmentFactor})) >>> 8; 1; slot++) {
        const entry = (slot & lastChange) * ${width};
        if ((changes[entry] ^ change | changes[entry + 1] ^ ne) === 0) { ne = changes[entry + 2]; break; }
        if (changes[entry] === 0) { ${otherwise} break; }
      }`;
}

/** The number of the last entry, as compiled code needs it. */
export function lastEntry({ entries }: ChangeTable): number {
  return entries.values.length / width - 1;
}
