/** The program of each thread that helps to explore. */
import { getHeapStatistics } from "node:v8";
import { parentPort, workerData } from "node:worker_threads";
import type { SharedMemory } from "../explicit/workers/shared-memory.ts";
import { writeFailure } from "../explicit/workers/shared-memory.ts";
import type { WorkerTask } from "../explicit/workers/start.ts";
import { runWorker } from "../explicit/workers/worker.ts";
import { type ModelSource, modelFrom } from "./source.ts";

/** The data with which a thread is started. */
export interface WorkerData {
  readonly source: ModelSource;
  readonly task: WorkerTask;
  readonly memory: SharedMemory;
  /** The number of this worker, from 1 on. */
  readonly me: number;
}

/** How long, in milliseconds, the thread sleeps at most while it waits for other workers. */
const longestSleep = 100;

/** After how many batches of states the heap is checked: a check takes longer than a step. */
const heapCheckInterval = 32;

const { source, task, memory, me } = workerData as WorkerData;
try {
  const model = await modelFrom(source);
  let batches = 0;
  for (const coordinator of runWorker(model, task, memory, me)) {
    if (++batches % heapCheckInterval === 0 && isHeapFull()) coordinator.reportExhausted();
    if (coordinator.isWaiting) coordinator.sleep(longestSleep);
  }
} catch (error) {
  writeFailure(memory, error);
}
parentPort?.postMessage("done");

function isHeapFull(): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return used >= 0.9 * limit;
}
