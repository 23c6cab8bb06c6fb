/** Web Locks and `BroadcastChannel` in memory. Each process is a tab. */

import { attach, type Local } from "../boundary/local.ts";
import { currentProcess } from "../run/caller.ts";
import { running } from "../runtime/machine.ts";
import { type Claim, LockQueue } from "./queue.ts";

/** The options of `navigator.locks.request`. */
export interface FakeLockOptions {
  /** `exclusive` by default. */
  readonly mode?: "exclusive" | "shared";
  /** Whether the callback gets `null` instead of waiting. */
  readonly ifAvailable?: boolean;
  /** Whether the lock is taken from its holders. */
  readonly steal?: boolean;
  /** Ends the wait. */
  readonly signal?: AbortSignal;
}

/** A Web Lock. */
export interface FakeLock {
  /** Its name. */
  readonly name: string;
  /** How it is held. */
  readonly mode: "exclusive" | "shared";
  /** In the answer to `query`: its tab. */
  readonly clientId?: string;
}

/** The globals of one tab. In a check they are also its `navigator.locks` and its `BroadcastChannel`. */
export interface FakeBrowser {
  /** Its Web Locks. */
  readonly locks: {
    /** Holds the lock until the result of the callback is settled. */
    request<T>(name: string, callback: (lock: FakeLock | null) => T): Promise<Awaited<T>>;
    /** The same, with options. */
    request<T>(name: string, options: FakeLockOptions, callback: (lock: FakeLock | null) => T): Promise<Awaited<T>>;
    /** The locks and requests of all tabs. */
    query(): Promise<Record<"held" | "pending", readonly FakeLock[]>>;
  };
  /** Its class of channels. */
  readonly BroadcastChannel: new (
    name: string,
  ) => EventTarget & {
    /** Gets each message of another channel with this name. */
    onmessage: ((event: Readonly<Record<"data", unknown>>) => void) | null;
    /** Sends a copy to the other channels. */
    postMessage(data: unknown): void;
    /** Ends the messages. */
    close(): void;
  };
}

interface Lock extends Claim {
  readonly tab: number;
  stolen(): void;
}

/** The part of the browser that all tabs share. */
class FakeBrowserHost implements Local<FakeBrowser> {
  readonly #locks = new LockQueue<Lock>();
  #listeners: {
    readonly name: string;
    readonly id: number;
    readonly signal: AbortSignal;
    hear(data: unknown): void;
  }[] = [];
  #channels = 0;

  /** The steps of the specification of Web Locks that run in the lock task queue. */
  async request(
    name: string,
    { mode, ifAvailable, steal, signal }: FakeLockOptions,
    hold: (isGranted: boolean) => unknown,
  ): Promise<unknown> {
    const [locks, { process: tab, signal: ended }] = [this.#locks, currentProcess()];
    if (ended.aborted || signal?.aborted === true) return undefined;
    return new Promise((resolve, reject) => {
      const release = (): void => locks.remove((each) => each === lock);
      const lock: Lock = {
        ...{ name, tab, owner: {}, isShared: mode === "shared" },
        granted: () => void Promise.resolve(hold(true)).finally(release).then(resolve, reject),
        stolen: () => reject(new DOMException("Lock broken by another request with the 'steal' option.", "AbortError")),
      };
      const withdraw = (): void => void (locks.waiting.includes(lock) && resolve(release()));
      for (const each of [signal, ended]) each?.addEventListener("abort", withdraw);
      if (steal === true) {
        for (const each of locks.held) if (each.name === name) each.stolen();
        locks.held = [...locks.held.filter((each) => each.name !== name), lock];
        lock.granted();
      } else if (ifAvailable === true && !locks.isFree(lock)) resolve(hold(false));
      else locks.request(lock);
    });
  }

  async query(): ReturnType<FakeBrowser["locks"]["query"]> {
    const describe = ({ name, isShared, tab }: Lock) =>
      ({ name, mode: isShared ? "shared" : "exclusive", clientId: `tab-${tab}` }) as const;
    return { held: this.#locks.held.map(describe), pending: this.#locks.waiting.map(describe) };
  }

  /** @returns the number of the channel */
  onChannel(name: string, hear: (data: unknown) => void): number {
    this.#listeners.push({ name, id: ++this.#channels, signal: currentProcess().signal, hear });
    return this.#channels;
  }

  postMessage(name: string, from: number, data: unknown): void {
    this.#listeners = this.#listeners.filter(({ signal }) => !signal.aborted);
    for (const each of this.#listeners) if (each.name === name && each.id !== from) each.hear(data);
  }

  /** The part that runs in a tab. @internal */
  [attach](host: this): FakeBrowser {
    const tab = { locks: createLocks(host), BroadcastChannel: createChannelClass(host) };
    if (running.machine !== null)
      Object.assign(globalThis, { navigator: { locks: tab.locks }, BroadcastChannel: tab.BroadcastChannel });
    return tab;
  }
}

function createLocks(host: FakeBrowserHost): FakeBrowser["locks"] {
  const request = (name: string, ...rest: unknown[]): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const callback = rest.pop() as (lock: FakeLock | null) => unknown;
      const options = (rest[0] ?? {}) as FakeLockOptions;
      const { mode = "exclusive", ifAvailable, steal, signal } = options;
      if (mode !== "exclusive" && mode !== "shared") throw new TypeError(`A lock has no mode ${String(mode)}.`);
      const isWrong =
        name.startsWith("-") || (steal && (ifAvailable || mode !== "exclusive")) || (signal && (steal || ifAvailable));
      if (isWrong) throw new DOMException("These options of a lock cannot be used together.", "NotSupportedError");
      signal?.throwIfAborted();
      const abort = (): void => reject(signal!.reason);
      signal?.addEventListener("abort", abort);
      const hold = async (isGranted: boolean): Promise<void> => {
        // The lock may have been granted while the abort was on its way.
        if (signal?.aborted === true) return;
        signal?.removeEventListener("abort", abort);
        // What the callback returns stays in the tab.
        result = (async () => callback(isGranted ? { name, mode } : null))();
        await result.catch(() => {});
      };
      let result: Promise<unknown> | undefined;
      host.request(name, options, hold).then(() => resolve(result), reject);
    });
  return { request, query: () => host.query() } as FakeBrowser["locks"];
}

function createChannelClass(host: FakeBrowserHost): FakeBrowser["BroadcastChannel"] {
  return class extends EventTarget {
    onmessage: ((event: { readonly data: unknown }) => void) | null = null;
    readonly name: string;
    readonly #id: number;
    #isClosed = false;

    constructor(name: string) {
      super();
      this.name = name;
      this.#id = host.onChannel(name, (data) => {
        if (this.#isClosed) return;
        const event = Object.assign(new Event("message"), { data });
        this.onmessage?.(event);
        this.dispatchEvent(event);
      });
    }

    postMessage(data: unknown): void {
      if (this.#isClosed) throw new DOMException("Channel is closed", "InvalidStateError");
      host.postMessage(this.name, this.#id, structuredClone(data));
    }

    close(): void {
      this.#isClosed = true;
    }
  };
}

/**
 * For the option `shared`: a browser whose tabs are the processes. Each gets its own `navigator.locks` and
 * `BroadcastChannel`, as globals and as the first argument of `process`. Its calls can be late, but are never lost.
 *
 * @remarks
 * It follows the specification where Chromium does not: if you abort an exclusive request, the shared requests behind
 * it join the shared holders at once.
 */
export function fakeBrowser(): FakeBrowser {
  // The scheduler gives each process its part instead.
  return new FakeBrowserHost() as unknown as FakeBrowser;
}
