import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { Arena, type ArenaArray, ArenaCopy } from "../../util/webassembly/arena.ts";
import { compiled } from "../../util/webassembly/index.ts";
import { ifThereIsRoom } from "../../util/webassembly/runtime.ts";
import type { Layout, PackedStates } from "../visited/packing.ts";
import { EvaluatedLooks } from "./evaluated-looks.ts";

/**
 * Evaluates the claims for new states. After the first states, compiled code finds those for which no claim needs to be
 * evaluated any more, by their packed words.
 *
 * @remarks
 * Most claims read only statuses and leaderships. These have few combinations, so that the answers
 * fit a table. On the raft-election reference model, the filter reduces the evaluation of new
 * states from a tenth of the whole time to a fiftieth. Others read local states, messages or faults:
 * see {@link EvaluatedLooks}.
 */
export class ClaimFilter<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #evaluate: (state: Int32Array) => boolean;
  readonly #state: Int32Array;
  /** How many more states are evaluated without a filter. */
  #unfiltered: number;
  #filter: Filter<V> | null = null;

  /**
   * @param evaluate - evaluates a state, and returns whether no claim needs to be evaluated any
   *   more for states with its projections and history values
   * @param unfiltered - how many states are evaluated before code is compiled; `Infinity` if it may not be
   */
  constructor(space: StateSpace<V>, evaluate: (state: Int32Array) => boolean, unfiltered: number = usuallyUnfiltered) {
    this.#space = space;
    this.#evaluate = evaluate;
    this.#state = new Int32Array(space.size + 1);
    this.#unfiltered = unfiltered;
  }

  /** Evaluates the claims for the states from number `from` up to `to` of a partition. */
  run({ words, prefix }: PackedStates, layout: Layout, from: number, to: number): void {
    const state = this.#state;
    let at = from;
    for (; at < to && this.#isUnfiltered; at++, this.#unfiltered--) {
      layout.unpack(words, at * layout.words, prefix, state);
      this.#evaluate(state);
    }
    if (at === to) return;
    const filter = this.#filter!;
    const most = Math.floor(mostInBatch / layout.words);
    for (; at < to; at += most) {
      const end = Math.min(to, at + most);
      filter.load(words.subarray(at * layout.words, end * layout.words), layout);
      for (let next = 0; ; next++) {
        next = filter.next(next, end - at, prefix);
        if (next === end - at) break;
        layout.unpack(words, (at + next) * layout.words, prefix, state);
        filter.add(state, this.#evaluate(state));
      }
    }
  }

  /** Whether the next state is evaluated without a filter. */
  get #isUnfiltered(): boolean {
    if (this.#unfiltered === 0 && this.#filter === null) {
      this.#filter = ifThereIsRoom(() => new Filter(this.#space));
      if (this.#filter === null) this.#unfiltered = Number.POSITIVE_INFINITY;
    }
    return this.#unfiltered > 0;
  }
}

/** For how many states compiling would take longer than it saves. */
const usuallyUnfiltered = 1_000;

/** How many words are filtered at once: they stay in the first-level cache. */
const mostInBatch = 1 << 11;

