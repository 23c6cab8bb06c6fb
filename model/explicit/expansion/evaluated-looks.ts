import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { type Arena, type ArenaArray, ArenaCopy } from "../../util/webassembly/arena.ts";
import { finished, hashFactors, hashFinish } from "../visited/hash.ts";

/**
 * What claims could see of the states that were evaluated so far: everything but the timers, and
 * messages only if a claim has read some.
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

  readonly #space: StateSpace<V>;
  readonly #arena: Arena;
  /** The looks. Each consists of a number for each of {@link parts}, and the environment plus one. */
  #entries: ArenaArray;
  /** The look that is added, and the factors of its hash. */
  #look!: Int32Array;
  #factors!: Int32Array;
  #added = 0;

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

  /** Adds the look of a state that was evaluated. If {@link parts} changes, {@link test} gives other code from then on. */
  add(state: Int32Array): void {
    const { cells, evaluator, size } = this.#space;
    if (evaluator.reads.inboxOf >= 0 && this.parts.length === size) {
      this.parts = [...this.parts, ...cells.tables.map(({ inboxOf }) => new ArenaCopy(this.#arena, inboxOf))];
      this.refresh();
      this.#clear(fewestLooks);
    }
    const looks = this.#places;
    if (++this.#added * 2 > looks && looks < mostLooks) this.#clear(looks * 4);
    const look = this.#look;
    let hash = 0;
    for (let i = 0; i < look.length; i++) {
      look[i] = i < this.parts.length ? this.parts[i]!.array.values[state[i % size]!]! : state[size]! + 1;
      hash = (hash + Math.imul(look[i]! + 1, this.#factors[i]!)) | 0;
    }
    const place = finished(hash) & (this.#places - 1);
    this.#entries.values.set(look, place * look.length);
  }

  /** What the code of {@link test} needs, by name. */
  parameters(): readonly (readonly [name: string, value: number])[] {
    return [
      ["looksAt", this.#entries.at],
      ["lastLook", this.#places - 1],
      ...this.parts.map(({ array }, i) => [`part${i}At`, array.at] as const),
    ];
  }

  /**
   * Code that looks up the state whose cells and environment are the variables `c0`, `c1` ... and `e`, and runs
   * `otherwise` if there is no such look.
   */
  test(otherwise: string): string {
    const { size } = this.#space;
    const names = [...this.parts.map((_, i) => `look${i}`), "look"];
    const parts = this.parts.map((_, i) => `look${i} = part${i}[c${i % size}]`);
    const terms = names.map((name, i) => `Math.imul(${name} + 1, ${this.#factors[i]})`);
    const differences = names.map((name, i) => `(looks[place + ${i}] ^ ${name})`);
    return `const ${parts.join(", ")}, look = e + 1;
  let hash = ${terms.join(" + ")};
  ${hashFinish}
  const place = (hash & lastLook) * ${names.length};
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
    this.#added = 0;
  }
}

/** How many looks the table has room for at first, and at most: up to 4 MB for three processes. */
const fewestLooks = 1 << 10;
const mostLooks = 1 << 18;
