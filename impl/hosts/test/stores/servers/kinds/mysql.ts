import { type MysqlPool, mysql } from "../../../../store/index.ts";
import { findMissing } from "../installed.ts";
import { client, type StoreKind } from "../kind.ts";
import { startMariadb, startMysql } from "../mysql.ts";

/** The parts of a connection and of a pool that tests use. */
export interface MysqlClient {
  query<Row = Record<string, unknown>>(sql: string, values?: readonly unknown[]): Promise<[Row[], unknown]>;
  end(): Promise<void>;
  on(event: string, listener: (connection: { query(sql: string): unknown }) => void): unknown;
}

interface Module {
  createPool(options: object): MysqlClient & MysqlPool;
  createConnection(options: object): Promise<MysqlClient>;
}

const root = { host: "127.0.0.1", user: "root", database: "test" };

export async function openMysqlPool(port: number, options: object = {}): Promise<MysqlClient & MysqlPool> {
  return (await client<Module>("mysql2/promise")).createPool({ ...root, port, ...options });
}

export async function connectMysql(port: number): Promise<MysqlClient> {
  return (await client<Module>("mysql2/promise")).createConnection({ ...root, port, connectTimeout: 60_000 });
}

/** Runs a statement as `root`, over a connection of its own. */
export async function askMysql<Row = Record<string, unknown>>(
  port: number,
  sql: string,
  ...values: readonly unknown[]
): Promise<Row[]> {
  const connection = await connectMysql(port);
  return connection
    .query<Row>(sql, values)
    .then(([rows]) => rows)
    .finally(() => connection.end());
}

const common: Omit<StoreKind, "name" | "missing"> = {
  async open(port, _directory, host = "127.0.0.1") {
    const pool = await openMysqlPool(port, { host });
    let ending: Promise<void> | undefined;
    const end = (): Promise<void> => (ending ??= pool.end());
    return { store: mysql(pool), close: end, end };
  },
  remove: (port, _directory, election) =>
    askMysql(port, "delete from interregnum_elections where election = ?", election),
  async addOtherData(port, _directory, election) {
    await askMysql(port, "alter table interregnum_elections add column note text");
    await askMysql(port, "update interregnum_elections set note = 'kept' where election = ?", election);
    const note = "select 1 from interregnum_elections where election = ? and note = 'kept'";
    return async () => (await askMysql(port, note, election)).length === 1;
  },
  async lock(port, election) {
    const connection = await connectMysql(port);
    await connection.query("begin");
    await connection.query(
      "insert into interregnum_elections (election, epoch, lease_ms, version) values (?, 0, 0, '-') on duplicate key update lease_ms = 0",
      [election],
    );
    return () => connection.end();
  },
  async block(port) {
    const connection = await connectMysql(port);
    await connection.query("lock tables interregnum_elections read");
    return () => connection.end();
  },
  countConnections: async (port) => (await askMysql(port, "show processlist")).length,
  async openRefused(port, _directory, password) {
    await askMysql(port, "drop user if exists late");
    const pool = await openMysqlPool(port, { user: "late", password, allowPublicKeyRetrieval: true });
    const repair = async (): Promise<void> => {
      await askMysql(port, "create user late identified by ?", password);
      await askMysql(port, "grant select, insert, update, create on test.* to late");
    };
    return { store: mysql(pool), close: () => pool.end(), repair };
  },
};

export const mysqlKinds: readonly StoreKind[] = [
  { name: "MySQL with mysql2", missing: findMissing("mysql2", "mysqld"), serve: startMysql, ...common },
  { name: "MariaDB with mysql2", missing: findMissing("mysql2", "mariadbd"), serve: startMariadb, ...common },
];
