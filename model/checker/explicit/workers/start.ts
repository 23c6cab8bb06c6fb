import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import type { BreadthFirstSearch } from "../breadth-first.ts";
import { Coordinator } from "./coordinator.ts";
import { type SharedMemory, sharedMemory } from "./shared-memory.ts";

/** Starts the other workers when the search is large enough, and shares the states with them when they are ready. */
export class WorkerStart<V extends Vocabulary> {
  readonly #workers: Workers;
  readonly #space: StateSpace<V>;
  readonly #search: BreadthFirstSearch<V>;
  readonly #task: WorkerTask;
  #coordinator: Coordinator | null = null;
  #isShared = false;

  constructor(workers: Workers, space: StateSpace<V>, search: BreadthFirstSearch<V>, task: WorkerTask) {
    this.#workers = workers;
    this.#space = space;
    this.#search = search;
    this.#task = task;
  }

  /** How many workers share the states. */
  get workers(): number {
    return this.#isShared ? this.#workers.members : 1;
  }

  /** Whether a worker has run out of memory. */
  get isExhausted(): boolean {
    return this.#isShared && this.#coordinator!.isExhausted;
  }

  /** Call it whenever the search has yielded. It yields while there is nothing to do. */
  *goOn(isLevelComplete: boolean): Generator<void, void> {
    if (this.#isShared) {
      if (this.#coordinator!.isWaiting) this.#coordinator!.sleep(this.#workers.longestRest);
      return;
    }
    if (this.#coordinator === null && this.#isLargeEnough) this.#coordinator = this.#startWorkers();
    if (this.#coordinator === null || !isLevelComplete) return;
    if (this.#workers.isAwaited) yield* this.#sleepDuring(this.#coordinator, this.#coordinator.untilAllReady());
    this.#coordinator.check();
    if (!this.#coordinator.areAllReady || (!this.#workers.isAwaited && this.#search.counts.states < sharedFrom)) return;
    this.#isShared = true;
    this.#search.shareWith(this.#coordinator);
  }

  /**
   * Ends the other workers and reads their counts; yields until they have published them.
   *
   * @param isRefused - whether the exploration ends because there is no memory left
   */
  *end(isRefused: boolean): Generator<void, void> {
    if (!this.#isShared) return;
    yield* this.#sleepDuring(this.#coordinator!, this.#coordinator!.end());
    if (!this.#coordinator!.isExhausted && !isRefused) this.#space.protocol.shareSteps();
  }

  #startWorkers(): Coordinator {
    const memory = sharedMemory(this.#workers.members, this.#space.size + 1);
    const coordinator = new Coordinator(memory, 0, this.#space.registers);
    this.#workers.call(memory, this.#task);
    return coordinator;
  }

  /**
   * Whether sharing pays. A narrow level has little to share, and all workers must wait for each
   * other at its end.
   */
  get #isLargeEnough(): boolean {
    const { states, frontier } = this.#search.counts;
    const { from } = this.#workers;
    if (from === 0) return true;
    return states >= Math.max(from, statesPerCell * this.#space.cells.size) && frontier >= from / 32;
  }

  *#sleepDuring(coordinator: Coordinator, waiting: Generator<void, void>): Generator<void, void> {
    for (const _ of waiting) {
      yield;
      coordinator.sleep(this.#workers.longestRest);
    }
  }
}

/** Starts the workers of an exploration. The caller implements it, because the explorer knows nothing of threads. */
export interface Workers {
  /** How many workers explore together, the calling thread included: at least 2. */
  readonly members: number;
  /**
   * From how many states on the other workers are started. With 0 they are started at once.
   * Otherwise the level must be wide enough, too, and there must be many states for each cell,
   * since every worker computes all cells: a smaller exploration is faster with one worker.
   */
  readonly from: number;
  /** Whether the exploration waits until the other workers are ready. By default it continues alone until then. */
  readonly isAwaited: boolean;
  /**
   * How long, in milliseconds, a thread that waits for others may block before its event loop has a
   * turn: at least 0.
   */
  readonly longestRest: number;
  /** Starts the workers. Each runs `runWorker` in its own thread, with its number from 1 on. */
  call(memory: SharedMemory, task: WorkerTask): void;
}

/** What a worker needs besides the model and the {@link SharedMemory}: plain data. */
export interface WorkerTask {
  readonly scenario: Scenario;
  readonly parameters: unknown;
  /** The names of the selected claims, or `undefined` for all. */
  readonly claims: readonly string[] | undefined;
  readonly generate: boolean | undefined;
  readonly symmetry: boolean;
  readonly relativeEpochs: boolean;
}

/**
 * From how many states on they are shared with workers that are ready, unless the exploration waits
 * for these. Workers that number cells and messages from the beginning do so in a random order, in
 * which fewer transitions can be in sleep sets: in a model of 60 million states they found 5 % more
 * successors.
 */
const sharedFrom = 1 << 16;

/**
 * How many states for each cell there must be before other workers are started. With 9 orbits for
 * each of 220,000 cells two workers took as long as one, with 77 they took longer still, and with
 * 270 they took three quarters of the time.
 */
const statesPerCell = 100;
