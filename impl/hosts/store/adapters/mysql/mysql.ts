import { randomUUID } from "node:crypto";
import { HostError } from "../../../portable/error.ts";
import { codeOf, describeFailure, endWithClient, readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchStore, StoreWrite } from "../../batch-store.ts";
import { gatherParts } from "../../batches.ts";
import { checkLabel, checkName } from "../../limits.ts";
import { OwnConnection } from "../../own-connection.ts";
import { showName } from "../../secrets.ts";
import type { Store, StoredRecord } from "../../store.ts";
import {
  type Connection,
  type CorePool,
  createConnector,
  findCorePool,
  isWritable,
  numberOfError,
  query,
  type Row,
  readOnlyErrors,
} from "./mysql-connection.ts";
import { mostNameBytes, mysqlTable, parseRows, planWrites, selectRecords, selectSettings } from "./mysql-sql.ts";

/** A pool of the package `mysql2`, with promises or with callbacks. */
export interface MysqlPool {
  /** It is not called: elections have a connection of their own, with the settings and hooks of the pool. */
  getConnection(...callback: never[]): unknown;
}

/** The options for MySQL and MariaDB. */
export interface MysqlOptions {
  /** The table, with its database if needed: `interregnum_elections` by default. */
  readonly table?: string;
  /** Whether the table is created if it is missing. `true` by default; see {@link mysqlTable}. */
  readonly create?: boolean;
  /**
   * After how many milliseconds without an answer a statement is ended, and its connection replaced. By
   * default this follows from the tick.
   */
  readonly timeoutMs?: number;
}

const kinds = { table: "string", create: "boolean", timeoutMs: "number" } as const;

/**
 * A table of MySQL or MariaDB as the store of an election. Many elections share one table, and one connection.
 *
 * @remarks
 * The connection has the settings of the pool, runs its `connection` hooks, and always commits at once. The renewals
 * of up to 1,000 elections take two statements together. A new record that has to wait for a lock gets a second
 * connection. The server ends a wait for a lock after `timeoutMs`, in whole seconds, and the next connection kills a
 * statement that was given up. `cron` and `Cron` are two elections.
 *
 * @throws HostError `option` if the pool or an option is wrong
 */
export function mysql(pool: MysqlPool, options: MysqlOptions = {}): Store {
  const core = findCorePool(pool);
  if (core === null) {
    throw new HostError("option", "mysql: the client is no pool\nGive the result of createPool of the package mysql2.");
  }
  const { table = "interregnum_elections", create = true, timeoutMs } = readAdapterOptions("mysql", options, kinds);
  if (!/^[^.\0]{1,64}(\.[^.\0]{1,64})?$/.test(table)) {
    const remedy = "Give a name such as app.elections, with up to 64 characters in each part.";
    throw new HostError("option", `mysql: table is ${showName(table)}\n${remedy}`);
  }
  const make = (): Store => {
    // An insert cannot skip a lock. If it has waited, it is repeated in smaller batches, over a second connection.
    const blocked = new Set<string>();
    const [usual, aside] = [1, 2].map(() => new Table(core, table, create, timeoutMs, blocked)) as [Table, Table];
    const few = {
      timeoutMs,
      get size(): number {
        return Math.ceil((blocked.size + 1) / 16);
      },
    };
    const store = gatherParts(
      (election, write) => (write?.over === null && blocked.has(election) ? "aside" : ""),
      (part) => (part === "" ? [usual, { timeoutMs, size: 1_000 }] : [aside, few]),
    );
    const disconnect = (): void => {
      for (const each of [usual, aside]) each.close();
    };
    const findDataLoss = async (): Promise<string | null> => usual.findDataLoss();
    return { ...endWithClient(store, "MySQL", () => core._closed === true, disconnect), findDataLoss };
  };
  const store = shareStore(core, ["mysql", table, create, timeoutMs], make, (election) =>
    checkName("MySQL", election, mostNameBytes),
  );
  return {
    ...store,
    write: async (election, record, over, signal) => store.write(election, checkLabel("MySQL", record), over, signal),
  };
}

/** Remedies by the numbers in the "Server Error Message Reference" of MySQL and in the error codes of MariaDB. */
const remedies: readonly (readonly [readonly number[], string])[] = [
  [[1045, 1130, 1698, 1820, 1862, 3118, 3159, 4151], "Check the user, its password and its host."],
  [[1046, 1049], "Give the pool a database that exists, or the option table with one, as in app.elections."],
  [[1044, 1142, 1143], "Grant select, insert and update on the table. If it is missing, run mysqlTable()."],
  [
    [1054, 1176, 1364],
    "Another table has this name. Give the option table, or make its columns those of mysqlTable().",
  ],
  [readOnlyErrors, "Connect to the primary, with a user whose transactions are not read-only."],
  [[1040, 1203, 1226], "Close other connections, or raise the limit."],
  [[1129], "Empty the host cache of the server, and raise max_connect_errors."],
  [[1205], "Find the transaction that holds a lock on the table, in information_schema.innodb_trx."],
  [[1021, 1114], "Give the server more disk space."],
];

/** Engines that lose confirmed writes in a crash, or cannot lock a single row. */
const unfitEngines = /^(myisam|mrg_myisam|aria|memory|csv|blackhole|archive)$/i;

class Table implements BatchStore {
  readonly #pool: CorePool;
  readonly #table: string;
  readonly #create: boolean;
  readonly #marker = `/* interregnum ${randomUUID()} */`;
  readonly #own: OwnConnection<Connection>;
  /** The connections whose server and table were checked. */
  #checked = new WeakSet<Connection>();
  /** `innodb_flush_log_at_trx_commit` at the last check. */
  #flush: string | null = null;
  /** The elections whose insert has waited in vain, and that have no record yet. */
  readonly #blocked: Set<string>;

