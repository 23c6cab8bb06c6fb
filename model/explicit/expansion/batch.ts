import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { SearchCounts } from "../../state-space/limits.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { Arena, type ArenaArray } from "../../util/webassembly/arena.ts";
import { type ArrayInMemory, compiled } from "../../util/webassembly/index.ts";
import type { Buffers } from "../visited/insert-buffers.ts";
import type { Layout, PackedStates } from "../visited/packing.ts";
import { ChangeTable, lastEntry } from "./change-table.ts";
import { expansionOf } from "./expansion-code.ts";
import { SuccessorTable } from "./successor-table.ts";

/**
 * Expands batches of states by WebAssembly code that is compiled for the number of processes and the
 * layout of states.
 *
 * @remarks
 * All transitions of a state are taken in one function, which reads the packed state and
 * writes the packed successors to their buffers. Cells are local variables, and nothing is called
 * unless claims must be evaluated. If a table lacks an entry, the function returns, the missing
 * entries are made, and the state is expanded again. Its first successors are then duplicates,
 * which do no harm, and it is counted only when it is complete.
 */
export class BatchExpander<V extends Vocabulary> {
  /** The memory of all tables. The buffers for successors must be there, too. */
  readonly arena: Arena = new Arena();
  readonly #space: StateSpace<V>;
  readonly #counts: SearchCounts;
  readonly #host: BatchExpanderHost;
  /** What the last call counted: transitions, successors beyond a bound, and states without successors. Then 1 if a buffer is full. */
  readonly #results: ArenaArray = this.arena.array(4);
  readonly #successors: SuccessorTable<V>;
  readonly #changes = new ChangeTable(this.arena);
  /** A copy of `ClaimEvaluator.due`, in bytes. */
  readonly #due: ArenaArray = this.arena.array(64);
  #dueVersion = -1;
  /** The states of the batch, and their sleep sets. */
  readonly #words: ArenaArray = this.arena.array(mostInBatch);
  readonly #sleepSets: ArenaArray = this.arena.array(mostInBatch);
  /** A state that compiled code could not expand, and what may follow it. */
  readonly #state: Int32Array;
  readonly #next: Int32Array;
  /** The state that is expanded and one of its successors, for work that needs them unpacked. */
  readonly #before: ArenaArray;
  readonly #successor: ArenaArray;
  /** The values of {@link #parameters}, and the buffers and the version of the arena for which they hold. */
  #values: readonly number[] = [];
  #placesOf: Buffers | null = null;
  #version = 0;
  #code: { readonly expand: Expand; readonly layout: Layout } | null = null;

  constructor(space: StateSpace<V>, counts: SearchCounts, host: BatchExpanderHost) {
    this.#space = space;
    this.#counts = counts;
    this.#host = host;
    this.#state = new Int32Array(space.size + 1);
    this.#next = new Int32Array(space.size + 1);
    this.#successors = new SuccessorTable(space, this.arena);
    this.#before = this.arena.array(space.size + 1);
    this.#successor = this.arena.array(space.size + 1);
  }

  /**
   * Expands the states from number `from` up to `to` of a partition.
   *
   * @param states - their words may be repacked meanwhile
   * @param sleepSets - the sleep set of each state, from state number `sleepSetsFrom` on
   */
  run(states: PackedStates, sleepSets: Int32Array, sleepSetsFrom: number, from: number, to: number): void {
    let at = from;
    let preparedAt = -1;
    while (at < to) {
      const { layout } = this.#host.buffers;
      const { words: stride } = layout;
      const begin = at;
      const end = Math.min(to, begin + Math.floor(mostInBatch / stride));
      this.#words.values.set(states.words.subarray(begin * stride, end * stride));
      this.#sleepSets.values.set(sleepSets.subarray(begin - sleepSetsFrom, end - sleepSetsFrom));
      // If the layout changes, the batch must be read again.
      while (at < end && this.#host.buffers.layout === layout) {
        const before = at;
        at = begin + this.#expand(at - begin, end - begin, states.prefix);
        const isFull = this.#takeResults();
        if (isFull) this.#host.mergeFull();
        if (at === end || (isFull && at > before)) continue;
        layout.unpack(this.#words.values, (at - begin) * stride, states.prefix, this.#state);
        if (at !== preparedAt) {
          this.#prepare(this.#state);
          preparedAt = at;
        } else {
          // The tables have no room for an entry, or the environment allows too much: the state is
          // expanded without compiled code.
          this.#host.expand(this.#state);
          at++;
        }
      }
    }
  }

  /** Call it between two levels. */
  endLevel(): void {
    this.#successors.refreshSleepable();
  }

  /** Adds what was counted. Returns whether a buffer is full. */
  #takeResults(): boolean {
    const results = this.#results.values;
    this.#counts.transitions += results[0]!;
    this.#counts.cut += results[1]!;
    this.#counts.terminal += results[2]!;
    return results[3] === 1;
  }

  #prepare(state: Int32Array): void {
    const next = this.#next;
    this.#successors.prepare(state, next, (change) => this.#follow(change, state, next));
    // New cells have the greatest numbers. So if the last cells fit the layout, all cells fit.
    const { size, cells, environments } = this.#space;
    const last = next;
    for (let i = 0; i < size; i++) last[i] = Math.max(0, cells.tables[i]!.size - 1);
    last[size] = environments.size - 1;
    if (!this.#host.buffers.layout.hasRoom(last)) this.#host.widen(last);
  }

