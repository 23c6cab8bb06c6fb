/**
 * Limits the requests of a store that has no batches. Each request that waits holds a connection, so without a limit
 * a store that pauses would get new ones from every election.
 *
 * The window is halved each time that the store stays silent. A store that answers in time for a lease, however slowly,
 * gets as many requests at once as the elections need.
 */
import { HostError } from "../portable/error.ts";
import { hostTime } from "../portable/time.ts";
import { type Store, ticksOfRequests } from "./store.ts";

const [leastSize, firstSize] = [4, 16];
/** What each answer adds while requests queue. So the window grows by a quarter in each round trip. */
const growth = 0.25;

/** No lease can be kept with answers that take longer. */
const mostSlowTicks = 2.5;

const staleMessage =
  "a write was not sent, since the store has not answered earlier requests in time\nCheck that it runs, and that this process can reach it; or raise tickMs.";

function findTick(signal: AbortSignal | undefined): number {
  return (signal && ticksOfRequests.get(signal)) ?? 1_000;
}

class Window {
  #size = firstSize;
  #running = 0;
  /** The number of requests so far. */
  #asked = 0;
  readonly #queue = new Set<() => void>();
  /** The functions that free the places of requests that were given up. */
  readonly #abandoned = new Set<() => void>();
  /** When the first request after the last answer was sent; `null` if there is none. */
  #silentSinceMs: number | null = null;
  #shrunkAtMs = Number.NEGATIVE_INFINITY;

  ask<T>(send: () => Promise<T>, signal: AbortSignal | undefined, isWrite: boolean): Promise<T> {
    if (signal?.aborted) return Promise.reject(signal.reason);
    const askedAtMs = hostTime.steadyMs();
    this.#asked += 1;
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        this.#queue.delete(start);
        reject(signal!.reason);
      };
      const start = (): void => {
        signal?.removeEventListener("abort", abort);
        // A renewal that lands after its reign has ended only makes everybody wait for another lease.
        const isStale = isWrite && hostTime.steadyMs() - askedAtMs > mostSlowTicks * findTick(signal);
        if (isStale) reject(new HostError("store", staleMessage));
        else this.#send(send, signal, askedAtMs).then(resolve, reject);
      };
      signal?.addEventListener("abort", abort);
      this.#queue.add(start);
      this.#admit();
    });
  }

  #admit(): void {
    if (this.#running >= this.#size) return;
    // After a silence, the oldest requests are about to be given up, and would show nothing.
    const isSilent = this.#silentSinceMs !== null && this.#shrunkAtMs > this.#silentSinceMs;
    for (const start of isSilent ? [...this.#queue].reverse() : this.#queue) {
      if (this.#running >= this.#size) return;
      this.#queue.delete(start);
      start();
    }
  }

  async #send<T>(send: () => Promise<T>, signal: AbortSignal | undefined, askedAtMs: number): Promise<T> {
    const [sentAtMs, tickMs] = [hostTime.steadyMs(), findTick(signal)];
    this.#silentSinceMs ??= sentAtMs;
    this.#running += 1;
    const askedBefore = this.#asked;
    let isCounted = true;
    const release = (): void => {
      clearTimeout(timeout);
      this.#abandoned.delete(release);
      if (isCounted) this.#running -= 1;
      isCounted = false;
      this.#admit();
    };
    // Its connection may be the only silent one, so another request gets a turn: after a tick at first, then after two.
    const turnMs = Math.min(2 * tickMs, Math.max(tickMs, sentAtMs - this.#silentSinceMs));
    const timeout = setTimeout(() => {
      const isSilent = this.#silentSinceMs !== null && this.#silentSinceMs <= sentAtMs;
      if (isSilent && sentAtMs >= this.#shrunkAtMs) {
        this.#size = Math.max(leastSize, this.#size / 2);
        this.#shrunkAtMs = hostTime.steadyMs();
      }
      release();
    }, turnMs);
    timeout.unref?.();
    try {
      const answer = await send();
      if (sentAtMs - askedAtMs > tickMs / 4 && this.#queue.size > 0) this.#size += growth;
      // If answers are slow, all that were asked for meanwhile must fit. A pause says nothing about the speed.
      const nowMs = hostTime.steadyMs();
      const silentMs = nowMs - Math.min(sentAtMs, this.#silentSinceMs ?? sentAtMs);
      if (nowMs - sentAtMs > tickMs / 4 && silentMs < mostSlowTicks * tickMs) {
        this.#size = Math.max(this.#size, 2 * (this.#asked - askedBefore));
      }
      return answer;
    } finally {
      // A request that was given up keeps its place until an answer, or each one in the queue would open a connection.
      if (signal?.aborted !== true) {
        this.#silentSinceMs = null;
        for (const free of [release, ...this.#abandoned]) free();
      } else if (isCounted) this.#abandoned.add(release);
    }
  }
}

const windows = new WeakMap<object, Window>();

/** The same store, whose requests share one window with all others of this client. */
export function shareWindow(client: object, store: Store): Store {
  const window = windows.get(client) ?? new Window();
  windows.set(client, window);
  return {
    ...store,
    read: (election, signal) => window.ask(() => store.read(election, signal), signal, false),
    write: (election, record, over, signal) =>
      window.ask(() => store.write(election, record, over, signal), signal, true),
  };
}