  constructor(pool: CorePool, table: string, create: boolean, timeoutMs: number | undefined, blocked: Set<string>) {
    [this.#pool, this.#table, this.#create, this.#blocked] = [pool, table, create, blocked];
    const lockSeconds = Math.min(3_600, Math.ceil((timeoutMs || 1_000) / 1_000));
    // The server blocks a host after `max_connect_errors` logins that were broken off, so they are repeated slowly.
    this.#own = new OwnConnection(createConnector(pool, this.#marker, lockSeconds), timeoutMs ?? 3_000);
  }

  async connect(): Promise<void> {
    await this.#own.connect().catch((error: unknown) => Promise.reject(this.#describe(error)));
  }

  reconnect(signal: AbortSignal): Promise<void> {
    return this.#own.reconnect(signal);
  }

  readMany(elections: readonly string[], signal: AbortSignal): Promise<readonly (StoredRecord | null)[]> {
    return this.#ask(signal, (connection) => this.#read(connection, elections));
  }

  writeMany(writes: readonly StoreWrite[], signal: AbortSignal): Promise<readonly (string | null)[]> {
    return this.#ask(signal, async (connection) => {
      const { statements, versions } = planWrites(this.#table, writes);
      const block = (): void => {
        for (const { election, over } of writes) if (over === null) this.#blocked.add(election);
      };
      signal.addEventListener("abort", block);
      try {
        for (const statement of statements) await this.#write(connection, statement);
      } catch (error) {
        // The wait has run out, or the next connection has ended it.
        if ([0, 1205, 1317, 1927].includes(numberOfError(error))) block();
        throw error;
      }
      // MySQL has no `returning`.
      const elections = writes.map(({ election }) => election);
      const records = await this.#read(connection, elections);
      return versions.map((version, index) => (records[index]?.version === version ? version : null));
    });
  }

  /** No client can make a commit more durable than the server's settings do. A read has checked them before. */
  findDataLoss(): string | null {
    if (this.#flush !== "0" && this.#flush !== "2") return null;
    // The operator may correct the server before the next call.
    this.#checked = new WeakSet();
    return `MySQL has innodb_flush_log_at_trx_commit = ${this.#flush}, so it can lose the last writes in a crash\nSet it to 1.`;
  }

  close(): void {
    this.#own.close();
  }

  async #ask<T>(signal: AbortSignal, question: (connection: Connection) => Promise<T>): Promise<T> {
    const ask = async (connection: Connection): Promise<T> => {
      if (!this.#checked.has(connection)) await this.#check(connection);
      try {
        return await question(connection);
      } catch (error) {
        if (numberOfError(error) !== 1146) throw error;
        if (!this.#create) {
          const remedy = `Create it: ${mysqlTable(this.#table)}`;
          throw new HostError("store", `the table ${this.#table} does not exist\n${remedy}`);
        }
        await this.#run(connection, mysqlTable(this.#table));
        return question(connection);
      }
    };
    return this.#own.ask(ask, signal).catch((error: unknown) => Promise.reject(this.#describe(error)));
  }

  async #check(connection: Connection): Promise<void> {
    const [engine, type, flush, readOnly] = (await this.#run(connection, selectSettings(this.#table)))[0]!;
    if (unfitEngines.test(engine ?? "") || (type ?? "varbinary") !== "varbinary") {
      throw new HostError(
        "store",
        `the table ${this.#table} has the engine ${engine} and names of the type ${type}\nIt needs InnoDB and varbinary: ${mysqlTable(this.#table)}`,
      );
    }
    // A replica is refused before anything is written to it.
    checkWritable(readOnly ?? "0");
    this.#flush = flush ?? null;
    this.#checked.add(connection);
  }

  async #read(connection: Connection, elections: readonly string[]): Promise<readonly (StoredRecord | null)[]> {
    const { records, readOnly } = parseRows(
      await this.#run(connection, selectRecords(this.#table, elections)),
      elections,
    );
    checkWritable(readOnly);
    for (const [index, election] of elections.entries()) if (records[index] !== null) this.#blocked.delete(election);
    return records;
  }

  /** The server undoes one of the statements in a deadlock. It may simply be repeated. */
  async #write(connection: Connection, statement: string, attempts = 3): Promise<void> {
    try {
      await this.#run(connection, statement);
    } catch (error) {
      // MariaDB reports 1020 for a row that has changed since the statement began.
      if (![1020, 1213].includes(numberOfError(error))) throw error;
      if (attempts > 1) await this.#write(connection, statement, attempts - 1);
    }
  }

  #run(connection: Connection, statement: string): Promise<readonly Row[]> {
    return query(connection, `${this.#marker} ${statement}`);
  }

  #describe(error: unknown): HostError {
    const remedy = /PUBLIC_KEY|CLEAR_PASSWORD|INSECURE/.test(codeOf(error))
      ? "Give the pool the option ssl."
      : remedies.find(([numbers]) => numbers.includes(numberOfError(error)))?.[1];
    return describeFailure("MySQL", error, remedy, [this.#pool.config.connectionConfig.password]);
  }
}

/** This error ends the connection, so that the next one follows a failover. */
function checkWritable(readOnly: string): void {
  if (isWritable(readOnly)) return;
  throw new HostError("store", "this MySQL server is read-only, as a replica is\nConnect to the primary.");
}
