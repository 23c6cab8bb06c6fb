import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Decision, SearchCounts } from "../state-space/limits.ts";
import { canonicalise, isTrivial, type Representatives } from "../state-space/representatives.ts";
import type { StateSpace, SuccessorVisitor } from "../state-space/state-space.ts";
import { SuccessorEnumerator } from "../state-space/successors.ts";
import type { Levels } from "../trace/path.ts";
import { canCompile } from "../util/webassembly/index.ts";
import { ifThereIsRoom } from "../util/webassembly/runtime.ts";
import { BatchExpander } from "./expansion/batch.ts";
import { ClaimFilter } from "./expansion/claim-filter.ts";
import { usesSleepSets } from "./expansion/sleep-sets.ts";
import type { Disk } from "./visited/disk.ts";
import type { Partition } from "./visited/partition.ts";
import { VisitedSet } from "./visited/visited-set.ts";
import type { Coordinator } from "./workers/coordinator.ts";

/**
 * Breadth-first search, level by level: it expands all states of a level, and the new ones among
 * their successors are the next level. So the first state that decides a claim has the least
 * possible depth.
 */
export class BreadthFirstSearch<V extends Vocabulary> implements Levels {
  readonly counts: SearchCounts = { states: 0, initial: 0, transitions: 0, cut: 0, terminal: 0, depth: 0, frontier: 0 };
  readonly decisions: Decision[] = [];
  readonly visited: VisitedSet;
  readonly representatives: Representatives;

  readonly #space: StateSpace<V>;
  /** The state that is being expanded: its cells, and its environment. */
  readonly #cells: Int32Array;
  readonly #state: Int32Array;
  readonly #successor: Int32Array;
  /** The depth of the states that are being discovered. */
  #depth = 0;
  readonly #maxDepth: number;
  /** Coordinates this search with other workers; null if it runs alone. */
  #coordinator: Coordinator | null = null;
  /** Whether the states are being distributed among the workers. */
  #isSharing = false;
  /** Set if the search is to share its states with other workers at the end of this level. */
  #startingWith: Coordinator | null = null;
  readonly #visitor: SuccessorVisitor;
  /** Expands states by compiled code; null as long as it would not pay. */
  #batches: BatchExpander<V> | null = null;
  /** From how many transitions on code is compiled. */
  #compiledFrom: number;

