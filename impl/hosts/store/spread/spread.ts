import { Closable } from "../../closable.ts";
import { readSwitch } from "../../known-options.ts";
import type { ReignWithEpoch } from "../../participant.ts";
import { checkSpreadOptions, readKeys, type SpreadOptions } from "./options.ts";
import { areEqual } from "./reducer/balance.ts";
import { SpreadRunner } from "./runner.ts";

/** The work on one key. It must stop when its signal aborts. */
export type KeyWork<Key> = (key: Key, reign: ReignWithEpoch<AbortSignal>) => unknown;

/** One of the processes that share keys. {@link spread} creates it. */
export class Spread<Key extends string | number = string> extends Closable {
  readonly #runner: SpreadRunner;
  #keys: ReadonlyMap<string, Key>;
  #mayLead: boolean;

  /** @internal */
  constructor(options: SpreadOptions<Key>, work: KeyWork<Key>) {
    super();
    const settings = checkSpreadOptions(options, work);
    this.#keys = readKeys(options.keys);
    this.#mayLead = settings.mayLead;
    this.#runner = new SpreadRunner(settings, {
      getKeys: () => this.#keys,
      work: (key, reign) => work(this.#keys.get(key)!, reign),
    });
    this.#accept();
  }

  /** @internal */
  begin(): Promise<void> {
    return this.#runner.begin();
  }

  /**
   * The keys that this process can work on. Assign a new list to change them: the signal of a key that is left out
   * aborts at once. A key has an owner as long as any process has it in its list.
   *
   * @throws HostError `option` if the new list is wrong. The old one then stays
   */
  get keys(): readonly Key[] {
    return Object.freeze([...this.#keys.values()]);
  }

  /** Replaces the list of keys. */
  set keys(keys: Iterable<Key>) {
    this.#keys = readKeys(keys);
    this.#accept();
  }

  /** While this is `false`, the process takes no keys. Those that it owns move to others when their work has ended. */
  get mayLead(): boolean {
    return this.#mayLead;
  }

  /** Steps back, or takes keys again. */
  set mayLead(mayLead: boolean) {
    this.#mayLead = readSwitch("mayLead", mayLead);
    this.#accept();
  }

  /** The keys that this process owns now. */
  get owned(): readonly Key[] {
    const { share, workers } = this.#catchUp();
    return share.runs.flatMap(({ key }) => (workers.findReign(key) === null ? [] : (this.#keys.get(key) ?? [])));
  }

  /**
   * The epoch and the signal of a key while this process owns it; otherwise `null`.
   *
   * @remarks
   * Call it before each action that only the owner may take. It checks the time, so a process that was paused for too
   * long does not find its old reign here.
   */
  reignOf(key: Key): ReignWithEpoch<AbortSignal> | null {
    const { share, workers } = this.#catchUp();
    return share.member === null ? null : workers.findReign(String(key));
  }

  /** The state of this process in the text format of Prometheus. `joinMetrics` makes one text of several. */
  get metrics(): string {
    return this.#catchUp().monitor.metrics;
  }

  /** For a probe that restarts the process: `false` only after a fatal error, or for stuck work while it can renew its lease. */
  get isLive(): boolean {
    return this.#catchUp().isLive;
  }

  /** For an alarm: `false` if this process is closed, has stuck work, keeps renewing too late, or cannot take part. */
  get isHealthy(): boolean {
    return this.#catchUp().monitor.isHealthy;
  }

  /** For a rolling restart: `true` while this process is healthy, and would get keys if `mayLead` is `true`. */
  get isReady(): boolean {
    return this.#catchUp().monitor.isReady;
  }

  /**
   * Leaves for good. All signals abort at once, and each key moves when its work has ended, or after `graceMs`.
   *
   * @returns a promise that is fulfilled when the process has left. If the work itself calls `close`, it is fulfilled
   * at once, and the process leaves when the work has ended
   */
  close(): Promise<void> {
    const runner = this.#catchUp();
    runner.feed({ type: "close" });
    return runner.workers.isCaller() ? Promise.resolve() : runner.closed;
  }

  #accept(): void {
    const runner = this.#catchUp();
    const keys = this.#mayLead ? [...this.#keys.keys()].sort() : [];
    if (!areEqual(keys, runner.share.keys)) runner.feed({ type: "accept", keys });
  }

  #catchUp(): SpreadRunner {
    this.#runner.clock.catchUp();
    return this.#runner;
  }
}

/**
 * Shares keys, such as partitions or tenants, evenly among all processes that use the same store and name. It calls
 * `work` each time this process gets a key, with an epoch that is higher than all earlier ones of that key.
 *
 * @remarks
 * - If `work` returns, this process still owns the key.
 * - If `work` throws, `onError` gets the error, and another process stands in for this key. This process tries it
 *   again after 1 second, and after twice as long with each further failure, up to 30 seconds.
 * - Each call of `work` has the context of `AsyncLocalStorage` in which `spread` was called.
 * - A process that learns of many new keys before the others gets all of them, and gives old keys away to stay even.
 *
 * @returns when the store has answered or failed for the first time, before any work has begun
 * @throws HostError `option` if an option is wrong, or if the store refuses the set-up
 * @example
 * ```ts
 * import { setTimeout as sleep } from "node:timers/promises";
 * import { type PostgresPool, postgres, spread } from "interregnum/hosts/store";
 * declare const pool: PostgresPool; // a Pool of the package pg
 * declare function consume(queue: string, epoch: number): Promise<void>;
 *
 * const keys = ["mail", "invoices", "exports"];
 * const store = postgres(pool, { table: "public.interregnum_elections" });
 * const shards = await spread({ store, name: "queues", keys }, async (key, { epoch, signal }) => {
 *   while (!signal.aborted) {
 *     await consume(key, epoch);
 *     await sleep(100); // The election needs its turn in the event loop.
 *   }
 * });
 * process.once("SIGTERM", () => shards.close()); // graceful shutdown
 * ```
 */
export function spread(options: SpreadOptions<string>, work: KeyWork<string>): Promise<Spread<string>>;
/** The same for keys that are numbers. */
export function spread(options: SpreadOptions<number>, work: KeyWork<number>): Promise<Spread<number>>;
/** The same for keys of your own type. */
export function spread<Key extends string | number>(
  options: SpreadOptions<Key>,
  work: KeyWork<Key>,
): Promise<Spread<Key>>;
export async function spread<Key extends string | number>(
  options: SpreadOptions<Key>,
  work: KeyWork<Key>,
): Promise<Spread<Key>> {
  const shards = new Spread(options, work);
  await shards.begin();
  return shards;
}
