/** The statements for PostgreSQL, whichever client sends them. */
import { randomUUID } from "node:crypto";
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { codeOf, describeFailure, endWithClient, shareStore } from "../../adapter.ts";
import type { BatchStore, StoreWrite } from "../../batch-store.ts";
import { gatherRequests, isolateErrors } from "../../batches.ts";
import { untilAborted } from "../../own-connection.ts";
import { topicOf } from "../../releases.ts";
import { showName } from "../../secrets.ts";
import type { Store, StoredRecord } from "../../store.ts";
import { Disconnects, type OpenBeside, type RunDirectly } from "./postgres-disconnects.ts";
import { News, notifyText } from "./postgres-news.ts";
import { findSchema } from "./postgres-schema.ts";

/** The way to a database, through some client. */
export interface PostgresLink extends Pick<BatchStore, "connect" | "reconnect" | "close"> {
  /**
   * Runs a statement outside any transaction, and returns its rows. It has at most one parameter, `$1`.
   * All values are texts. An error of the server has its SQLSTATE in `code`.
   */
  run(text: string, values: string[], signal: AbortSignal, limitMs: number): Promise<readonly unknown[]>;
  /** Whether it ends a statement in the server when `signal` aborts. Otherwise a second statement does that. */
  endsStatements?(): boolean;
  /** Whether the program has ended the client, if this link would outlast it. */
  hasEnded?(): boolean;
  /** Opens a second connection. Absent if the link has none of its own, and so gets no news. */
  readonly openBeside?: OpenBeside;
  /** Texts that errors must not show. */
  readonly secrets?: readonly unknown[];
}

/** The options that all clients of PostgreSQL have. */
export interface PostgresTableOptions {
  /**
   * The table of the elections. Name its schema, as in `app.elections`. A name without a schema is refused if
   * `search_path` is ambiguous.
   *
   * @remarks
   * A path is ambiguous if it has several schemas, not counting those of extensions after `public`. The default path is
   * ambiguous only if the user has a schema of its own. An election whose row or table is locked loses its leader.
   * @defaultValue `"interregnum_elections"`
   */
  readonly table?: string;
  /**
   * Whether a missing table is created. With `false`, run the statement of {@link postgresTable} yourself, and grant
   * `select`, `insert` and `update`.
   * @defaultValue `true`
   */
  readonly create?: boolean;
  /**
   * After how many milliseconds without an answer a statement is ended, and its connection replaced.
   * @defaultValue follows from the tick
   */
  readonly timeoutMs?: number;
  /**
   * Whether a lease ends as soon as the leader's connection does, as after `kill -9`. The old leader may still run.
   *
   * @remarks
   * **The old leader may still run.** It stops when it notices, and at the latest after 4 ticks. Until then two
   * processes lead, in different epochs, so whatever they write to must compare epochs. A restart of the database
   * ends each reign too. Both processes need the option, and a direct connection. A follower opens a second one,
   * without a `statement_timeout`, and sends three more statements a second. Behind a pooler, or without the permission
   * for advisory locks, the option only causes a warning.
   * @defaultValue `false`
   */
  readonly allowTwoLeadersOnDisconnect?: boolean;
}

/** The types of these options. */
export const tableKinds = {
  table: "string",
  create: "boolean",
  timeoutMs: "number",
  allowTwoLeadersOnDisconnect: "boolean",
} as const;

/** The statement that creates the table, in case your program has no permission to do so. */
export function postgresTable(table = "interregnum_elections"): string {
  return createTable(quoted(table));
}

function createTable(place: string): string {
  return `create table if not exists ${place} (election text primary key, epoch bigint not null, holder text, lease_ms integer not null, version text not null)`;
}

/**
 * The store over a client. All stores of one client and `variant` share a link, and their batches.
 *
 * @param makeLink - gets the comment with which each statement of this link begins
 */