  /**
   * @param mayCompile - whether code may be compiled: from the beginning, or never. By default it is
   *   once it pays. The results are the same
   * @param representatives - which states represent others
   * @param disk - stores the states that have no room in memory
   */
  constructor(space: StateSpace<V>, mayCompile?: boolean, representatives: Representatives = {}, disk?: Disk) {
    const compiles = mayCompile !== false && canCompile;
    this.#space = space;
    this.representatives = representatives;
    this.#state = new Int32Array(space.size + 1);
    this.#cells = this.#state.subarray(0, space.size);
    this.#successor = new Int32Array(space.size + 1);
    this.#maxDepth = space.scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
    const unfiltered = !compiles ? Infinity : mayCompile === true ? 0 : undefined;
    const filter = new ClaimFilter(space, (state) => this.#evaluateState(state), unfiltered);
    this.visited = new VisitedSet(space.size + 1, (...states) => filter.run(...states), undefined, compiles, disk);
    this.#visitor = this.#successorVisitor();
    this.#compiledFrom = !compiles ? Infinity : mayCompile === true ? 0 : compiledFrom(space, representatives);
  }

  /** How many states were found at a depth. */
  sizeOfLevel(depth: number): number {
    return this.visited.sizeOfLevel(depth);
  }

  /** The states that were found at a depth. Each is written to the same array. */
  statesOfLevel(depth: number): Generator<Int32Array> {
    return this.visited.ofLevel(depth);
  }

  /** The current state of the search. Read it between two levels only. */
  get searchState(): SearchState {
    return { counts: { ...this.counts }, decisions: [...this.decisions] };
  }

  /**
   * Adds a state from a checkpoint to the current level. Levels are restored one by one, and
   * {@link BreadthFirstSearch.endRestoredLevel} ends each. Then
   * {@link BreadthFirstSearch.resumeFrom} completes the restored search. The state must represent
   * itself in this search, as it did in the one that stored it.
   */
  restore(state: Int32Array): void {
    this.visited.add(state);
  }

  /** Ends a level of restored states. */
  endRestoredLevel(): void {
    this.visited.endLevel();
    this.visited.prepare();
    this.#setCounts(this.#depth, 0);
    this.#depth++;
  }

  /**
   * Continues from the state of another search, after all its stored states were restored. Call
   * {@link BreadthFirstSearch.run} next.
   */
  resumeFrom({ counts, decisions }: SearchState): void {
    Object.assign(this.counts, counts);
    this.decisions.push(...decisions);
  }

  /**
   * Runs to the end, unless the caller stops earlier.
   *
   * @param pace - after how many expanded states it yields
   * @returns yields whether a level is complete
   */
  *run(pace: number): Generator<boolean, void> {
    const { counts, visited } = this;
    if (visited.size === 0) yield* this.#initialLevel(pace);
    yield true;
    yield* this.#levels(pace, counts.depth);
  }

  /** From the end of this level on, shares the states with other workers, as worker 0. */
  shareWith(coordinator: Coordinator): void {
    this.#startingWith = coordinator;
  }

  /**
   * Runs as one of the workers that help worker 0.
   *
   * @returns yields like {@link BreadthFirstSearch.run}
   */
  *runAsWorker(coordinator: Coordinator, pace: number): Generator<boolean, void> {
    this.#coordinator = coordinator;
    this.#closeDecided();
    yield* this.#share(coordinator.levels);
    yield* this.#levels(pace, coordinator.levels - 1);
  }

  /** The counts of all workers together. Until the states are distributed, the counts of worker 0 alone. */
  get total(): Readonly<SearchCounts> {
    if (this.#coordinator === null || this.#isSharing) return this.counts;
    this.#coordinator.publishCounts(this.counts);
    return this.#coordinator.total;
  }

  /** The claims that any worker has decided. */
  get decided(): readonly Pick<Decision, "claim" | "depth">[] {
    return this.#coordinator === null ? this.decisions : this.#coordinator.decisions;
  }

  /** Expands level `first` and all later levels. */
  *#levels(pace: number, first: number): Generator<boolean, void> {
    const { counts, visited } = this;
    for (let level = first; counts.frontier > 0; level++) {
      if (this.#startingWith !== null) yield* this.#startSharing(this.#startingWith, level + 1);
      this.#depth = level + 1;
      // Initial states may exceed a bound themselves. Compiled code assumes that only the process
      // that takes the transition can exceed one.
      if (this.#batches === null && level > 0 && counts.transitions >= this.#compiledFrom) {
        this.#batches = ifThereIsRoom(() => this.#batchExpander());
        if (this.#batches === null) this.#compiledFrom = Number.POSITIVE_INFINITY;
      }
      const before = visited.size;
      let left = pace;
      for (const partition of visited.partitions) {
        const start = level === 0 ? 0 : partition.levels[level - 1]!;
        const end = partition.levels[level]!;
        for (let from = start; from < end; ) {
          const to = Math.min(end, from + left);
          this.#expand(partition, from, to, start);
          left -= to - from;
          from = to;
          if (left > 0) continue;
          left = pace;
          counts.states = visited.size;
          this.#coordinator?.publishCounts(counts);
          if (this.#coordinator !== null) for (const _ of this.#coordinator.exchangeMidLevel(visited)) yield false;
          yield false;
        }
      }
      yield* this.#endLevel();
      this.#batches?.endLevel();
      const frontier = this.#coordinator?.frontier ?? visited.size - before;
      this.#setCounts(frontier > 0 ? level + 1 : level, frontier);
      this.#coordinator?.publishCounts(counts);
      this.#closeDecided();
      yield true;
      yield* this.#awaitRelease();
    }
  }

  /** Ends a level. With several workers, it waits until all of them have finished the level. */
  *#endLevel(): Generator<boolean, void> {
    const coordinator = this.#coordinator;
    const { visited } = this;
    // The states of the deepest level are not expanded, so that no partition needs to be divided
    // for their successors.
    const hasNextLevel = this.#depth < this.#maxDepth;
    if (coordinator === null) {
      visited.endLevel();
      if (hasNextLevel) visited.prepare();
      return;
    }
    const sizeOf = (): number => visited.partitions.reduce((sum, { newFrom }) => sum + newFrom, 0);
    const before = sizeOf();
    for (const _ of coordinator.endLevel(visited)) yield false;
    // Published before the level is closed, so that workers that see it closed see these counts, too.
    coordinator.publishCounts({ ...this.counts, states: visited.size });
    for (const _ of coordinator.close(sizeOf() - before, visited.size)) yield false;
    if (hasNextLevel) visited.prepare(coordinator.size);
  }

  /** With several workers, waits until worker 0 releases the next level. */
  *#awaitRelease(): Generator<boolean, void> {
    const coordinator = this.#coordinator;
    if (coordinator === null) return;
    if (coordinator.me === 0) coordinator.release();
    for (const _ of coordinator.untilReleased()) yield false;
  }

  /** Claims that another worker has decided need not be evaluated any more. */
  #closeDecided(): void {
    for (const { claim } of this.decided) this.#space.evaluator.close(1 << claim);
  }

  /** Begins to share states with other workers, as worker 0, after `levels` levels. */
  *#startSharing(coordinator: Coordinator, levels: number): Generator<boolean, void> {
    this.#startingWith = null;
    this.#coordinator = coordinator;
    for (const { claim, depth } of this.decisions) coordinator.publishDecision(claim, depth);
    coordinator.begin(levels);
    yield* this.#share(levels);
  }

