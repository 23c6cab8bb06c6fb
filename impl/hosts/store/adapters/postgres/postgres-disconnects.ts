/**
 * Lets PostgreSQL tell when the connection of a holder has ended.
 *
 * The connection of the requests holds a shared advisory lock, whose key is drawn for this process. The version of
 * each record that it holds ends with that key. The others try the lock over a second connection, and get it once
 * the first one has ended. A process without the option writes no key and reads none: it waits for each lease, and
 * the others wait for its lease.
 */
import { randomBytes } from "node:crypto";
import { withoutMark } from "../../identity.ts";
import { type Listen, Releases } from "../../releases.ts";
import type { ElectionRecord } from "../../store.ts";

/** Runs a statement over one connection, and returns its rows. */
export type RunDirectly = (text: string, values: string[]) => Promise<readonly unknown[]>;

/** Opens another connection, which is closed when `signal` aborts. */
export type OpenBeside = (signal: AbortSignal) => Promise<RunDirectly>;

/** The locks are tried at this interval within one statement. To wait for a lock would cover only one holder. */
const intervalSeconds = 0.02;
/** How often one statement tries them. A new holder is watched from the next statement on. */
const [mostTries, triesAfterAnEnd] = [16, 2];

/** A standby has none of the locks. The condition on `n` makes the server run the inner query in each round. */
function describeWait(tries: number): string {
  const free = `select string_agg(key, ',') from json_array_elements_text($1::text::json) as key where n >= 0 and pg_try_advisory_xact_lock(key::bigint)`;
  const goesOn = `case when free is not null or n >= ${tries} then false when n = 0 then true else pg_sleep(${intervalSeconds}) is not null end`;
  return `with recursive tries (n, free) as (select 0, null::text union all select n + 1, (${free}) from tries where ${goesOn}) select free from tries where free is not null and not pg_is_in_recovery()`;
}

export class Disconnects {
  /** The key of this process: 62 bits. */
  readonly key: string = String(randomBytes(8).readBigUInt64BE() >> 2n);
  readonly #watchers: Releases;
  /** The last version of each watched record, if it has a key. */
  readonly #seen = new Map<string, { readonly version: string; readonly key: string }>();
  /** The number of connections that hold the lock. There are two while one replaces the other. */
  #holders = 0;
  /** Is called when a record has a key. */
  #noted: () => void = () => {};

  /** The functions that end connections which only keep the lock. */
  readonly #retired: (() => void)[] = [];

  /** @param failed - gets each error of the connection that tries the locks of others */
  constructor(open: OpenBeside, hasEnded: () => boolean, failed: (error: unknown) => void) {
    const watch: Listen = async (signal, ready) => {
      ready();
      let run: RunDirectly | undefined;
      for (let sinceAnEnd = Number.POSITIVE_INFINITY; !hasEnded(); sinceAnEnd++) {
        signal.throwIfAborted();
        const keys = this.#listOthers();
        if (keys.length === 0) {
          await new Promise<void>((resolve) => {
            this.#noted = resolve;
          });
          continue;
        }
        if (run === undefined) {
          run = await open(signal);
          // Each statement takes a third of a second, which may be more than the program allows its own.
          await run("set statement_timeout = 0", []);
        }
        const rows = await run(describeWait(sinceAnEnd < 5 ? triesAfterAnEnd : mostTries), [JSON.stringify(keys)]);
        for (const { free } of rows as readonly { readonly free: string }[]) {
          this.#end(free.split(","));
          sinceAnEnd = 0;
        }
      }
    };
    this.#watchers = new Releases((signal, ready) => watch(signal, ready).catch(failed));
  }

  /** Ends a connection at once if another one holds the lock, and otherwise after the next login. */
  retire(end: () => void): void {
    if (this.#holders === 1) this.#retired.push(end);
    else end();
  }

  endRetired(): void {
    for (const end of this.#retired.splice(0)) end();
  }

  watch(election: string, gone: (version: string) => void): () => void {
    const stop = this.#watchers.watch(election, () => {
      const seen = this.#seen.get(election);
      if (seen !== undefined) gone(seen.version);
    });
    return () => {
      stop();
      if (!this.#watchers.has(election)) this.#seen.delete(election);
    };
  }

  /** A connection has got the lock. Call the returned function when it ends. */
  noteLock(): () => void {
    let isHeld = true;
    this.#holders += 1;
    return () => {
      if (isHeld && --this.#holders === 0) this.#end([this.key]);
      isHeld = false;
    };
  }

  /** The end of the version for a write. A request to resign comes from another process than the holder. */
  describeKey({ holder }: ElectionRecord): string {
    return this.#holders > 0 && holder !== null && holder === withoutMark(holder) ? `@${this.key}` : "";
  }

  /** A record was read or written. */
  note(election: string, version: string): void {
    const key = /@(\d{1,19})$/.exec(version)?.[1];
    if (key === undefined || BigInt(key) >= 2n ** 63n) this.#seen.delete(election);
    else if (this.#watchers.has(election)) {
      this.#seen.set(election, { version, key });
      if (key !== this.key) this.#noted();
    }
  }

  /** Closes the second connection. */
  close(): void {
    this.#watchers.restart();
  }

  /** Without a lock of its own, this process may be behind a pooler, whose connections it must not occupy. */
  #listOthers(): readonly string[] {
    const keys = new Set(this.#holders === 0 ? [] : [...this.#seen.values()].map(({ key }) => key));
    return [...keys].filter((key) => key !== this.key);
  }

  #end(keys: readonly string[]): void {
    for (const [election, { key }] of [...this.#seen]) {
      if (!keys.includes(key)) continue;
      this.#watchers.wake(election);
      this.#seen.delete(election);
    }
  }
}
