import type { Vocabulary } from "../../../../spec/vocabulary.ts";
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
 * unless claims must be evaluated or a table lacks an entry. If the new entry moves a table or does not
 * fit the layout, the function returns and the state is expanded again. Its first successors are then
 * duplicates, which do no harm, and it is counted only when it is complete.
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
  /** A state that compiled code could not expand. */
  readonly #state: Int32Array;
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
    this.#successors = new SuccessorTable(space, this.arena, host.hasSleepSets);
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
    while (at < to) {
      this.#makeRoom();
      const { layout } = this.#host.buffers;
      const { words: stride } = layout;
      const begin = at;
      const end = Math.min(to, begin + Math.floor(mostInBatch / stride));
      this.#words.values.set(states.words.subarray(begin * stride, end * stride));
      if (this.#host.hasSleepSets) {
        this.#sleepSets.values.set(sleepSets.subarray(begin - sleepSetsFrom, end - sleepSetsFrom));
      }
      // If the layout changes, the batch must be read again.
      while (at < end && this.#host.buffers.layout === layout) {
        const before = at;
        at = begin + this.#expand(at - begin, end - begin, states.prefix);
        const isFull = this.#takeResults();
        const isStuck = at === before && this.#mayGoOn();
        if (isFull) this.#host.mergeFull();
        if (isStuck) {
          // The tables have no room for an entry, or the environment allows too much.
          layout.unpack(this.#words.values, (at++ - begin) * stride, states.prefix, this.#state);
          this.#host.expand(this.#state);
        }
        if (at < end) this.#makeRoom();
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

  /** Whether all cells and environments that have a number fit a layout. */
  #fit({ widths }: Layout): boolean {
    const { size, cells, environments } = this.#space;
    let over = (environments.size - 1) >>> widths[size]!;
    for (let i = 0; i < size; i++) over |= (cells.tables[i]!.size - 1) >>> widths[i]!;
    return over === 0;
  }

  /** Ensures that they fit: compiled code packs what it finds in the tables without a test. */
  #makeRoom(): void {
    if (this.#fit(this.#host.buffers.layout)) return;
    const { cells, environments } = this.#space;
    this.#host.widen(Int32Array.from([...cells.tables, environments], ({ size }) => size - 1));
  }

  /** Whether the tables are still where compiled code expects them, and all in them fits its layout. */
  #mayGoOn(): boolean {
    this.#refreshDue();
    return this.#version === this.arena.version && this.#fit(this.#code!.layout);
  }

  /** Evaluates the claims about the step from `#before` to `#successor`. Returns the environment after its change. */
  #follow(change: number): number {
    const { size, evaluator } = this.#space;
    const { values } = this.#successor;
    const environment = values[size]!;
    const after = evaluator.afterChange(environment, change);
    let isOpen = evaluator.needsEvaluation(change, after);
    if (isOpen) {
      this.#host.evaluateStep(change, this.#before.values, values.subarray(0, size), after);
      isOpen = evaluator.needsEvaluation(change, after);
    }
    if (!isOpen) this.#changes.add(change, environment, after);
    return after;
  }

  /** Expands the states of the batch from number `from` up to `to`: see {@link expansionOf}. */
  #expand(from: number, to: number, prefix: number): number {
    const { buffers } = this.#host;
    const { layout } = buffers;
    const isNew = this.#code?.layout !== layout;
    this.#successors.makeRoom();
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
    const { dueVersion } = this.#space.evaluator;
    if (this.#dueVersion === dueVersion) return;
    const { due } = this.#space.evaluator;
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
        [`rowBits${i}`, rows[i]!.bits],
      ]),
    ];
  }

  #compile(layout: Layout, parameters: readonly string[]): Expand {
    const { size, scenario, environments, evaluator, isBoundedTogether } = this.#space;
    const successors = this.#successors;
    const { bits, stride } = successors;
    const learned = (entry: number): number => (this.#mayGoOn() ? entry : -1);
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
        learnRecord: (environment: number) => learned(successors.recordOf(environment)),
        learnList: (position: number, cell: number, menu: number) => learned(successors.addList(position, cell, menu)),
        learnEffect: (position: number, cell: number, influence: number) =>
          learned(successors.rows[position]!.add(cell, influence)),
        follow: (change: number) => learned(this.#follow(change)),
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
  readonly hasSleepSets: boolean;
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
