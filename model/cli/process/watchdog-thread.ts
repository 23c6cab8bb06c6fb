/**
 * The watchdog of an exploration, in a thread of its own. It notices a Ctrl-C. If the
 * exploring thread reports no progress, it makes that thread check its running call.
 */
import { runInThisContext } from "node:vm";
import { parentPort, workerData } from "node:worker_threads";
import { type Evaluate, inMainThread } from "./inspector.ts";
import { looking, signs } from "./signs.ts";

/** The milliseconds between two checks. */
const pause = 100;

/** The number of checks without progress before the exploring thread is asked. Its own work seldom takes as long. */
const patience = 10;

const memory = workerData as Int32Array;
let evaluate: Evaluate | undefined;
// An earlier watchdog of this program may have asked already.
let asked = Atomics.load(memory, signs.looked);

/** Checks repeatedly while the signal `waitingFor` is 0. */
function watch(waitingFor: number): void {
  let last = -1;
  let silent = 0;
  while (Atomics.wait(memory, waitingFor, 0, pause) === "timed-out") {
    const sign = Atomics.load(memory, signs.alive);
    silent = sign === last ? silent + 1 : 0;
    last = sign;
    if (silent < patience || Atomics.load(memory, signs.looked) !== asked) continue;
    asked++;
    evaluate ??= inMainThread();
    evaluate(`globalThis[Symbol.for("${looking}")]()`);
  }
}

parentPort!.postMessage("up");
// Until the exploring thread checks for Ctrl-C, a Ctrl-C ends the program as usual.
watch(signs.heeded);
Object.assign(globalThis, { watch: () => watch(signs.still) });
try {
  // Only the main thread receives signals, and it may be in a loop. But Ctrl-C interrupts this script in any thread.
  runInThisContext("watch()", { breakOnSigint: true });
} catch (error) {
  if ((error as NodeJS.ErrnoException).code !== "ERR_SCRIPT_EXECUTION_INTERRUPTED") throw error;
  Atomics.store(memory, signs.interrupted, 1);
}
// From here on, another Ctrl-C ends the program as usual.
watch(signs.still);
