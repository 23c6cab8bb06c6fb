import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { type Arena, type ArenaArray, ArenaCopy } from "../../util/webassembly/arena.ts";
import { hashFactors } from "../visited/hash.ts";

/**
 * What claims could see of the states that were evaluated so far: everything but the timers, and
 * messages and faults only if a claim has read them.
 *
 * @remarks
 * All open claims were evaluated on these states, so they decide nothing in a state that looks the
 * same. Each look has one place in the table, and overwrites what was there. So a state is at worst
 * evaluated again. Searches whose claims read messages or faults take half the time: token ring with
 * late messages, Bully with two crashes.
 */
export class EvaluatedLooks<V extends Vocabulary> {
  /** Numbers by cell: the observation at each position, then perhaps the inbox at each position. */
  parts: readonly ArenaCopy[];
  /** It grows whenever {@link test} gives other code. */
  version = 0;

  readonly #space: StateSpace<V>;
  readonly #arena: Arena;
  /** The looks. Each consists of a number for each of {@link parts}, and the history values plus one. */
  #entries: ArenaArray;
  /** The look that is added, and the factors of its hash. */
  #look!: Int32Array;
  #factors!: Int32Array;
  /** How many of the last bits of a hash are no part of its place. */
  #spareBits = 0;
  #added = 0;
  /** Whether the whole environment stands for the history values. */
  #hasFaults = false;

  constructor(space: StateSpace<V>, arena: Arena) {
    this.#space = space;
    this.#arena = arena;
    this.#entries = arena.array(1);
    this.parts = space.cells.tables.map(({ observation }) => new ArenaCopy(arena, observation));
    this.#clear(fewestLooks);
  }

  /** Reads what is new of the cells. */
  refresh(): void {
    for (const part of this.parts) part.refresh();
  }

  /** Adds the look of a state that was evaluated. */
  add(state: Int32Array): void {
    const { environments, evaluator, size } = this.#space;
    const lacksInboxes = evaluator.reads.inboxOf >= 0 && this.parts.length === size;
    if (lacksInboxes || evaluator.dependsOnFaults !== this.#hasFaults) this.#seeMore(lacksInboxes);
    if (++this.#added * 4 > this.#places && this.#places < mostLooks) this.#grow();
    const { parts } = this;
    for (let i = 0; i < parts.length; i++) this.#look[i] = parts[i]!.array.values[state[i % size]!]!;
    this.#look[parts.length] = (this.#hasFaults ? state[size]! : environments.historyValues[state[size]!]!) + 1;
    this.#put(this.#look, 0);
  }

  #seeMore(addsInboxes: boolean): void {
    const { cells, evaluator } = this.#space;
    if (addsInboxes) {
      this.parts = [...this.parts, ...cells.tables.map(({ inboxOf }) => new ArenaCopy(this.#arena, inboxOf))];
    }
    this.#hasFaults = evaluator.dependsOnFaults;
    this.version++;
    this.refresh();
    this.#clear(fewestLooks);
  }

  /** Stores the look that begins at `source[at]`. */
  #put(source: Int32Array, at: number): void {
    const { length } = this.#look;
    let hash = 0;
    for (let i = 0; i < length; i++) hash = (hash + Math.imul(source[at + i]!, this.#factors[i]!)) | 0;
    const place = (hash >>> this.#spareBits) * length;
    for (let i = 0; i < length; i++) this.#entries.values[place + i] = source[at + i]!;
  }

  #grow(): void {
    const old = this.#entries.values.slice();
    const { length } = this.#look;
    this.#clear(this.#places * 4);
    for (let at = 0; at < old.length; at += length) if (old[at + length - 1] !== 0) this.#put(old, at);
  }

  /** What the code of {@link test} needs, by name. */
  parameters(): readonly (readonly [name: string, value: number])[] {
    return [
      ["looksAt", this.#entries.at],
      ["spareBits", this.#spareBits],
      ...this.parts.map(({ array }, i) => [`part${i}At`, array.at] as const),
    ];
  }

  /**
   * Code that looks up the state whose cells, environment and history values are the variables `c0`, `c1` ..., `e` and
   * `history`, and runs `otherwise` if there is no such look.
   */
  test(otherwise: string): string {
    const { size } = this.#space;
    const names = [...this.parts.map((_, i) => `look${i}`), "look"];
    const parts = this.parts.map((_, i) => `look${i} = part${i}[c${i % size}]`);
    const terms = names.map((name, i) => `Math.imul(${name}, ${this.#factors[i]})`);
    const differences = names.map((name, i) => `(looks[place + ${i}] ^ ${name})`);
    return `const ${parts.join(", ")}, look = ${this.#hasFaults ? "e" : "history"} + 1;
  const place = (${terms.join(" + ")} >>> spareBits) * ${names.length};
  if ((${differences.join(" | ")}) !== 0) ${otherwise}`;
  }

  /** How many looks the table has room for. */
  get #places(): number {
    return this.#entries.values.length / this.#look.length;
  }

  #clear(looks: number): void {
    const length = this.parts.length + 1;
    this.#entries.discard();
    this.#entries = this.#arena.array(looks * length);
    this.#look = new Int32Array(length);
    this.#factors = Int32Array.from(hashFactors(length));
    this.#spareBits = Math.clz32(looks - 1);
    this.#added = 0;
  }
}

/** How many looks the table has room for at first, and at most: up to 4 MB for three processes. */
const fewestLooks = 1 << 12;
const mostLooks = 1 << 18;
