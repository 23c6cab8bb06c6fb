/** Turns the wake-ups of a store into early reads of one elector, and limits their number. */
import { hostTime } from "../portable/time.ts";
import type { Store } from "./store.ts";

/** The early reads in a row that are made at once. Each tick allows one more. */
const freeReads = 4;

interface Listeners {
  /** Reads early. */
  read(): void;
  /** The holder of this version has lost its connection. */
  gone(version: string): void;
}

export class WakeUps {
  readonly #tickMs: number;
  readonly #read: () => void;
  readonly #watchReleases: () => unknown;
  readonly #stopDisconnects: unknown;
  /** What the store has returned for the watch of releases; `null` while there is none. */
  #releases: { readonly stop: unknown } | null = null;
  /** The number of early reads, less one for each tick since. */
  #recent = { reads: 0, atMs: 0 };
  /** Cancels the early read that is due; `null` if there is none. */
  #cancel: (() => void) | null = null;
  #requests = 0;
  #isWanted = false;
  #isClosed = false;

  constructor(store: Store, election: string, tickMs: number, { read, gone }: Listeners) {
    [this.#tickMs, this.#read] = [tickMs, read];
    this.#watchReleases = () => store.watchReleases?.(election, () => this.#wake());
    this.#stopDisconnects = callSilently(() => store.watchDisconnects?.(election, gone));
  }

  /** Begins or ends the watch of releases. It costs the store something, so only a process that waits has one. */
  listen(isWanted: boolean): void {
    if (isWanted && !this.#isClosed) this.#releases ??= { stop: callSilently(this.#watchReleases) };
    else {
      endWatch(this.#releases?.stop);
      this.#releases = null;
    }
  }

  /** Notes a request. An early read waits for it, since answers that overtake each other can cost a whole lease. */
  async follow(request: Promise<void>): Promise<void> {
    this.#requests += 1;
    await request;
    this.#requests -= 1;
    if (this.#isWanted) this.#wake();
  }

  close(): void {
    this.#isClosed = true;
    this.#cancel?.();
    this.listen(false);
    endWatch(this.#stopDisconnects);
  }

  /** After many wake-ups, reads are put off by a random time that grows to two ticks. So a crowd spreads out. */
  #wake(): void {
    if (this.#isClosed || this.#cancel !== null) return;
    this.#isWanted = this.#requests > 0;
    if (this.#isWanted) return;
    const atMs = hostTime.steadyMs();
    const reads = Math.max(0, this.#recent.reads - (atMs - this.#recent.atMs) / this.#tickMs) + 1;
    this.#recent = { reads: Math.min(reads, 24), atMs };
    const read = (): void => {
      this.#cancel = null;
      this.#isWanted = this.#requests > 0;
      if (!this.#isWanted && !this.#isClosed) this.#read();
    };
    if (reads > freeReads) {
      this.#cancel = hostTime.wait(Math.random() * Math.min(2 * this.#tickMs, 2 ** (reads - freeReads)), read);
      return;
    }
    // A store may call `wake` in the middle of a step.
    this.#cancel = () => {};
    queueMicrotask(read);
  }
}

/** A store may wrongly give a promise of the function that ends a watch. */
function endWatch(stop: unknown): void {
  if (stop instanceof Promise) void stop.then(callSilently);
  else callSilently(stop);
}

/** Calls a function of the store, if it is one. Polling needs none of them. */
function callSilently(call: unknown): unknown {
  try {
    const result: unknown = typeof call === "function" ? call() : undefined;
    return result instanceof Promise ? result.catch(() => {}) : result;
  } catch {
    return undefined;
  }
}
