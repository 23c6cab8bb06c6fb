/**
 * A fence in PostgreSQL. Each transaction locks the row `for share`, so the row cannot change before its commit.
 *
 * It also takes a shared advisory lock. The data are safe without that lock, but a successor needs it: `pg_locks` does
 * not show who has locked a row, and new shared locks on a row overtake a waiting update. All locks and settings end
 * with the transaction, as a pooler requires.
 */
import { createHash } from "node:crypto";
import { HostError } from "../../portable/error.ts";
import { codeOf } from "../adapter.ts";
import { chooseSchema, searchPath } from "../adapters/postgres/postgres-schema.ts";
import { isPostgresAnswer, quoted } from "../adapters/postgres/postgres-sql.ts";
import { askAfresh } from "./postgres-left-open.ts";
import {
  describeMissingTable,
  describeWritable,
  type FenceRow,
  findMarked,
  mark,
  patienceMs,
  type RowLock,
  type RowPlace,
  type Run,
  selectMarked,
} from "./row.ts";

/** From the appendix "PostgreSQL Error Codes" of the manual. */
const lockNotAvailable = "55P03";
const insufficientPrivilege = "42501";

/** It must precede the first query of a read-only transaction, and does nothing outside of a transaction. */
const readWrite = "set transaction read write";

/** @param send - sends statements over any connection of the pool. Those in one text are one transaction */
export async function openPostgresRow(send: Run, place: RowPlace): Promise<FenceRow> {
  const ask: Run = (statements) => askAfresh(send, statements);
  if (place.isReadOnly) await checkReadOnly(ask);
  const write: Run = place.isReadOnly ? (statements) => ask(`${readWrite};\n${statements}`) : ask;
  return new PostgresRow(write, await findOrCreateTable(write, place), place.name);
}

/** The words after `begin` for a fenced transaction. */
export function describeModes(isolation: string | undefined, isReadOnly: boolean): string {
  const level = isolation === undefined ? [] : [`isolation level ${isolation}`];
  return [...level, ...(isReadOnly ? ["read write"] : [])].join(" ");
}

/** Throws unless the connection is read-only by default. Returns whether its present transaction is writable. */
async function checkReadOnly(run: Run): Promise<boolean> {
  const settings = "current_setting('default_transaction_read_only'), ' ', current_setting('transaction_read_only')";
  const [byDefault, now] = await selectMarked(run, `select concat('${mark}', ${settings})`);
  if (byDefault === "on") return now === "off";
  throw describeWritable("Set default_transaction_read_only to on, for the connections of a pool or for their role.");
}

/** Returns the table with its schema, so that a transaction with another `search_path` uses the same one. */
async function findOrCreateTable(ask: Run, { table, create }: RowPlace): Promise<string> {
  const find = async (): Promise<string | undefined> => {
    const tables = "pg_class join pg_namespace on pg_namespace.oid = relnamespace";
    const where = `pg_class.oid = to_regclass(${literal(quoted(table))})`;
    const answer = await ask(`select format('${mark}%I.%I', nspname, relname) from ${tables} where ${where}`);
    return findMarked(answer)[0]?.join(" ");
  };
  const existing = await find();
  if (!table.includes(".")) await checkSearchPath(ask, table, existing);
  if (existing !== undefined) return existing;
  const statement = `create table if not exists ${quoted(table)} (name text primary key, epoch bigint not null)`;
  if (!create) throw describeMissingTable(table, statement);
  let failure: unknown;
  try {
    await ask(statement);
  } catch (error) {
    // It also fails if another process creates the table at the same moment.
    failure = error;
  }
  const created = await find();
  if (created === undefined) throw describeMissingTable(table, statement, failure);
  return created;
}

/** @param existing - the table that the path leads to. Another login may have one of its own */
async function checkSearchPath(ask: Run, table: string, existing: string | undefined): Promise<void> {
  const words = await selectMarked(ask, `select concat('${mark}', ${searchPath})`);
  const answer = words.join(" ");
  if (chooseSchema(answer) !== null) return;
  const [setting] = JSON.parse(answer) as [string];
  const cause = `the table ${table} has no schema, and search_path is ${setting}, so other processes could get another fence`;
  const remedy = `Give table: "SCHEMA.${table}", with the same schema in all processes that share the data.`;
  const found = existing === undefined ? "" : ` This process finds its fences in ${existing}.`;
  throw new HostError("option", `raiseFence: ${cause}\n${remedy}${found}`);
}

class PostgresRow implements FenceRow {
  readonly privilege = "the role pg_signal_backend";
  readonly forbidWrites = "set transaction read only";
  readonly #ask: Run;
  readonly #table: string;
  /** The name as an expression. */
  readonly #name: string;
  /** The key of the advisory lock: 63 bits. */
  readonly #key: bigint;

