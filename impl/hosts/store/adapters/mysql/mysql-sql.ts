/** The statements for MySQL and MariaDB. */
import { randomUUID } from "node:crypto";
import type { StoreWrite } from "../../batch-store.ts";
import type { StoredRecord } from "../../store.ts";
import type { Row } from "./mysql-connection.ts";

/** The longest name of an election in bytes: the longest key that all row formats of InnoDB take. */
export const mostNameBytes = 767;

/** The statement that creates the table, in case your program has no permission to do so. */
export function mysqlTable(table = "interregnum_elections"): string {
  // Under the usual collations, `cron`, `Cron` and `cron ` would be one election.
  return `create table if not exists ${quote(table)} (election varbinary(${mostNameBytes}) primary key, epoch bigint not null, holder text character set utf8mb4, lease_ms integer not null, version varbinary(36) not null) engine = InnoDB`;
}

/** Selects the engine of a table and the type of its key, how the server commits, and `read_only`. */
export function selectSettings(table: string): string {
  const [name, schema] = table.split(".").reverse() as [string, string?];
  const where = `where table_schema = ${schema === undefined ? "database()" : text(schema)} and table_name = ${text(name)}`;
  const engine = `select engine from information_schema.tables ${where} limit 1`;
  const type = `select data_type from information_schema.columns ${where} and column_name = 'election' limit 1`;
  return `select (${engine}), (${type}), @@innodb_flush_log_at_trx_commit, @@read_only`;
}

/** Selects records, and a row without a name that has `read_only`. A user with all privileges can write to a replica. */
export function selectRecords(table: string, elections: readonly string[]): string {
  const records = `select hex(election), epoch, hex(convert(holder using utf8mb4)), lease_ms, hex(version) from ${quote(table)} where election in (${elections.map(bytes).join(", ")})`;
  return `${records} union all select null, null, null, null, hex(concat(@@read_only))`;
}

/** The records in the rows of {@link selectRecords}. */
export function parseRows(
  rows: readonly Row[],
  elections: readonly string[],
): { readonly records: readonly (StoredRecord | null)[]; readonly readOnly: string } {
  const decode = (digits: string | null | undefined): string => Buffer.from(digits ?? "", "hex").toString();
  const byName = new Map(rows.map((row) => [row[0]?.toLowerCase(), row]));
  const records = elections.map((election) => {
    const row = byName.get(hex(election));
    if (row === undefined) return null;
    const [, epoch, holder, leaseMs, version] = row;
    return {
      epoch: Number(epoch),
      holder: holder === null ? null : decode(holder),
      leaseMs: Number(leaseMs),
      version: decode(version),
    };
  });
  return { records, readOnly: decode(byName.get(undefined)?.[4]) };
}

/** The statements that write records, and the version that each record has if it was written. */
export function planWrites(
  table: string,
  writes: readonly StoreWrite[],
): { readonly statements: readonly string[]; readonly versions: readonly string[] } {
  const versioned = writes.map((write) => ({ ...write, version: randomUUID() }));
  // Processes that lock rows in the same order do not wait for each other in a circle.
  const sorted = [...versioned].sort((a, b) => (a.election < b.election ? -1 : 1));
  const [fresh, known] = [sorted.filter(({ over }) => over === null), sorted.filter(({ over }) => over !== null)];
  return {
    statements: [
      ...(known.length === 0 ? [] : [updateRecords(quote(table), known)]),
      ...(fresh.length === 0 ? [] : [insertRecords(quote(table), fresh)]),
    ],
    versions: versioned.map(({ version }) => version),
  };
}

type Write = StoreWrite & { readonly version: string };

function listValues({ election, record: { epoch, holder, leaseMs }, version }: Write): readonly string[] {
  const numbers = [Number(epoch), Math.ceil(leaseMs)] as const;
  return [bytes(election), `${numbers[0]}`, holder === null ? "null" : text(holder), `${numbers[1]}`, bytes(version)];
}

function insertRecords(table: string, writes: readonly Write[]): string {
  const rows = writes.map((write) => `(${listValues(write).join(", ")})`).join(", ");
  // `insert ignore` would hide other errors, too.
  return `insert into ${table} (election, epoch, holder, lease_ms, version) values ${rows} on duplicate key update election = election`;
}

function updateRecords(table: string, writes: readonly Write[]): string {
  const columns = ["election", "epoch", "holder", "lease_ms", "version", "old"];
  const rows = writes.map((write, row) => {
    const values = [...listValues(write), bytes(write.over!)];
    return `select ${values.map((value, at) => (row === 0 ? `${value} as ${columns[at]}` : value)).join(", ")}`;
  });
  const join = (name: string): string =>
    `straight_join ${table} as ${name} force index (primary) on ${name}.election = w.election and ${name}.version = w.old`;
  const given = `(${rows.join(" union all ")}) as w`;
  // One locked row must not hold up the other elections. Its write counts as refused, and is repeated. Each of the two
  // comments is code for the servers that know it. The limit keeps the subquery from being merged.
  const free = `(select w.* from ${given} ${join("f")} limit ${rows.length} for update /*!80001 skip locked */ /*M!100600 skip locked */) as w`;
  return `update ${free} ${join("t")} set t.epoch = w.epoch, t.holder = w.holder, t.lease_ms = w.lease_ms, t.version = w.version`;
}

function hex(value: string): string {
  return Buffer.from(value).toString("hex");
}

/** Hexadecimal literals mean the same under every character set and `sql_mode`. */
export function bytes(value: string): string {
  return `x'${hex(value)}'`;
}

function text(value: string): string {
  return `_utf8mb4 ${bytes(value)}`;
}

/** The name of a table, with or without its database, for a statement. */
export function quote(table: string): string {
  return table
    .split(".")
    .map((part) => `\`${part.replaceAll("`", "``")}\``)
    .join(".");
}
