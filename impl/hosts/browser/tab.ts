/**
 * One tab of an election, from joining to leaving: an incarnation with a number that no other one
 * ever has. A page that returns from the back-forward cache, or is a duplicate of another, joins
 * again.
 */
import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { Clock } from "../clock.ts";
import type { Input } from "../interpreter.ts";
import { drawnTicks, mostTicks, Runner } from "../runner.ts";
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
  /** The leader that was told last holds its lock. */
  seenAlive(leader: ProcessId): void;
  /** The grantor has answered, and a tab holds the lease. */
  confirmed(): void;
  /** Gets errors, for example if the database is full. The tab continues: for its algorithm, a message is lost. */
  fail(error: unknown): void;
  /** The database was deleted: the tab has to leave, and may join again. */
  lost(): void;
  /** The algorithm has thrown, and the tab has left. */
  broke(error: unknown): void;
  /** Whether the tab leaves the lead to the others. */
  abstains(): boolean;
  /** Whether its work has failed lately. */
  hasFailed(): boolean;
}

/** How long it may take to get a lock that no other tab wants, in milliseconds. */
const lockMsMax = 5000;

/** How long the browser may take to say that it has closed the database, in milliseconds. */
const closeMsMax = 1000;

/** The message of a tab that leaves. */
interface Farewell {
  readonly type: "gone";
  readonly tab: ProcessId;
}

