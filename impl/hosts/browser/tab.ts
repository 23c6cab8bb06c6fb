/**
 * One tab of an election, from joining to leaving: an incarnation with a number that no other one
 * ever has. A page that returns from the back-forward cache, or is a duplicate of another, joins
 * again.
 */
import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { Clock } from "../clock.ts";
import { drawnTicks, Runner } from "../runner.ts";
import { grantorId } from "./register.ts";
import { Store } from "./store.ts";
import { browserTime } from "./time.ts";

/** The surroundings of a tab: everything except the name of its election. */
export interface Surroundings {
  readonly protocol: Protocol<Lease>;
  readonly tickMs: number;
  /** Web Locks; `null` if the browser has none, or if they are turned off. */
  readonly locks: LockManager | null;
  /** The leader as this tab knows it has changed. `self` is the tab's own number. */
  tell(leadership: Leadership, self: ProcessId): void;
  /** Gets errors, for example if the database is full. The tab continues: for its algorithm, a message is lost. */
  fail(error: unknown): void;
  /** The database was deleted: the tab has to leave, and may join again. */
  lost(): void;
}

/** How long it may take to get a lock that no other tab wants, in milliseconds. */
const lockMsMax = 5000;

/** The message of a tab that leaves. */
interface Farewell {
  readonly type: "gone";
  readonly tab: ProcessId;
}

/** One incarnation of a tab. */
export class Tab {
  readonly id: ProcessId;
  readonly #name: string;
  readonly #surroundings: Surroundings;
  readonly #store: Store;
  readonly #channel: BroadcastChannel;
  readonly #clock = new Clock(browserTime);
  readonly #runner: Runner<Lease>;
  /** Aborts when the tab leaves, which releases its locks. */
  readonly #life = new AbortController();
  /** Aborts the wait for another tab to leave. */
  #watch = new AbortController();
  /** Counts the messages to the grantor. Only an answer to the last one is used. */
  #errands = 0;

  private constructor(id: ProcessId, name: string, store: Store, surroundings: Surroundings) {
    this.id = id;
    this.#name = name;
    this.#store = store;
    this.#surroundings = surroundings;
    this.#channel = new BroadcastChannel(`interregnum:${name}`);
    this.#channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      if (isFarewell(data)) this.#isGone(data.tab);
    };
    const { protocol, tickMs } = surroundings;
    const cluster: Cluster<Lease> = { self: id, processes: [grantorId, id], parameters: null };
    this.#runner = new Runner(protocol, cluster, {
      // A tab has no durable state.
      write: (_durable, done) => done(),
      send: (_grantor, _incarnation, message) => void this.#send(message),
      arm: (_timer, ticks, ring) => this.#clock.arm(drawnTicks(ticks, Math.random()) * tickMs, ring),
      tell: (_before, leadership) => {
        surroundings.tell(leadership, id);
        this.#follow(leadership.leader);
      },
      refuse: () => {},
      note: () => {},
    });
  }

  /** Joins the election. If `signal` aborts before that, the tab does not join, and the result is `null`. */
  static async join(name: string, surroundings: Surroundings, signal: AbortSignal): Promise<Tab | null> {
    const store = await Store.open(surroundings.protocol, name, surroundings.lost);
    try {
      if (signal.aborted) throw signal.reason;
      const tab = new Tab(await store.enrol(), name, store, surroundings);
      signal.addEventListener("abort", () => tab.leave(), { once: true });
      const isAlive = await tab.#live();
      if (signal.aborted) return null;
      if (!isAlive) {
        tab.leave();
        return await Tab.join(name, surroundings, signal);
      }
      tab.#runner.boot(1);
      return tab;
    } catch (error) {
      store.close();
      if (signal.aborted) return null;
      throw error;
    }
  }

  /** Runs all overdue timers. This is done before each question to the tab and before each of its actions. */
  catchUp(): void {
    this.#clock.catchUp();
  }

  /** Gives up the lead if this tab leads. */
  resign(): void {
    this.#clock.catchUp();
    this.#runner.feed({ type: "ask", request: { type: "resign" } });
  }

  /** Leaves at once and for good. This must not wait for anything, since the page may be frozen right afterwards. */
  leave(): void {
    if (this.#life.signal.aborted) return;
    this.#runner.stop();
    this.#clock.stop();
    this.#store.close();
    this.#channel.postMessage({ type: "gone", tab: this.id } satisfies Farewell);
    this.#channel.close();
    this.#watch.abort();
    this.#life.abort();
  }

  /**
   * Holds the lock of this tab, which the browser releases when the tab has ended for any reason.
   * Returns whether the tab has the lock. If a lock is granted while the page is blocked in a call
   * such as `open`, Chromium does not run the callback. It then fails with an error that is no
   * DOMException, or not at all.
   */
  #live(): Promise<boolean> {
    const { locks } = this.#surroundings;
    if (locks === null) return Promise.resolve(true);
    const { signal } = this.#life;
    return new Promise((resolve, reject) => {
      const giveUp = setTimeout(() => resolve(false), lockMsMax);
      const left = new Promise<void>((leave) => signal.addEventListener("abort", () => leave(), { once: true }));
      const held = (): Promise<void> => {
        clearTimeout(giveUp);
        resolve(true);
        return left;
      };
      locks.request(this.#lockOf(this.id), { signal }, held).catch((error: unknown) => {
        clearTimeout(giveUp);
        if (error instanceof DOMException) reject(error);
        else resolve(false);
      });
    });
  }

  /**
   * Waits until the leader has left, which releases its lock. The lock is shared, so tabs that wait
   * do not block each other.
   */
  #follow(leader: ProcessId | null): void {
    this.#watch.abort();
    const { locks, fail } = this.#surroundings;
    if (locks === null || leader === null || leader === this.id || this.#life.signal.aborted) return;
    this.#watch = new AbortController();
    const { signal } = this.#watch;
    locks
      .request(this.#lockOf(leader), { mode: "shared", signal }, () => {
        if (!signal.aborted) this.#isGone(leader);
      })
      .catch((error: unknown) => {
        if (signal.aborted) return;
        if (error instanceof DOMException) fail(error);
        // The lock was granted, but the callback was not run: see above.
        else this.#follow(leader);
      });
  }

  /** A tab has left for good. */
  #isGone(process: ProcessId): void {
    this.#clock.catchUp();
    this.#runner.feed({ type: "ask", request: { type: "gone", process } });
  }

  async #send(message: LeaseMessage): Promise<void> {
    this.#errands += 1;
    const errand = this.#errands;
    try {
      const { tickMs, protocol: _protocol } = this.#surroundings;
      const answers = await this.#store.attend({ from: this.id, message, tickMs });
      // Run overdue timers first, so that an answer that is too late has no effect.
      this.#clock.catchUp();
      if (errand !== this.#errands) return;
      for (const answer of answers) {
        this.#runner.feed({ type: "arrival", from: grantorId, incarnation: 1, to: null, message: answer });
      }
    } catch (error) {
      if (!this.#life.signal.aborted) this.#surroundings.fail(error);
    }
  }

  #lockOf(tab: ProcessId): string {
    return `interregnum:${this.#name}:tab:${tab}`;
  }
}

/** Whether this message is from a tab of this election. Any page of the origin can post on any channel. */
function isFarewell(data: unknown): data is Farewell {
  if (typeof data !== "object" || data === null) return false;
  const { type, tab } = data as { readonly type?: unknown; readonly tab?: unknown };
  return type === "gone" && Number.isSafeInteger(tab);
}
