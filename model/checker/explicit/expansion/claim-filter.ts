import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { Arena, type ArenaArray, ArenaCopy } from "../../util/webassembly/arena.ts";
import { compiled } from "../../util/webassembly/index.ts";
import { ifThereIsRoom } from "../../util/webassembly/runtime.ts";
import type { Layout, PackedStates } from "../visited/packing.ts";
import { EvaluatedLooks } from "./evaluated-looks.ts";

/**
 * Evaluates the claims for new states. After the first states, compiled code finds those for which no claim needs to be
 * evaluated any more, by their packed words: see {@link EvaluatedLooks}.
 */
export class ClaimFilter<V extends Vocabulary> {
  readonly #space: StateSpace<V>;
  readonly #evaluate: (state: Int32Array) => void;
  readonly #state: Int32Array;
  /** How many more states are evaluated without a filter. */
  #unfiltered: number;
  #filter: Filter<V> | null = null;

  /**
   * @param evaluate - evaluates the claims for a state
   * @param unfiltered - how many states are evaluated before code is compiled; `Infinity` if it may not be
   */
  constructor(space: StateSpace<V>, evaluate: (state: Int32Array) => void, unfiltered: number = usuallyUnfiltered) {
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
        this.#evaluate(state);
        filter.add(state);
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
  /** By environment: the number of its values of history variables. */
  readonly #historyValues: ArenaCopy;
  readonly #looks: EvaluatedLooks<V>;
  /** The values of {@link #parameters}, and the version of the arena for which they hold. */
  #values: readonly number[] = [];
  #version = -1;
  #code: { readonly layout: Layout; readonly version: number; readonly pass: Pass } | null = null;

  constructor(space: StateSpace<V>) {
    this.#space = space;
    this.#historyValues = new ArenaCopy(this.#arena, space.environments.historyValues);
    this.#looks = new EvaluatedLooks(space, this.#arena);
  }

  /** Takes the states that are filtered next. */
  load(words: Int32Array, layout: Layout): void {
    this.#words.values.set(words);
    this.#historyValues.refresh();
    this.#looks.refresh();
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

  /** Stores that a state was evaluated. */
  add(state: Int32Array): void {
    this.#looks.add(state);
  }

  /** What may change while the code stays the same, by name. The place of an array ends with `At`. */
  #parameters(): readonly (readonly [name: string, value: number])[] {
    return [["historyValuesAt", this.#historyValues.array.at], ...this.#looks.parameters()];
  }

  #compile(layout: Layout): void {
    const cells = Array.from({ length: this.#space.size }, (_, i) => `c${i}`);
    const parameters = this.#parameters().map(([name]) => name);
    const places = parameters.filter((name) => name.endsWith("At"));
    const source = `function pass(from, to, prefix, ${parameters.join(", ")}) {
for (let i = from, at = from * ${layout.words}; i < to; i++, at += ${layout.words}) {
  ${layout.readingOf([...cells, "e"])}
  const history = historyValues[e];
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