/** The message of a tab that has got the lease or has given it back. The others then ask the grantor. */
const news = "changed";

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
  /** What to do after the answer to the last message; `null` if no answer is missing. */
  #afterAnswer: (() => void)[] | null = null;
  /** Cancels the wait for an answer of the grantor; `null` if the last message got one. */
  #stopWaiting: (() => void) | null = null;
  /** Whether the grantor has been silent for as long as a lease, so that the last known leader no longer counts. */
  #isInDoubt = false;
  /** A leader that has left while this tab abstained, so that the grantor was not told. */
  #unreported: ProcessId | null = null;
  /** Lets a timer run out early. This does nothing if it no longer runs. */
  readonly #rings: Map<Lease["Timer"], () => void> = new Map();

  private constructor(id: ProcessId, name: string, store: Store, surroundings: Surroundings) {
    this.id = id;
    this.#name = name;
    this.#store = store;
    this.#surroundings = surroundings;
    this.#channel = new BroadcastChannel(`interregnum:${name}`);
    this.#channel.onmessage = ({ data }: MessageEvent<unknown>) => {
      if (isFarewell(data)) this.#isGone(data.tab);
      if (data !== news) return;
      // Tabs whose work has failed ask later, and in a random order, so that each tab gets its turn.
      if (surroundings.hasFailed()) this.#clock.arm(100 + 100 * Math.random(), () => this.askNow());
      else this.askNow();
    };
    const { protocol, tickMs } = surroundings;
    const cluster: Cluster<Lease> = { self: id, processes: [grantorId, id], parameters: null };
    this.#runner = new Runner(protocol, cluster, {
      // A tab has no durable state.
      write: (_durable, done) => done(),
      send: (_grantor, _incarnation, message) => void this.#send(message),
      arm: (timer, ticks, ring) => {
        const guarded = (): void => this.#guard(ring);
        this.#rings.set(timer, guarded);
        return this.#clock.arm(drawnTicks(ticks, Math.random()) * tickMs, guarded);
      },
      tell: (_before, leadership) => {
        this.#isInDoubt = false;
        if (leadership.leader === id) this.#channel.postMessage(news);
        surroundings.tell(leadership, id);
        this.#follow(leadership.leader);
      },
      refuse: () => {},
      note: () => {},
    });
  }

  /** Joins the election. If `signal` aborts before that, the tab does not join, and the result is `null`. */
  static async join(name: string, surroundings: Surroundings, signal: AbortSignal): Promise<Tab | null> {
    const store = await Store.open(surroundings.protocol, name, surroundings.lost, signal);
    try {
      if (signal.aborted) throw signal.reason;
      signal.addEventListener("abort", () => store.close(), { once: true });
      const tab = new Tab(await store.enrol(), name, store, surroundings);
      signal.addEventListener("abort", () => tab.leave(), { once: true });
      if (signal.aborted) tab.leave();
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
    this.#feed({ type: "ask", request: { type: "resign" } });
  }

  /** Asks for the lease now, if the tab waits. No claim of the algorithm depends on how long a candidate waits. */
  askNow(): void {
    this.#whenAnswered(() => {
      for (const timer of ["answer", "patience"] as const) this.#rings.get(timer)?.();
    });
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
    // After a reload, the grantor still names the page before. Only the lock shows whether a leader is alive.
    const probe = locks.request(this.#lockOf(leader), { mode: "shared", ifAvailable: true }, (lock) => {
      if (lock === null && !signal.aborted) this.#surroundings.seenAlive(leader);
    });
    const end = locks.request(this.#lockOf(leader), { mode: "shared", signal }, () => {
      if (!signal.aborted) this.#isGone(leader);
    });
    Promise.all([probe, end]).catch((error: unknown) => {
      if (signal.aborted) return;
      if (error instanceof DOMException) fail(error);
      // The lock was granted, but the callback was not run: see above.
      else this.#follow(leader);
    });
  }

  /** A tab has left for good. */
  #isGone(process: ProcessId): void {
    this.#whenAnswered(() => this.#feed({ type: "ask", request: { type: "gone", process } }));
  }

  /** Waits for a missing answer. It may be a grant, which a further question would discard. */
  #whenAnswered(action: () => void): void {
    this.#clock.catchUp();
    if (this.#afterAnswer === null) action();
    else this.#afterAnswer.push(action);
  }

  async #send(wanted: LeaseMessage): Promise<void> {
    const abstains = wanted.type === "ask" && this.#surroundings.abstains();
    let message = wanted;
    if (abstains) {
      this.#unreported = wanted.gone ?? this.#unreported;
      if (wanted.gone !== null) return;
      // The grantor refuses to renew a lease that nobody has, and names the holder.
      message = { type: "renew", epoch: 0 };
    } else if (wanted.type === "ask") {
      message = { ...wanted, gone: wanted.gone ?? this.#unreported };
      this.#unreported = null;
    }
    this.#errands += 1;
    const errand = this.#errands;
    this.#afterAnswer ??= [];
    this.#stopWaiting ??= this.#doubtLater();
    let answers: readonly LeaseMessage[] = [];
    try {
      answers = await this.#store.attend({ from: this.id, message, tickMs: this.#surroundings.tickMs });
      this.#stopWaiting?.();
      this.#stopWaiting = null;
      if (message.type === "resign") this.#channel.postMessage(news);
    } catch (error) {
      // If the data of the site are cleared, the transaction fails just before the tab learns why, and leaves.
      const mayBeCleared = error instanceof DOMException && error.name !== "QuotaExceededError";
      if (this.#life.signal.aborted) return;
      if (mayBeCleared) this.#clock.arm(closeMsMax, () => this.#surroundings.fail(error));
      else this.#surroundings.fail(error);
    }
    // Run overdue timers first, so that an answer that is too late has no effect.
    this.#clock.catchUp();
    if (errand !== this.#errands) return;
    const waiting = this.#afterAnswer ?? [];
    this.#afterAnswer = null;
    for (const answer of answers) {
      // The grantor still names a leader that has left, if all tabs abstain.
      const namesGone = answer.type === "refused" && answer.holder === this.#unreported;
      const corrected = namesGone ? { ...answer, holder: null } : answer;
      this.#feed({ type: "arrival", from: grantorId, incarnation: 1, to: null, message: corrected });
    }
    if (answers.length > 0 && typeof this.#runner.hosted?.told.leader === "number") this.#surroundings.confirmed();
    if (this.#isInDoubt && answers.length > 0 && !this.#life.signal.aborted) {
      this.#isInDoubt = false;
      const { told } = this.#runner.hosted!;
      this.#surroundings.tell(told, this.id);
      this.#follow(told.leader);
    }
    for (const action of waiting) this.#whenAnswered(action);
  }

  #doubtLater(): () => void {
    const { protocol, tickMs, tell } = this.#surroundings;
    const { lease } = protocol.timers({ self: this.id, processes: [grantorId, this.id], parameters: null });
    return this.#clock.arm(mostTicks(lease) * tickMs, () => {
      this.#isInDoubt = true;
      tell({ leader: null }, this.id);
    });
  }

  #feed(input: Input<Lease>): void {
    this.#guard(() => this.#runner.feed(input));
  }

  /** If the algorithm throws, it is broken: the tab leaves. */
  #guard(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.leave();
      this.#surroundings.broke(error);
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
