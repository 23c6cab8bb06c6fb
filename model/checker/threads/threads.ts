import type { Worker } from "node:worker_threads";
import type { SharedMemory } from "../explicit/workers/shared-memory.ts";
import { writeFailure } from "../explicit/workers/shared-memory.ts";
import type { Workers, WorkerTask } from "../explicit/workers/start.ts";
import { InputError } from "../util/errors.ts";
import { beginThread } from "./begin.ts";
import type { ModelSource } from "./source.ts";
import type { WorkerData } from "./worker.ts";

/** How many threads explore, and when they start. */
export interface ThreadOptions {
  /** How many threads explore together, the calling thread included: an integer from 2 to {@link mostWorkers}. */
  readonly workers: number;
  /**
   * From how many states on the other threads are started: an integer of at least 0. Default: 0, at
   * once. With any other value there must also be at least 100 states for each cell. States are
   * shared from 2^16 on.
   */
  readonly from?: number;
  /**
   * Whether the exploration waits until the other threads are ready. By default (`false`) it
   * continues alone until then.
   */
  readonly isAwaited?: boolean;
}

/** The greatest number of threads. Each ordered pair of threads has a ring buffer of 2 MB: 2 GB for 32 threads. */
export const mostWorkers = 32;

/** Threads of Node that explore together. */
export class Threads implements Workers {
  readonly members: number;
  readonly from: number;
  readonly isAwaited: boolean;
  readonly longestRest = 20;
  readonly #source: ModelSource;
  readonly #workers: Worker[] = [];
  #isDismissed = false;

  /** @throws InputError with the code `workers-number` if `workers` is not an integer from 2 to {@link mostWorkers} */
  constructor(source: ModelSource, { workers, from = 0, isAwaited = false }: ThreadOptions) {
    if (!Number.isSafeInteger(workers) || workers < 2 || workers > mostWorkers) {
      throw new InputError(
        "workers-number",
        `workers is ${workers}: give an integer from 2 to ${mostWorkers}, or explore without threads`,
      );
    }
    this.#source = source;
    this.members = workers;
    this.from = from;
    this.isAwaited = isAwaited;
  }

  call(memory: SharedMemory, task: WorkerTask): void {
    for (let me = 1; me < this.members; me++)
      this.#workers.push(this.#begin({ source: this.#source, task, memory, me }));
  }

  /** Ends all threads at once. */
  async dismiss(): Promise<void> {
    this.#isDismissed = true;
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }

  #begin(task: WorkerData): Worker {
    // The protocol prints the same in the calling thread. So the output of this thread is dropped.
    const worker = beginThread("worker", import.meta.url, { workerData: task, stdout: true, stderr: true });
    let isDone = false;
    const fail = (error: unknown): void => {
      if (!isDone && !this.#isDismissed) writeFailure(task.memory, error);
    };
    worker.once("message", () => {
      isDone = true;
    });
    worker.once("error", fail);
    worker.once("exit", (status) => {
      fail(new Error(`it ended with status ${status} before the exploration did`));
    });
    return worker;
  }
}
