/** Starts and ends the threads that explore the entries of a matrix. */
import type { Worker } from "node:worker_threads";
import { beginThread } from "../../../checker/threads/begin.ts";
import type { EntrySource } from "./matrix-source.ts";

/** What a thread begins with. It stops when the number in `stop` is 1. */
export interface ThreadData {
  readonly stop: Int32Array;
  /** Where its entries come from; by default they are those of the matrix. */
  readonly source?: EntrySource;
}

export interface Pool {
  readonly threads: readonly Worker[];
  /** Rejects if a thread fails. It can do so before it gets a question, since it loads the protocol first. */
  readonly failure: Promise<never>;
  /** Lets each thread end its search, and answer with what it has. */
  interrupt(): void;
  end(): Promise<unknown>;
}

export function beginPool(size: number, source: EntrySource | undefined): Pool {
  const stop = new Int32Array(new SharedArrayBuffer(4));
  const threads = Array.from({ length: size }, () => {
    const workerData: ThreadData = { stop, ...(source && { source }) };
    const thread = beginThread("matrix-thread", import.meta.url, { workerData, stdout: true });
    // Only the result goes to standard output, whatever a user's file prints.
    thread.stdout.on("data", (printed: Uint8Array) => process.stderr.write(printed));
    return thread;
  });
  const failure = Promise.race(threads.map(awaitFailure));
  // The caller waits for it only once the threads have work.
  failure.catch(() => undefined);
  return {
    threads,
    failure,
    interrupt: () => void Atomics.store(stop, 0, 1),
    end: () => Promise.all(threads.map((thread) => thread.terminate())),
  };
}

function awaitFailure(thread: Worker): Promise<never> {
  return new Promise((_, reject) => {
    thread.on("error", reject);
    thread.on("exit", (status) => reject(new Error(`a thread ended with status ${status} before it had answered`)));
  });
}