export function createPostgresStore(
  client: object,
  makeLink: (marker: string, news: News) => PostgresLink,
  {
    table = "interregnum_elections",
    create = true,
    timeoutMs,
    allowTwoLeadersOnDisconnect = false,
  }: PostgresTableOptions,
  variant = "",
): Store {
  if (table.includes("\0") || table.split(".").includes("")) {
    throw new HostError("option", `postgres: table is ${showName(table)}\nGive a name such as app.elections.`);
  }
  const make = (): Store => {
    const marker = `/* interregnum ${randomUUID()} */`;
    const news = new News();
    const link = makeLink(marker, news);
    if (allowTwoLeadersOnDisconnect) {
      if (link.openBeside === undefined) {
        throw new HostError(
          "option",
          "postgres: allowTwoLeadersOnDisconnect needs a connection of its own\nGive a Pool or Client of the package pg, and leave out ownConnection: false.",
        );
      }
      news.disconnects = new Disconnects(link.openBeside, link.hasEnded!, (error) => {
        // Other errors end with the next connection.
        if (!isPostgresAnswer(error) && !/^(53300|57014)$/.test(codeOf(error))) return;
        const [cause] = describeFailure("PostgreSQL", error, "", link.secrets).message.split("\n");
        news.warn(
          `allowTwoLeadersOnDisconnect has no effect while this process cannot try the locks of others: ${cause}\nAllow it a second connection, pg_sleep, and the functions for advisory locks.`,
        );
      });
    }
    const { releases, disconnects, warnings } = news;
    const store: Store = {
      ...gatherRequests(new Tables(link, marker, news), { timeoutMs }),
      ...(link.openBeside && { watchReleases: (key, wake) => releases.watch(findTopic(key), wake) }),
      warnings,
      ...(disconnects && { watchDisconnects: (key, gone) => disconnects.watch(key, gone) }),
    };
    const disconnect = (): void => {
      link.close!();
      disconnects?.endRetired();
      disconnects?.close();
    };
    return link.hasEnded === undefined ? store : endWithClient(store, "PostgreSQL", link.hasEnded, disconnect);
  };
  return shareStore(client, ["postgres", variant, timeoutMs, allowTwoLeadersOnDisconnect], make, (election) => {
    if (!election.includes("\0")) return `${create ? "+" : "-"}${table}\0${election}`;
    throw new HostError("store", "PostgreSQL cannot store the character U+0000\nGive the election another name.");
  });
}

function findTable(key: string): string {
  return key.slice(1, key.indexOf("\0"));
}

/** Processes may name the same table in different ways, so the topic leaves it out. */
function findTopic(key: string): string {
  return topicOf(key.slice(key.indexOf("\0") + 1));
}

/** Whether an error is a normal answer. The classes 08, 53 and 57 concern the connection, and 25 means a replica. */
export function isPostgresAnswer(error: unknown): boolean {
  return /^(?!08|25|53|57|E)[0-9A-Z]{5}$/.test(codeOf(error));
}

/**
 * A new connection calls this before it replaces an overdue one. If the server still works on the statement, the old
 * connection is not silent, and a repeat would be as slow. So this waits for most of that time again. `signal` aborts if
 * the statement is answered.
 */
export async function awaitSlowStatement(run: RunDirectly, marker: string, signal: AbortSignal): Promise<void> {
  const text = `select (1000 * extract(epoch from clock_timestamp() - query_start))::text as ms from pg_stat_activity where state = 'active' and query like '${marker}%' and coalesce(wait_event_type, '') not in ('Lock', 'Client')`;
  const [slow] = await run(text, []).catch((error: unknown) => (isPostgresAnswer(error) ? [] : Promise.reject(error)));
  if (slow === undefined) return;
  let cancel = (): void => {};
  const waiting = new Promise<void>((resolve) => {
    cancel = hostTime.wait(0.7 * Number(Object(slow).ms), resolve);
  });
  await untilAborted(waiting, signal).finally(cancel);
}