  /** Distributes all states so far among the workers, level by level. */
  *#share(levels: number): Generator<boolean, void> {
    this.#isSharing = true;
    const sharing = this.visited.share(this.#coordinator!);
    for (let level = 0; level < levels; level++) {
      this.#depth = level;
      sharing.next();
      yield* this.#endLevel();
      yield* this.#awaitRelease();
    }
    sharing.next();
    this.counts.frontier = this.#coordinator!.frontier;
    this.counts.states = this.visited.size;
    this.#isSharing = false;
  }

  /** Finds the first level: the initial states. */
  *#initialLevel(pace: number): Generator<false, void> {
    const { counts, visited } = this;
    let found = 0;
    for (const _ of this.#space.initial((vector, environment, violated) => {
      this.#space.evaluator.decide(violated, (claim) =>
        this.#decide(claim, Int32Array.of(...vector, environment), null),
      );
      this.#add(vector, environment);
    })) {
      if (++found % pace === 0) {
        this.#setCounts(0, visited.size);
        yield false;
      }
    }
    visited.endLevel();
    visited.prepare();
    counts.initial = visited.size;
    this.#setCounts(0, visited.size);
  }

  #setCounts(depth: number, frontier: number): void {
    this.counts.depth = depth;
    this.counts.frontier = frontier;
    this.counts.states = this.visited.size;
  }

  /** Expands the states from number `from` up to `to` of a partition. The level begins there with number `start`. */
  #expand(partition: Partition, from: number, to: number, start: number): void {
    if (this.#depth > this.#maxDepth) {
      this.counts.cut += to - from;
      return;
    }
    if (this.#batches !== null) {
      this.#batches.run(partition, partition.sleepSetsBefore, start, from, to);
      return;
    }
    for (let i = from; i < to; i++) {
      const { layout } = this.visited.buffers;
      layout.unpack(partition.words, i * layout.words, partition.prefix, this.#state);
      this.#expandState();
    }
  }

  /** Expands `#state` without compiled code. */
  #expandState(): void {
    if (!this.#space.expand(this.#cells, this.#state[this.#space.size]!, this.#visitor)) this.counts.terminal++;
  }

  #batchExpander(): BatchExpander<V> {
    const search = this;
    const { representatives } = this;
    const batches = new BatchExpander(this.#space, this.counts, {
      get buffers() {
        return search.visited.buffers;
      },
      hasSleepSets: usesSleepSets(this.#space, representatives),
      mergeFull: () => this.visited.mergeFull(),
      widen: (state) => this.visited.widen(state),
      evaluateStep: (change, before, next, environment) => {
        this.#state.set(before);
        this.#evaluateStep(change, next, environment);
      },
      canonicalise: isTrivial(representatives) ? null : (state) => canonicalise(representatives, state),
      expand: (state) => {
        this.#state.set(state);
        this.#expandState();
      },
    });
    this.visited.moveBuffers(batches.arena);
    return batches;
  }

  #successorVisitor(): SuccessorVisitor {
    return new SuccessorEnumerator(this.#space, {
      take: (next, environment, change) => {
        this.counts.transitions++;
        if (change !== 0 && this.#space.evaluator.needsEvaluation(change, environment)) {
          this.#evaluateStep(change, next, environment);
        }
        this.#add(next, environment);
      },
      beyond: () => {
        this.counts.cut++;
      },
    });
  }

  #evaluateStep(change: number, next: Int32Array, environment: number): void {
    this.#space.evaluator.evaluateStep(change, this.#cells, next, environment, (claim) => {
      this.#decide(claim, Int32Array.of(...next, environment), this.#state.slice());
    });
  }

  #add(cells: Int32Array, environment: number): void {
    const state = this.#successor;
    for (let i = 0; i < cells.length; i++) state[i] = cells[i]!;
    state[cells.length] = environment;
    canonicalise(this.representatives, state);
    this.visited.add(state);
  }

  #evaluateState(state: Int32Array): void {
    this.#space.evaluator.evaluateState(state, state[this.#space.size]!, (claim) =>
      this.#decide(claim, state.slice(), null),
    );
  }

  #decide(claim: number, state: Int32Array, before: Int32Array | null): void {
    this.decisions.push({ claim, depth: this.#depth, state, before });
    this.#coordinator?.publishDecision(claim, this.#depth);
  }
}

/**
 * From how many transitions on code is compiled, if nothing else is asked for.
 *
 * @remarks
 * In a small search it costs more than it saves. But only compiled code has sleep sets, and these grow from the first
 * step on. If timers run out at any moment, most transitions commute: a search of seven million states took half as
 * long again when they began late.
 */
function compiledFrom<V extends Vocabulary>(space: StateSpace<V>, representatives: Representatives): number {
  return usesSleepSets(space, representatives) && space.scenario.timing === "asynchronous" ? 0 : 2_000;
}

/** The state of a search between two levels: with the stored states, it is enough to resume the search. */
export interface SearchState {
  readonly counts: Readonly<SearchCounts>;
  readonly decisions: readonly Decision[];
}
