/** Processes of `spread` in simulated time, for tests and the benchmark. Each start of work is checked. */
import { install } from "@sinonjs/fake-timers";
import type { ReignWithEpoch, Spread, SpreadOptions, Store } from "../../index.ts";
import { spread } from "../spread.ts";
import { Shelf } from "./shelf.ts";

export const tickMs = 350;

export const listKeys = (count: number, from = 0): string[] =>
  Array.from({ length: count }, (_, at) => `key-${from + at}`);
export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
export const whenAborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener("abort", resolve));

type Work = (key: string, reign: ReignWithEpoch<AbortSignal>) => unknown;

export interface Peer {
  shards: Spread;
  readonly errors: (Error & { readonly code?: string })[];
  /** Carries a request to the store, and its answer back. */
  deliver<T>(act: () => Promise<T>, name: string, verb: "read" | "write"): Promise<T>;
  isDead: boolean;
}

export interface Start {
  readonly key: string;
  readonly peer: Peer;
  readonly reign: ReignWithEpoch<AbortSignal>;
  readonly atMs: number;
  endedMs: number | null;
}

export async function deliverSoon<T>(act: () => Promise<T>): Promise<T> {
  await sleep(2);
  return act();
}

export class Fleet {
  readonly shelf: Shelf = new Shelf();
  readonly starts: Start[] = [];
  /** Starts beside a signal that has not aborted, or without a higher epoch. `run` throws if there is one. */
  readonly violations: string[] = [];
  /** Starts while aborted work on the key still ran. */
  overlaps = 0;
  peers: Peer[] = [];
  readonly #last: Map<string, Start> = new Map();
  readonly #clock = install({
    now: Date.UTC(2026, 0),
    toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate", "Date", "performance"],
  });

  static async run<T>(story: (fleet: Fleet) => Promise<T>): Promise<T> {
    const fleet = new Fleet();
    try {
      const result = await story(fleet);
      if (fleet.violations.length > 0) throw new Error(fleet.violations.slice(0, 5).join("\n"));
      return result;
    } finally {
      fleet.#clock.uninstall();
    }
  }

  get shares(): number[] {
    return this.peers.map(({ shards }) => shards.owned.length);
  }

  get codes(): (string | undefined)[] {
    return this.peers.flatMap(({ errors }) => errors.map(({ code }) => code));
  }

  countTimers(): number {
    return this.#clock.countTimers();
  }

  /** Only the time of day goes on, as when a machine sleeps. */
  skip(ticks: number): void {
    this.#clock.setSystemTime(Date.now() + ticks * tickMs);
  }

  async pass(ticks: number): Promise<void> {
    await this.#clock.tickAsync(ticks * tickMs);
  }

  /** Lets time pass until no work has started or ended for 10 ticks. Returns the starts, and the ticks until the last. */
  async settle(): Promise<{ readonly moves: number; readonly ticks: number }> {
    const before = this.starts.length;
    const begunMs = performance.now();
    const findLastMs = (): number =>
      this.starts.reduce((ms, { atMs, endedMs }) => Math.max(ms, endedMs ?? atMs), begunMs);
    const isStill = (): boolean => performance.now() - findLastMs() > 10 * tickMs;
    while (!isStill()) {
      if (performance.now() - begunMs > 300 * tickMs) throw new Error("the keys do not come to rest");
      await this.pass(2);
    }
    return {
      moves: this.starts.length - before,
      ticks: Math.max(0, (this.starts.at(-1)?.atMs ?? 0) - begunMs) / tickMs,
    };
  }

  /** Starts processes at the same moment. By default, work runs until its signal aborts. */
  async join(count: number, options: Partial<SpreadOptions>, work?: Work): Promise<Peer> {
    const started = Promise.all(Array.from({ length: count }, () => this.#start(options, work)));
    let isPending = true;
    void started.catch(() => {}).then(() => (isPending = false));
    while (isPending) await this.#clock.tickAsync(1);
    this.peers.push(...(await started));
    return this.peers.at(-1)!;
  }

  kill(peer: Peer): void {
    peer.isDead = true;
    void this.close(peer);
  }

  close(peer: Peer): Promise<void> {
    this.peers = this.peers.filter((other) => other !== peer);
    return peer.shards.close();
  }

  async #start(options: Partial<SpreadOptions>, work: Work = (_, { signal }) => whenAborted(signal)): Promise<Peer> {
    const peer: Peer = { shards: null!, errors: [], deliver: deliverSoon, isDead: false };
    const send: Peer["deliver"] = (...request) => (peer.isDead ? new Promise(() => {}) : peer.deliver(...request));
    const store: Store = {
      read: (name) => send(() => this.shelf.read(name), name, "read"),
      write: (name, record, over) => send(() => this.shelf.write(name, record, over), name, "write"),
    };
    const onError = (error: unknown): void => void peer.errors.push(error as Error);
    peer.shards = await spread(
      { store, name: "orders", keys: [], onError, onWarning() {}, ...options },
      async (key, reign) => {
        const start: Start = { key, peer, reign, atMs: performance.now(), endedMs: null };
        this.#check(start);
        try {
          await work(key, reign);
        } finally {
          start.endedMs = performance.now();
        }
      },
    );
    return peer;
  }

  #check(start: Start): void {
    const { key, peer, reign } = start;
    const last = this.#last.get(key);
    this.#last.set(key, start);
    this.starts.push(start);
    if (!peer.shards.mayLead || reign.signal.aborted) this.violations.push(`${key} starts where it may not`);
    if (last === undefined) return;
    if (last.reign.epoch >= reign.epoch) this.violations.push(`the epoch of ${key} does not rise`);
    if (!last.reign.signal.aborted) this.violations.push(`${key} has two owners`);
    if (last.endedMs === null && !last.peer.isDead) this.overlaps += 1;
  }
}