/** Remedies by SQLSTATE, from the appendix "PostgreSQL Error Codes" of its manual. */
const remedies: readonly (readonly [RegExp, string])[] = [
  [/^28/, "Check the user, the password and pg_hba.conf."],
  [/^3D000/, "Create the database, or correct its name."],
  [/^3F000/, "Create the schema, or correct search_path or the option table."],
  [/^42501/, "Grant select, insert and update on the table. If it is missing, run the statement of postgresTable()."],
  [/^42/, "Another table has this name. Give the option table, or make its columns those of postgresTable()."],
  [/^25006/, "Connect to the primary, with a user whose transactions are not read-only."],
  [/^53300/, "Close other connections, or raise max_connections."],
  [/^53/, "Give the server more disk space or memory."],
  [/^(55P03|57014|40)/, "Find what holds a lock on the table, in pg_locks."],
  [/^(22|23|54)/, "Give the election a shorter or plainer name and label. A name may have 2,000 bytes."],
];

/** Runs statements within one batch. */
type Run = <Row>(text: string, value?: unknown) => Promise<readonly Row[]>;

/** The tables of elections in one database. The key of an election begins with its table. */
class Tables implements BatchStore {
  readonly #link: PostgresLink;
  readonly #marker: string;
  readonly #news: News;
  readonly #disconnects: Disconnects | undefined;
  /** Whether the server may still work on a statement that was given up. */
  #hasLeftover = false;
  /** The tables whose last statement got no answer, or that were found locked. */
  readonly #doubtful = new Set<string>();
  /** The schemas of the tables that were given without one, until the link is closed. */
  readonly #schemas = new Map<string, string>();

  constructor(link: PostgresLink, marker: string, news: News) {
    this.#link = link;
    this.#marker = marker;
    this.#news = news;
    this.#disconnects = news.disconnects;
  }

  async connect(): Promise<void> {
    await this.#link.connect?.().catch((error: unknown) => Promise.reject(this.#describe(error)));
  }

  async reconnect(signal: AbortSignal): Promise<void> {
    await this.#link.reconnect?.(signal);
  }

  async readMany(keys: readonly string[], signal: AbortSignal, limitMs: number): ReturnType<BatchStore["readMany"]> {
    const items = keys.map((election) => ({ election }));
    const records = await this.#runByTable(items, signal, limitMs, () => "", readRecords);
    for (const [at, record] of records.entries()) {
      if (!(record instanceof Error)) this.#disconnects?.note(keys[at]!, record?.version ?? "");
    }
    return records;
  }

  async writeMany(
    writes: readonly StoreWrite[],
    signal: AbortSignal,
    limitMs: number,
  ): ReturnType<BatchStore["writeMany"]> {
    const items = writes.map((write) => ({
      ...write,
      version: randomUUID() + (this.#disconnects?.describeKey(write.record) ?? ""),
    }));
    // In one statement, the inserts and updates of two processes could wait for each other.
    const answers = await this.#runByTable(items, signal, limitMs, ({ over }) => String(over === null), writeRecords);
    const written = items.filter((_, at) => typeof answers[at] === "string");
    for (const { election, version } of written) this.#disconnects?.note(election, version);
    const topics = written.flatMap(({ election, record }) => (record.holder === null ? findTopic(election) : []));
    // In the statement of the write, a missing permission or a full queue would undo it.
    if (topics.length > 0) await this.#run(notifyText, topics, signal, limitMs).catch(() => {});
    return answers;
  }

  close(): void {
    this.#schemas.clear();
    this.#endLeftover(new AbortController().signal, 1_000).catch(() => {});
    this.#link.close?.();
    this.#disconnects?.endRetired();
  }

  /** Asks for a missing schema once. Behind a pooler, a later statement may get a backend with another `search_path`. */
  async #locate(run: Run, table: string): Promise<string> {
    if (table.includes(".")) return quoted(table);
    const schema = this.#schemas.get(table) ?? (await findSchema(run, table));
    this.#schemas.set(table, schema);
    return `${quoteName(schema)}.${quoteName(table)}`;
  }

