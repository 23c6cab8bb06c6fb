import type { SearchCounts } from "../../state-space/limits.ts";
import type { Register } from "../../util/interner.ts";
import type { StateRouter } from "../visited/insert-buffers.ts";
import type { VisitedSet } from "../visited/visited-set.ts";
import { claimsPerWorker, decisionsOf, failureIn, type SharedMemory, words, writeFailure } from "./shared-memory.ts";
import { SharedNumbers } from "./shared-numbers.ts";
import { StateExchange } from "./state-exchange.ts";

/**
 * Synchronises one worker with the others. The workers explore together, each in its own thread.
 *
 * @remarks
 * Each partition of the visited set belongs to one worker. All workers expand their states of a
 * level, send the successors to the owners of their partitions, and begin the next level together.
 * Nothing in this class blocks, except {@link Coordinator.sleep}. If a worker can do nothing until
 * others have done something, it yields and {@link Coordinator.isWaiting} is true; its thread may
 * call {@link Coordinator.sleep} then.
 */
export class Coordinator implements StateRouter {
  readonly me: number;
  /** Whether this worker can do nothing until another one has done something. */
  isWaiting = false;

  readonly #memory: SharedMemory;
  readonly #control: Int32Array;
  readonly #counts: Float64Array;
  readonly #numbers: SharedNumbers;
  readonly #exchange: StateExchange;
  /** How many levels were closed since the workers began to share states. */
  #closed = 0;
  /**
   * How many wake-ups this worker had received before it last checked its condition. So it does not
   * miss a later one.
   */
  #wakeUpsSeen = 0;

  /** @param registers - those of the worker's state space; only worker 0 may have numbered anything yet */
  constructor(memory: SharedMemory, me: number, registers: readonly Register[]) {
    this.me = me;
    this.#memory = memory;
    this.#control = new Int32Array(memory.control);
    this.#counts = new Float64Array(memory.counts);
    this.#numbers = new SharedNumbers(memory, registers);
    this.#exchange = new StateExchange(memory, me);
  }

  get workers(): number {
    return this.#memory.members;
  }

