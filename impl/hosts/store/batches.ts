/** Gathers the requests of many elections, so that their number does not decide the number of round trips. */
import { readAdapterOptions } from "./adapter.ts";
import { BatchQueue, isError, type Request } from "./batch-queue.ts";
import type { BatchOptions, BatchStore, StoreWrite } from "./batch-store.ts";
import { type Store, ticksOfRequests } from "./store.ts";

/** Makes a store from one that works in batches. Create it once, and give it to all elections. */
export function gatherRequests(store: BatchStore, options: BatchOptions = {}): Store {
  const known = readAdapterOptions("gatherRequests", options, { size: "number", timeoutMs: "number" });
  return gatherParts(
    () => "",
    () => [store, known],
  );
}

/** Parts come and go. One that is forgotten loses only what it has learned about its speed. */
export const mostParts: number = 20_000;

/**
 * Like `gatherRequests`, but requests in different parts never share a batch, or wait for each other.
 *
 * @param findPart - the part of a request at this moment; the usual one is the empty text
 */
export function gatherParts(
  findPart: (election: string, write: StoreWrite | null) => string,
  openPart: (part: string) => readonly [BatchStore, BatchOptions],
): Store {
  const queues = new Map([["", new BatchQueue(...openPart(""), true)]]);
  let [users, waiting, isClosing] = [0, 0, false];

  const findQueue = (election: string, write: StoreWrite | null): BatchQueue => {
    const part = findPart(election, write);
    if (!queues.has(part)) {
      if (queues.size >= mostParts) queues.delete(queues.keys().next().value!);
      queues.set(part, new BatchQueue(...openPart(part), false));
    }
    return queues.get(part)!;
  };

  const closeIfIdle = (): void => {
    if (!isClosing || waiting > 0) return;
    isClosing = false;
    for (const queue of queues.values()) queue.stopReconnecting();
    for (const store of new Set([...queues.values()].map(({ store }) => store))) store.close?.();
  };

  const ask = <T>(election: string, write: StoreWrite | null, signal: AbortSignal | undefined): Promise<T> => {
    if (signal?.aborted) return Promise.reject(signal.reason);
    return new Promise<T>((resolve, reject) => {
      let [queue, isOver] = [findQueue(election, write), false];
      const forget = (): void => {
        signal?.removeEventListener("abort", abort);
        queue.remove(request);
        if (!isOver) waiting -= 1;
        isOver = true;
      };
      const abort = (): void => {
        forget();
        reject(signal!.reason);
        queue.endIfUnwanted(signal!.reason);
      };
      const settle = (answer: unknown): void => {
        forget();
        if (isError(answer)) reject(answer);
        else resolve(answer as T);
        closeIfIdle();
      };
      const repeat = (): void => {
        if (!isOver) queue = findQueue(election, write);
        if (isOver) closeIfIdle();
        else queue.add(request);
      };
      const tickMs = (signal && ticksOfRequests.get(signal)) ?? Number.POSITIVE_INFINITY;
      const request: Request = { election, write, tickMs, settle, repeat };
      signal?.addEventListener("abort", abort);
      [waiting, isClosing] = [waiting + 1, false];
      queue.add(request);
    });
  };

  return {
    read: (election, signal) => ask(election, null, signal),
    write: (election, record, over, signal) => ask(election, { election, record, over }, signal),
    gathersRequests: true,
    retain() {
      users += 1;
    },
    close() {
      users = Math.max(0, users - 1);
      isClosing = users === 0;
      closeIfIdle();
    },
  };
}

/**
 * Runs a batch. If it fails in a way that one item can cause, such as a name that is too long, its
 * halves are tried, so that the other elections go on.
 *
 * @param blame - the error for the item; `null` if no item is to blame
 */
export async function isolateErrors<Item, Answer>(
  items: readonly Item[],
  run: (items: readonly Item[]) => Promise<readonly Answer[]>,
  blame: (error: unknown) => Error | null,
): Promise<readonly (Answer | Error)[]> {
  if (items.length === 0) return [];
  try {
    return await run(items);
  } catch (error) {
    const own = blame(error);
    if (own === null) throw error;
    if (items.length === 1) return [own];
    const half = Math.ceil(items.length / 2);
    const first = await isolateErrors(items.slice(0, half), run, blame);
    return [...first, ...(await isolateErrors(items.slice(half), run, blame))];
  }
}
