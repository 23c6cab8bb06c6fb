/** Runs in each thread that explores entries of the matrix. */

import { parentPort, workerData } from "node:worker_threads";
import type { ThreadData } from "./matrix-pool.ts";
import { entriesOfTheMatrix } from "./matrix-runs.ts";
import { loadEntries } from "./matrix-source.ts";
import { answerQuestion, type Message, type Task } from "./matrix-task.ts";

/** The time between two progress messages, in milliseconds. */
const pause = 100;

const { stop, source } = workerData as ThreadData;
const entries = source === undefined ? entriesOfTheMatrix : await loadEntries(source);
const signal = {
  get aborted(): boolean {
    return Atomics.load(stop, 0) === 1;
  },
};

parentPort!.on("message", ({ index, ...question }: Task) => {
  const answer = answerQuestion(entries[index]!, question, signal, (broken) => tell({ broken }));
  const begun = performance.now();
  let due = begun;
  for (;;) {
    const { done, value } = answer.next();
    if (done === true) return tell({ answer: value });
    const now = performance.now();
    if (now < due) continue;
    due = now + pause;
    // These two are computed by functions on demand, and a message cannot contain functions.
    const { violations: _, growth: __, ...progress } = value;
    tell({ progress, seconds: (now - begun) / 1000 });
  }
});

function tell(message: Message): void {
  parentPort!.postMessage(message);
}