  constructor(ask: Run, table: string, name: string) {
    this.#ask = ask;
    this.#table = table;
    this.#name = literal(name);
    this.#key = createHash("sha256").update(`${table}\0${name}`).digest().readBigUInt64BE() >> 1n;
  }

  async tryToRaise(epoch: number, endsTransactions: boolean): Promise<number | "blocked" | "forbidden"> {
    if (!endsTransactions) return this.#raise(epoch, []);
    // The condition on the row keeps a process that is late itself from ending the transactions of a later leader.
    const end = `select pg_terminate_backend(pid) from pg_locks
      where locktype = 'advisory' and mode = 'ShareLock' and granted
      and database = (select oid from pg_database where datname = current_database())
      and classid = ${this.#key >> 32n} and objid = ${this.#key & 0xffff_ffffn} and objsubid = 1
      and exists (select from ${this.#table} where name = ${this.#name} and epoch < ${epoch})`;
    // After `set role`, a connection may not end the other connections of its own login.
    for (const first of [[end], ["set local role none", end]]) {
      try {
        return await this.#raise(epoch, first);
      } catch (error) {
        if (codeOf(error) !== insufficientPrivilege) throw error;
      }
    }
    return "forbidden";
  }

  async allowWrites(run: Run): Promise<boolean> {
    await run(readWrite);
    return checkReadOnly(run);
  }

  async lock(run: Run): Promise<RowLock> {
    const stored = `select epoch from ${this.#table} where name = ${this.#name} for share`;
    const parts = `pg_advisory_xact_lock_shared(${this.#key}), txid_current(), ' ', pg_backend_pid(), ' ', (${stored})`;
    const [transaction, backend, epoch] = await selectMarked(run, `select concat('${mark}', ${parts})`);
    return {
      epoch: epoch ? Number(epoch) : null,
      // After a failed statement this throws. A commit would then roll back, and report no error.
      isHeld: async () => (await selectMarked(run, `select concat('${mark}', txid_current())`))[0] === transaction,
      isActive: (ask) => isActive(ask, Number(backend), BigInt(transaction!)),
      wasRolledBack: async (error) => isPostgresAnswer(error) || (await this.#isAborted(BigInt(transaction!))),
    };
  }

  /** All statements go in one request, which the server commits without waiting for this process. */
  async #raise(epoch: number, first: readonly string[]): Promise<number | "blocked"> {
    const isLower = `name = ${this.#name} and epoch < ${epoch}`;
    const statements = [
      "set transaction isolation level read committed",
      `set local lock_timeout = ${patienceMs}`,
      "set local statement_timeout = 0",
      ...first,
      // `do update` would wait for the lock on the row even if there is nothing to raise.
      `insert into ${this.#table} (name, epoch) values (${this.#name}, ${epoch}) on conflict (name) do nothing`,
      `select pg_advisory_xact_lock(${this.#key}) from ${this.#table} where ${isLower}`,
      `update ${this.#table} set epoch = ${epoch} where ${isLower}`,
      `select concat('${mark}', (select epoch from ${this.#table} where name = ${this.#name}))`,
    ];
    try {
      const [stored] = await selectMarked(this.#ask, statements.join(";\n"));
      return Number(stored);
    } catch (error) {
      if (codeOf(error) === lockNotAvailable) return "blocked";
      throw error;
    }
  }

  async #isAborted(transaction: bigint): Promise<boolean> {
    const [status] = await selectMarked(this.#ask, `select concat('${mark}', txid_status(${transaction}))`);
    return status === "aborted";
  }
}

/**
 * Whether a backend works on a statement of this transaction, and does not wait for its client. `txid_status` would not
 * do: a transaction is also in progress if its commit never arrives.
 */
async function isActive(ask: Run, backend: number, transaction: bigint): Promise<boolean> {
  // The view has only the low 32 bits of a transaction's number.
  const isOurs = `pid = ${backend} and backend_xid::text = '${transaction & 0xffff_ffffn}'`;
  const isWorking = "state = 'active' and wait_event_type is distinct from 'Client'";
  const statements = [
    // A login sees the state of its own backends without a privilege, but not after `set role`.
    "set local role none",
    `select '${mark}active' from pg_stat_activity where ${isOurs} and ${isWorking}`,
  ];
  return findMarked(await askAfresh(ask, statements.join(";\n"))).length > 0;
}

/** A text as an expression. No setting of the server, and no placeholder of a query builder, applies to its digits. */
function literal(text: string): string {
  return `convert_from(decode('${Buffer.from(text).toString("hex")}', 'hex'), 'UTF8')`;
}
