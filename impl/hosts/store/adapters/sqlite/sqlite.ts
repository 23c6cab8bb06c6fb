import { randomUUID } from "node:crypto";
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { checkClient, describeFailure, readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchStore, StoreWrite } from "../../batch-store.ts";
import { gatherRequests } from "../../batches.ts";
import type { Store, StoredRecord } from "../../store.ts";

/** The methods of a statement of SQLite that are used. */
export interface SqliteStatement {
  /** Returns the first row; `undefined` if there is none. */
  get(...values: (string | number | null)[]): unknown;
  /** Runs the statement, and returns the number of changed rows. */
  run(...values: (string | number | null)[]): { readonly changes: number | bigint };
}

/** The methods of a database of the package `better-sqlite3` or of `node:sqlite` that are used. */
export interface SqliteDatabase {
  /** Runs statements without an answer. */
  exec(sql: string): unknown;
  /** Prepares a statement. */
  prepare(sql: string): SqliteStatement;
}

/** The options for SQLite. */
export interface SqliteOptions {
  /** The table, created if it is missing: `interregnum_elections` by default. */
  readonly table?: string;
}

interface Row {
  /** Some programs let SQLite return all integers as `bigint`. */
  readonly epoch: number | bigint;
  readonly holder: string | null;
  readonly lease_ms: number | bigint;
  readonly version: string;
}

const remedies: readonly (readonly [RegExp, string])[] = [
  [/within a transaction|inside a transaction/, "End the transaction, or open the file a second time for elections."],
  [/locked|busy/, "Keep other transactions short, and give the database a timeout of some milliseconds."],
  [/readonly/, "Open the database for writing, and check the permissions of its file and directory."],
  [/not open/, "Close the elector before the database."],
  [/column/, "Another table has this name. Give the option table."],
];

/**
 * A table of SQLite as the store of an election between the processes of one machine.
 *
 * @remarks
 * A new epoch is written with `synchronous = full`, and your setting is restored afterwards. The writes of all
 * elections share one transaction.
 *
 * @throws HostError `option` if the database has no file, or if it or an option is wrong
 */
export function sqlite(database: SqliteDatabase, options: SqliteOptions = {}): Store {
  checkClient("sqlite", database, ["exec", "prepare"], "Give a database of better-sqlite3 or node:sqlite.");
  const { table = "interregnum_elections" } = readAdapterOptions("sqlite", options, { table: "string" });
  const make = (): Store => gatherRequests(makeBatches(database, `"${table.replaceAll('"', '""')}"`));
  return shareStore(database, ["sqlite", table], make, (election) => election);
}

/**
 * No other process can open a database that is temporary or in memory. SQLite names no file for either, however it
 * was opened. A server such as that of libSQL may hide its file, but it uses a write-ahead log, which needs one.
 *
 * @returns whether the database has answered. One that is locked, remote or not open yet may not
 * @throws HostError `option`
 */
function checkFile(database: SqliteDatabase): boolean {
  const ask = (pragma: string, column: string): unknown => Object(database.prepare(`pragma ${pragma}`).get())[column];
  try {
    // The first row is the main database.
    if (ask("database_list", "file") !== "" || ask("journal_mode", "journal_mode") === "wal") return true;
  } catch {
    return false;
  }
  throw new HostError(
    "option",
    "sqlite: the database has no file, so each process would elect itself\nOpen the same file in all processes: its name must not be empty or :memory:. In a unit test, use memoryStore().",
  );
}

function makeBatches(database: SqliteDatabase, table: string): BatchStore {
  let isChecked = checkFile(database);
  /** Returns a function that reads a record. It creates the table if it is missing. */
  const prepareRead = (): ((election: string) => StoredRecord | null) => {
    // The database works now. If it still gives no answer, it is a server that does not allow the question.
    if (!isChecked) checkFile(database);
    isChecked = true;
    database.exec(
      `create table if not exists ${table} (election text primary key, epoch integer not null, holder text, lease_ms integer not null, version text not null)`,
    );
    const select = database.prepare(`select epoch, holder, lease_ms, version from ${table} where election = ?`);
    return (election) => {
      const row = select.get(election) as Row | null | undefined;
      if (row === undefined || row === null) return null;
      return { epoch: Number(row.epoch), holder: row.holder, leaseMs: Number(row.lease_ms), version: row.version };
    };
  };
  const writeAll = (writes: readonly StoreWrite[]): (string | null)[] => {
    const insert = database.prepare(
      `insert into ${table} (epoch, holder, lease_ms, version, election) values (?, ?, ?, ?, ?) on conflict do nothing`,
    );
    const update = database.prepare(
      `update ${table} set epoch = ?, holder = ?, lease_ms = ?, version = ? where election = ? and version = ?`,
    );
    database.exec("begin immediate");
    try {
      const versions = writes.map(({ election, record: { epoch, holder, leaseMs }, over }) => {
        const version = randomUUID();
        const values = [epoch, holder, leaseMs, version, election];
        const { changes } = over === null ? insert.run(...values) : update.run(...values, over);
        return Number(changes) === 1 ? version : null;
      });
      database.exec("commit");
      return versions;
    } catch (error) {
      rollBack(database);
      throw error;
    }
  };
  return {
    readMany: (elections, signal, limitMs) => runOutside(database, signal, limitMs, () => elections.map(prepareRead())),
    writeMany: (writes, signal, limitMs) =>
      runOutside(database, signal, limitMs, () => {
        const read = prepareRead();
        // A loss of power ends all processes, so only a new epoch must outlast it.
        const isNew = writes.some(({ election, record }) => read(election)?.epoch !== record.epoch);
        return isNew ? runDurably(database, () => writeAll(writes)) : writeAll(writes);
      }),
  };
}

/** Below `synchronous = full`, which is 2, SQLite may lose a commit when the power fails. */
function runDurably<T>(database: SqliteDatabase, run: () => T): T {
  const level = Number(Object.values(database.prepare("pragma synchronous").get() as object)[0]);
  if (level >= 2) return run();
  database.exec("pragma synchronous = 2");
  try {
    return run();
  } finally {
    database.exec(`pragma synchronous = ${level}`);
  }
}

function rollBack(database: SqliteDatabase): void {
  try {
    database.exec("rollback");
  } catch {
    // After some errors, SQLite has already rolled back.
  }
}

/**
 * Waits until the program is in no transaction. Its rollback would undo a write. A read would fix its snapshot, and
 * its own write would then fail.
 */
async function runOutside<T>(database: SqliteDatabase, signal: AbortSignal, limitMs: number, run: () => T): Promise<T> {
  const endMs = hostTime.steadyMs() + 0.9 * limitMs;
  for (;;) {
    try {
      // This fails inside a transaction, and touches no file.
      database.exec("begin");
      database.exec("commit");
      return run();
    } catch (error) {
      if (!/within a transaction/.test(String(error)) || hostTime.steadyMs() > endMs) {
        const remedy = remedies.find(([pattern]) => pattern.test(String(error)))?.[1];
        throw describeFailure(
          "SQLite",
          error,
          remedy ?? "Check the file of the database, and the free space on its disk.",
        );
      }
    }
    await new Promise<void>((resolve) => hostTime.wait(10, resolve));
    signal.throwIfAborted();
  }
}