  /** Runs one statement for all items of the same table and kind. */
  async #runByTable<Item extends { readonly election: string }, Answer>(
    items: readonly Item[],
    signal: AbortSignal,
    limitMs: number,
    kindOf: (item: Item) => string,
    ask: (run: Run, table: string, items: readonly Item[]) => Promise<readonly Answer[]>,
  ): Promise<readonly (Answer | Error)[]> {
    const groups = new Map<string, (Item & { readonly index: number })[]>();
    for (const [index, item] of items.entries()) {
      const [place, election] = item.election.split("\0") as [string, string];
      const key = `${place}\0${kindOf(item)}`;
      if (!groups.has(key)) groups.set(key, []);
      groups.get(key)!.push({ ...item, election, index });
    }
    const run: Run = (text, value) => this.#run(text, value, signal, limitMs);
    const blame = (error: unknown): Error | null => (/^(22|23|54)/.test(codeOf(error)) ? this.#describe(error) : null);
    // A connection of the program must not listen. If the statement is refused, polling goes on.
    const change = this.#link.endsStatements?.() === false ? null : this.#news.takeChange();
    if (change !== null) await run(change).catch(() => {});
    const answers: (Answer | Error)[] = [];
    for (const [key, group] of groups) {
      const table = findTable(key);
      const askAll = async (place: string): Promise<readonly (Answer | Error)[]> => {
        signal.throwIfAborted();
        if (this.#doubtful.has(table)) await checkUnlocked(run, table, place);
        this.#doubtful.add(table);
        const all = await isolateErrors(group, (some) => ask(run, place, some), blame);
        this.#doubtful.delete(table);
        return all;
      };
      const found = await this.#locate(run, table)
        .then((place) => withTable(run, { table, place, create: key[0] === "+" }, () => askAll(place)))
        .catch((error: unknown) => {
          const failure = this.#describe(error);
          return group.map(() => failure);
        });
      for (const [at, { index }] of group.entries()) answers[index] = found[at]!;
    }
    return answers;
  }

  async #run<Row>(text: string, value: unknown, signal: AbortSignal, limitMs: number): Promise<readonly Row[]> {
    signal.throwIfAborted();
    await this.#endLeftover(signal, limitMs);
    signal.throwIfAborted();
    // PostgreSQL refuses half a surrogate pair in JSON. As in a plain parameter, it becomes U+FFFD.
    const mend = (_: string, part: unknown): unknown =>
      typeof part === "string" ? part.replace(/\p{Surrogate}/gu, "\ufffd") : part;
    const values = value === undefined ? [] : [JSON.stringify(value, mend)];
    const leave = (): void => {
      this.#hasLeftover ||= this.#link.endsStatements?.() !== true;
    };
    signal.addEventListener("abort", leave);
    try {
      return (await this.#link.run(`${this.#marker} ${text}`, values, signal, limitMs)) as readonly Row[];
    } catch (error) {
      if (!isPostgresAnswer(error)) leave();
      throw error;
    } finally {
      signal.removeEventListener("abort", leave);
    }
  }

  /** A backend that waits for a lock or a standby does not notice that its client has gone. */
  async #endLeftover(signal: AbortSignal, limitMs: number): Promise<void> {
    if (!this.#hasLeftover) return;
    const text = `select pg_cancel_backend(pid)::text from pg_stat_activity where state = 'active' and query like '${this.#marker}%'`;
    await this.#link.run(text, [], signal, limitMs).catch((error: unknown) => {
      if (!isPostgresAnswer(error)) throw error;
    });
    if (!signal.aborted) this.#hasLeftover = false;
  }

  #describe(error: unknown): HostError {
    const remedy = remedies.find(([pattern]) => pattern.test(codeOf(error)))?.[1];
    return describeFailure("PostgreSQL", error, remedy, this.#link.secrets);
  }
}

/** No statement can skip a lock on a whole table, and the elections in other tables would wait with it. */
async function checkUnlocked(run: Run, table: string, place: string): Promise<void> {
  const text = `select pid::text from pg_locks where relation = to_regclass($1::text::json #>> '{}') and database = (select oid from pg_database where datname = current_database()) and mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')`;
  const [lock] = await run<{ pid: string | null }>(text, place).catch((error: unknown) =>
    isPostgresAnswer(error) ? [] : Promise.reject(error),
  );
  if (lock === undefined) return;
  throw new HostError("store", `the table ${table} is locked by the backend ${lock.pid}\nEnd its transaction.`);
}

interface Table {
  /** The name as it was given. */
  readonly table: string;
  /** The name with its schema, for a statement. */
  readonly place: string;
  readonly create: boolean;
}

