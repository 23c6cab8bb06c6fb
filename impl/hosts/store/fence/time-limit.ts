/** The time limit of the fence's own statements. Without one, a silent connection would stop the work unnoticed. */
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import type { Run } from "./row.ts";

const mostSeconds = 30;
/** The time between two probes. A probe that gets lost leaves time for a second one. */
const probeSeconds = 10;

/** Asks over another connection whether the server is working on a statement. */
export type Probe = (signal: AbortSignal) => Promise<boolean>;

/** Sends a statement with the limit. */
export type LimitedRun = (statement: string, probe?: Probe) => Promise<unknown>;

/** The error for a statement without an answer. */
export class Silence extends HostError {
  constructor() {
    const remedy =
      "Check the database and the network, and whether something locks the table of the fences. With postgres.js, check whether all connections of the pool are in use.";
    super("transaction", `a statement of the fence has had no answer for ${mostSeconds} seconds\n${remedy}`);
  }
}

/**
 * Waits for an answer. At the limit, it calls `giveUp` and throws a `Silence`. The limit starts again each time that
 * `probe` finds the server working. A probe that fails or hangs changes nothing.
 */
export async function awaitAnswer<Value>(
  answer: PromiseLike<Value>,
  giveUp?: () => void,
  probe?: Probe,
): Promise<Value> {
  // A query builder sends its statement each time that it is awaited.
  const request = Promise.resolve(answer);
  let silentSeconds = 0;
  let probing: AbortController | undefined;
  async function sendProbe(): Promise<void> {
    probing?.abort();
    probing = new AbortController();
    const isWorking = await probe?.(probing.signal).catch(() => false);
    if (isWorking) silentSeconds = 0;
  }
  try {
    // Counting the waits leaves out a pause of this process.
    while (silentSeconds < mostSeconds) {
      if (silentSeconds > 0 && silentSeconds % probeSeconds === 0) void sendProbe();
      if (await isFulfilledWithin(request, 1_000)) return request;
      silentSeconds += 1;
    }
  } finally {
    probing?.abort();
  }
  giveUp?.();
  throw new Silence();
}

/** Gives the statements of one connection the limit. After one has reached it, the later ones fail at once. */
export function limitStatements(run: Run, giveUp?: () => void): LimitedRun {
  let isSilent = false;
  function noteSilence(): void {
    isSilent = true;
    giveUp?.();
  }
  return async (statement, probe) => {
    if (isSilent) throw new Silence();
    return awaitAnswer(run(statement), noteSilence, probe);
  };
}

export function isFulfilledWithin(request: Promise<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const cancel = hostTime.wait(ms, () => resolve(false));
    request.finally(cancel).then(() => resolve(true), reject);
  });
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => void hostTime.wait(ms, resolve));
}