  /** How many levels there were when the workers began to share states; 0 before. */
  get levels(): number {
    return Atomics.load(this.#control, words.levels);
  }

  /** Whether the exploration is ending. */
  get isEnding(): boolean {
    return Atomics.load(this.#control, words.end) === 1;
  }

  /** Whether a worker has run out of memory. */
  get isExhausted(): boolean {
    return Atomics.load(this.#control, words.exhausted) === 1;
  }

  /** Yields until all other workers are ready. */
  *untilAllReady(): Generator<void, void> {
    yield* this.#until(() => this.areAllReady);
  }

  /** Whether all other workers are ready. */
  get areAllReady(): boolean {
    return Atomics.load(this.#control, words.ready) === this.workers - 1;
  }

  /** Reports that this worker is ready to begin. */
  reportReady(): void {
    this.#increment(words.ready);
  }

  /** Begins to share states. Worker 0 has explored this many levels alone. */
  begin(levels: number): void {
    this.#numbers.open();
    this.#numbers.share();
    Atomics.store(this.#control, words.levels, levels);
    this.#wakeAll();
  }

  /** Yields until worker 0 begins to share states or ends the exploration. */
  *untilSharing(): Generator<void, void> {
    yield* this.#until(() => this.levels > 0 || this.isEnding);
    this.#numbers.share();
  }

  /** Yields until the exploration is ending. */
  *untilEnding(): Generator<void, void> {
    yield* this.#until(() => this.isEnding);
  }

  send(...message: Parameters<StateRouter["send"]>): void {
    this.#exchange.send(...message);
  }

  /** Sends the states that wait and adds those that arrived; returns whether everything is sent. */
  exchange(visited: VisitedSet): boolean {
    this.check();
    return this.#exchange.exchange(visited, () => this.#numbers.catchUp());
  }

  /**
   * Does the same as {@link Coordinator.exchange} in the middle of a level. It yields only while
   * too many states wait for other workers.
   */
  *exchangeMidLevel(visited: VisitedSet): Generator<void, void> {
    this.exchange(visited);
    yield* this.#until(() => !this.#exchange.isCongested || this.exchange(visited));
  }

  /** Ends a level of `visited` when all workers have finished it; yields until then. */
  *endLevel(visited: VisitedSet): Generator<void, void> {
    for (const _ of visited.flushing()) this.exchange(visited);
    visited.flush();
    yield* this.#until(() => this.exchange(visited));
    this.#closed++;
    this.#increment(words.finished);
    yield* this.#until(() => {
      // In this order: a worker that has finished the level has sent all its states before.
      const isThrough = Atomics.load(this.#control, words.finished) === this.workers * this.#closed;
      this.exchange(visited);
      return isThrough;
    });
    visited.endLevel();
  }

  /**
   * Publishes how many states this worker has in the next level, and how many in all; yields until
   * all others have done so.
   */
  *close(frontier: number, size: number): Generator<void, void> {
    this.#counts[this.me * countsPerWorker + frontierAt] = frontier;
    this.#counts[this.me * countsPerWorker + sizeAt] = size;
    this.#increment(words.closed);
    yield* this.#until(() => Atomics.load(this.#control, words.closed) === this.workers * this.#closed);
  }

  /** Lets all workers begin the next level. Only worker 0 calls it, after the level is closed. */
  release(): void {
    Atomics.store(this.#control, words.released, this.#closed);
    this.#wakeAll();
  }

  /** Yields until worker 0 has released the level. */
  *untilReleased(): Generator<void, void> {
    yield* this.#until(() => Atomics.load(this.#control, words.released) >= this.#closed);
  }

  /** How many states the next level has, for all workers together. */
  get frontier(): number {
    return this.#sum(frontierAt);
  }

  /** How many states all workers had when the level was closed: the same number for all of them. */
  get size(): number {
    return this.#sum(sizeAt);
  }

  /** Publishes the counts of this worker. */
  publishCounts(counts: SearchCounts): void {
    for (const [i, name] of countNames.entries()) this.#counts[this.me * countsPerWorker + i] = counts[name];
  }

  /** The published counts of all workers together. */
  get total(): SearchCounts {
    const [states, initial, transitions, cut, terminal] = countNames.map((_, i) => this.#sum(i));
    const depth = Math.max(...this.#each(countNames.indexOf("depth")));
    return {
      states: states!,
      initial: initial!,
      transitions: transitions!,
      cut: cut!,
      terminal: terminal!,
      depth,
      frontier: this.frontier,
    };
  }

  /** Publishes the depth at which this worker has decided a claim. */
  publishDecision(claim: number, depth: number): void {
    const at = decisionsOf(this.#memory, this.me) + claim;
    if (this.#control[at] === 0) this.#control[at] = depth + 1;
  }

  /** The claims that any worker has decided, each with the least depth at which one did. */
  get decisions(): readonly { readonly claim: number; readonly depth: number }[] {
    const found: { claim: number; depth: number }[] = [];
    for (let claim = 0; claim < claimsPerWorker; claim++) {
      const depths = Array.from(
        { length: this.workers },
        (_, worker) => this.#control[decisionsOf(this.#memory, worker) + claim]!,
      ).filter((depth) => depth > 0);
      if (depths.length > 0) found.push({ claim, depth: Math.min(...depths) - 1 });
    }
    return found;
  }

  /** Ends the exploration; yields until all other workers have published their results. */
  *end(): Generator<void, void> {
    Atomics.store(this.#control, words.end, 1);
    this.#wakeAll();
    yield* this.#until(() => Atomics.load(this.#control, words.ended) === this.workers - 1);
    this.#numbers.catchUp();
  }

  /** Reports that this worker has ended. */
  reportEnded(): void {
    this.#increment(words.ended);
  }

  /** Reports that this worker has run out of memory. */
  reportExhausted(): void {
    Atomics.store(this.#control, words.exhausted, 1);
    this.#wakeAll();
  }

  /** Reports to the others that this worker has failed. */
  reportFailure(error: unknown): void {
    writeFailure(this.#memory, error);
    this.#wakeAll();
  }

  /**
   * Checks that no worker has failed.
   *
   * @throws InputError the error of the worker that failed
   */
  check(): void {
    const failure = failureIn(this.#memory);
    if (failure !== null) throw failure;
  }

  /** Blocks this thread until another worker has done something, for at most so many milliseconds. */
  sleep(milliseconds: number): void {
    Atomics.wait(this.#control, words.wakeUps + this.me, this.#wakeUpsSeen, milliseconds);
  }

  *#until(isSo: () => boolean): Generator<void, void> {
    for (;;) {
      this.check();
      this.#wakeUpsSeen = Atomics.load(this.#control, words.wakeUps + this.me);
      if (isSo()) return;
      this.isWaiting = true;
      yield;
      this.isWaiting = false;
    }
  }

  #increment(word: number): void {
    Atomics.add(this.#control, word, 1);
    this.#wakeAll();
  }

  #wakeAll(): void {
    for (let worker = 0; worker < this.workers; worker++) {
      Atomics.add(this.#control, words.wakeUps + worker, 1);
      Atomics.notify(this.#control, words.wakeUps + worker);
    }
  }

  #each(at: number): readonly number[] {
    return Array.from({ length: this.workers }, (_, worker) => this.#counts[worker * countsPerWorker + at]!);
  }

  #sum(at: number): number {
    return this.#each(at).reduce((sum, count) => sum + count, 0);
  }
}

/**
 * The counts that each worker publishes, in this order. The frontier and the number of states
 * follow, which are published once for each level.
 */
const countNames = ["states", "initial", "transitions", "cut", "terminal", "depth"] as const;

const frontierAt = countNames.length;

const sizeAt = frontierAt + 1;

const countsPerWorker = 8;