/** The tables of the filter, and the code that reads them. */
class Filter<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #arena = new Arena();
  readonly #words: ArenaArray = this.#arena.array(mostInBatch);
  /** By position and cell: the number of its projection at this position plus one, or 0 if it has none yet. */
  readonly #projections: readonly ArenaArray[];
  readonly #numbers: readonly Map<number, number>[];
  /** By environment: the number of its values of history variables. */
  readonly #historyValues: ArenaCopy;
  /**
   * In bits, by the projections of all positions and the history values: 1 if no claim needs to be evaluated any more.
   * Empty if there are too many.
   */
  #done: ArenaArray;
  readonly #looks: EvaluatedLooks<V>;
  /** How many bits the number of a projection takes, and that of history values. */
  #projectionBits = 2;
  #historyBits = 0;
  /** The values of {@link #parameters}, and the version of the arena for which they hold. */
  #values: readonly number[] = [];
  #version = -1;
  #code: { readonly layout: Layout; readonly version: number; readonly pass: Pass } | null = null;

  constructor(space: StateSpace<V>) {
    this.#space = space;
    this.#projections = space.cells.tables.map(() => this.#arena.array(64));
    this.#numbers = space.cells.tables.map(() => new Map());
    this.#historyValues = new ArenaCopy(this.#arena, space.environments.historyValues);
    this.#looks = new EvaluatedLooks(space, this.#arena);
    this.#done = this.#arena.array(1);
    this.#clear();
  }

  /** Takes the states that are filtered next. */
  load(words: Int32Array, layout: Layout): void {
    this.#words.values.set(words);
    this.#historyValues.refresh();
    this.#looks.refresh();
    const { tables } = this.#space.cells;
    for (let i = 0; i < tables.length; i++) this.#projections[i]!.lengthen(tables[i]!.size);
    if (this.#code?.layout !== layout) this.#compile(layout);
  }

  /** The first one of the states from number `from` up to `to` that needs an evaluation, or `to`. */
  next(from: number, to: number, prefix: number): number {
    if (this.#code!.version !== this.#looks.version) this.#compile(this.#code!.layout);
    if (this.#version !== this.#arena.version) {
      this.#version = this.#arena.version;
      this.#values = this.#parameters().map(([, value]) => value);
    }
    return this.#code!.pass(from, to, prefix, ...this.#values);
  }

  /** Stores that a state was evaluated, and whether no claim needs to be evaluated for others like it. */
  add(state: Int32Array, isDone: boolean): void {
    this.#looks.add(state);
    if (!isDone || !this.#hasTable) return;
    const { size } = this.#space;
    for (let i = 0; i < size; i++) if (this.#projections[i]!.values[state[i]!] === 0) this.#addProjection(i, state[i]!);
    let key = this.#historyValues.array.values[state[size]!]!;
    if (key >> this.#historyBits !== 0) {
      this.#historyBits = 32 - Math.clz32(key);
      this.#clear();
    }
    if (!this.#hasTable) return;
    for (let i = size - 1; i >= 0; i--) {
      key = (key << this.#projectionBits) | (this.#projections[i]!.values[state[i]!]! - 1);
    }
    this.#done.values[key >>> 5]! |= 1 << key;
  }

  #addProjection(position: number, cell: number): void {
    const { values } = this.#projections[position]!;
    const { cells, observations } = this.#space;
    const projection = observations.projection[cells.tables[position]!.observation[cell]!]!;
    const numbers = this.#numbers[position]!;
    const number = numbers.get(projection) ?? numbers.size;
    numbers.set(projection, number);
    values[cell] = number + 1;
    if (number >> this.#projectionBits !== 0) {
      this.#projectionBits++;
      this.#clear();
    }
  }

  get #doneBits(): number {
    return this.#space.size * this.#projectionBits + this.#historyBits;
  }

  get #hasTable(): boolean {
    return this.#doneBits <= mostDoneBits;
  }

  /** Clears the table, since its indices have more bits now. Gives it up if they have too many. */
  #clear(): void {
    this.#done.discard();
    this.#done = this.#arena.array(this.#hasTable ? Math.max(1, 2 ** this.#doneBits / 32) : 1);
  }

  /** What may change while the code stays the same, by name. The place of an array ends with `At`. */
  #parameters(): readonly (readonly [name: string, value: number])[] {
    return [
      ["doneAt", this.#done.at],
      ["historyValuesAt", this.#historyValues.array.at],
      ["projectionBits", this.#projectionBits],
      ["mostHistoryValues", this.#hasTable ? 2 ** this.#historyBits : 0],
      ...this.#projections.map(({ at }, i) => [`projections${i}At`, at] as const),
      ...this.#looks.parameters(),
    ];
  }

  #compile(layout: Layout): void {
    const all = this.#projections.map((_, i) => i);
    const parameters = this.#parameters().map(([name]) => name);
    const places = parameters.filter((name) => name.endsWith("At"));
    const key = all.reduceRight((rest, i) => `(${rest} << projectionBits | p${i})`, "history");
    const source = `function pass(from, to, prefix, ${parameters.join(", ")}) {
for (let i = from, at = from * ${layout.words}; i < to; i++, at += ${layout.words}) {
  ${layout.readingOf([...all.map((i) => `c${i}`), "e"])}
  const ${all.map((i) => `p${i} = projections${i}[c${i}] - 1`).join(", ")}, history = historyValues[e], key = ${key};
  if ((${all.map((i) => `p${i}`).join(" | ")}) >= 0 && history < mostHistoryValues && done[key >>> 5] >>> key & 1) continue;
  ${this.#looks.test("return i;")}
}
return to;
}`;
    const pass = compiled<Pass>(source, {
      memory: this.#arena.memory,
      arrays: {
        words: { kind: "int32", at: this.#words.at },
        ...Object.fromEntries(places.map((at) => [at.slice(0, -2), { kind: "int32", at }])),
      },
    });
    this.#code = { layout, version: this.#looks.version, pass };
  }
}

/** See {@link Filter.next}. */
type Pass = (from: number, to: number, prefix: number, ...parameters: number[]) => number;

/** How many bits an index of the table `done` has at most: it takes up to 512 kB. */
const mostDoneBits = 22;