  /** Finds what a step to `next` does to the environment, and evaluates the claims about it. */
  #follow(change: number, state: Int32Array, next: Int32Array): void {
    const { size, evaluator } = this.#space;
    const environment = next[size]!;
    if (evaluator.due[change] === 0 || this.#changes.has(change, environment)) return;
    if (this.#space.isBeyondTogether(next)) return;
    const after = evaluator.afterChange(environment, change);
    if (evaluator.needsEvaluation(change, after)) {
      this.#host.evaluateStep(change, state, next.subarray(0, size), after);
    }
    this.#changes.add(change, environment, after, evaluator.needsEvaluation(change, after));
  }

  /** Evaluates the claims about the step from `#before` to `#successor`. */
  #evaluateStep(change: number): void {
    const { size, evaluator } = this.#space;
    const { values } = this.#successor;
    if (!evaluator.needsEvaluation(change, values[size]!)) return;
    this.#host.evaluateStep(change, this.#before.values, values.subarray(0, size), values[size]!);
  }

  /** Expands the states of the batch from number `from` up to `to`: see {@link expansionOf}. */
  #expand(from: number, to: number, prefix: number): number {
    const { buffers } = this.#host;
    const { layout } = buffers;
    const isNew = this.#code?.layout !== layout;
    if (isNew) this.#successors.makeRoomFor(layout);
    this.#refreshDue();
    if (isNew || this.#placesOf !== buffers || this.#version !== this.arena.version) {
      const parameters = this.#parameters(buffers);
      this.#values = parameters.map(([, value]) => value);
      this.#placesOf = buffers;
      this.#version = this.arena.version;
      if (isNew) {
        const names = parameters.map(([name]) => name);
        this.#code = { layout, expand: this.#compile(layout, names) };
      }
    }
    return this.#code!.expand(from, to, prefix, ...this.#values);
  }

  #refreshDue(): void {
    const { due, dueVersion } = this.#space.evaluator;
    if (this.#dueVersion === dueVersion) return;
    this.#due.lengthen(Math.ceil(due.length / 4));
    new Uint8Array(this.arena.memory.buffer, this.#due.at, due.length).set(due);
    this.#dueVersion = dueVersion;
  }

  /** What changes while the code stays the same, by the names that the code has for it. The place of an array ends with `At`. */
  #parameters({ waiting, fill, ends, partitionBits }: Buffers): readonly (readonly [name: string, value: number])[] {
    const { code, environments, menuBits, starts, rows } = this.#successors;
    return [
      ["codeAt", code.array.at],
      ["recordsAt", environments.records.array.at],
      ["recordsOfAt", environments.starts.at],
      ["changesAt", this.#changes.entries.at],
      ["dueAt", this.#due.at],
      ["waitingAt", waiting.at],
      ["fillAt", fill.at],
      ["endsAt", ends.at],
      ["menuBits", menuBits],
      ["unnamedBits", 31 - partitionBits],
      ["lastChange", lastEntry(this.#changes)],
      ...starts.flatMap(({ at }, i): readonly (readonly [string, number])[] => [
        [`starts${i}At`, at],
        [`rows${i}At`, rows[i]!.table.at],
        [`rowCount${i}`, rows[i]!.count],
        [`influenceBits${i}`, rows[i]!.bits],
      ]),
    ];
  }

  #compile(layout: Layout, parameters: readonly string[]): Expand {
    const { size, scenario, environments, evaluator, isBoundedTogether } = this.#space;
    const { bits, stride } = this.#successors;
    const { canonicalise } = this.#host;
    const moving = parameters.filter((name) => name.endsWith("At"));
    const arrays: Record<string, ArrayInMemory> = {
      results: { kind: "int32", at: this.#results.at },
      words: { kind: "int32", at: this.#words.at },
      sleepSets: { kind: "int32", at: this.#sleepSets.at },
      before: { kind: "int32", at: this.#before.at },
      successor: { kind: "int32", at: this.#successor.at },
      ...Object.fromEntries(moving.map((at) => [at.slice(0, -2), { kind: at === "dueAt" ? "uint8" : "int32", at }])),
    };
    const source = expansionOf({
      layout,
      size,
      bits,
      stride,
      isTimely: scenario.timing === "timely",
      hasFaults: environments.hasFaults,
      isSet: scenario.network === "set",
      hasChanges: evaluator.readsChanges,
      isBounded: isBoundedTogether,
      isReplaced: canonicalise !== null,
      parameters,
    });
    return compiled<Expand>(source, {
      memory: this.arena.memory,
      arrays,
      calls: {
        evaluateStep: (change: number) => this.#evaluateStep(change),
        isBeyond: () => this.#space.isBeyondTogether(this.#successor.values),
        canonicalise: () => canonicalise?.(this.#successor.values),
      },
    });
  }
}

/** How many words of states a batch has at most: they stay in the first-level cache. */
const mostInBatch = 1 << 11;

/** What the search does for the compiled code if a few look-ups are not enough. */
export interface BatchExpanderHost {
  readonly buffers: Buffers;
  /** Merges the states that wait in full buffers. */
  mergeFull(): void;
  /** Changes to a layout with room for this state. */
  widen(state: Int32Array): void;
  /** Evaluates the claims about steps for one transition. */
  evaluateStep(change: number, before: Int32Array, next: Int32Array, environment: number): void;
  /** Overwrites a successor with its representative; null if every state represents itself. */
  readonly canonicalise: ((state: Int32Array) => void) | null;
  /** Expands a state without compiled code. */
  expand(state: Int32Array): void;
}

/** Expands states of the batch; see {@link expansionOf}. */
type Expand = (from: number, to: number, prefix: number, ...parameters: readonly number[]) => number;