/** Asks, and creates the table if it is missing. */
async function withTable<T>(run: Run, { table, place, create }: Table, ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    if (codeOf(error) !== "42P01") throw error;
    if (!create) throw new HostError("store", `the table ${table} does not exist\nCreate it: ${postgresTable(table)}`);
    await run(createTable(place)).catch((failure: unknown) => {
      // If two processes create it at the same time, one gets the error that its row, type or table exists.
      if (!["23505", "42710", "42P07"].includes(codeOf(failure))) throw failure;
    });
    return ask();
  }
}

async function readRecords(
  run: Run,
  table: string,
  items: readonly { readonly election: string }[],
): Promise<readonly (StoredRecord | null)[]> {
  // Texts, and names of one word, pass unchanged through the parsers and transforms of all clients.
  const rows = await run<{ n: string; epoch: string; holder: string | null; lease: string; version: string }>(
    `select n::text, epoch::text, holder, lease_ms::text as lease, version from json_array_elements_text($1::text::json) with ordinality as asked (name, n) join ${table} on election = asked.name`,
    items.map(({ election }) => election),
  );
  const records: (StoredRecord | null)[] = items.map(() => null);
  for (const { n, epoch, holder, lease, version } of rows) {
    records[Number(n) - 1] = { epoch: Number(epoch), holder, leaseMs: Number(lease), version };
  }
  return records;
}

/** Makes this transaction wait for the disk and for synchronous standbys, whatever the default is. */
const durably = `(select set_config('synchronous_commit', 'on', true) where current_setting('synchronous_commit') in ('off', 'local')) as durable`;
const given = `json_to_recordset($1::text::json) as w (election text, epoch bigint, holder text, lease integer, version text, old text)`;

/** A write, and the version that it gives. */
type Write = StoreWrite & { readonly version: string };

/** Writes records that are all new, or that all exist. */
async function writeRecords(run: Run, table: string, writes: readonly Write[]): Promise<(string | null)[]> {
  const rows = writes.map(({ election, record: { epoch, holder, leaseMs }, over, version }) => {
    return { election, epoch, holder, lease: leaseMs, version, old: over };
  });
  // One locked row must not hold up the other elections. Its write counts as refused, and is repeated.
  const locked = `select w.* from ${given} join ${table} as t on t.election = w.election and t.version = w.old for no key update of t skip locked`;
  // An insert cannot skip a row that an open transaction has inserted, so it waits only for a moment.
  const briefly = "set_config('lock_timeout', '20', true) is not null";
  const text =
    writes[0]!.over === null
      ? `insert into ${table} (election, epoch, holder, lease_ms, version) select election, epoch, holder, lease, version from ${given} where ${briefly} order by election on conflict do nothing returning version, ${durably}`
      : `with w as (${locked}) update ${table} as t set epoch = w.epoch, holder = w.holder, lease_ms = w.lease, version = w.version from w where t.election = w.election and t.version = w.old returning t.version, ${durably}`;
  for (let attempt = 0; attempt < 3; attempt++) {
    try {
      const written = new Set((await run<{ version: string }>(text, rows)).map(({ version }) => version));
      return rows.map(({ version }) => (written.has(version) ? version : null));
    } catch (error) {
      if (codeOf(error) === "55P03" && writes[0]!.over === null) return writeHalves(run, table, writes);
      // If transactions are serializable by default, the slower of two writes ends like this.
      if (codeOf(error) !== "40001") throw error;
    }
  }
  return rows.map(() => null);
}

/** Finds the writes that wait for a lock. They count as refused. */
async function writeHalves(run: Run, table: string, writes: readonly Write[]): Promise<(string | null)[]> {
  if (writes.length === 1) return [null];
  const half = Math.ceil(writes.length / 2);
  const first = await writeRecords(run, table, writes.slice(0, half));
  return [...first, ...(await writeRecords(run, table, writes.slice(half)))];
}

/** The name of a table, with or without its schema, for a statement. */
export function quoted(table: string): string {
  return table.split(".").map(quoteName).join(".");
}

function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}
