import { type PostgresPool, postgres } from "../../../../store/index.ts";
import { client, type Emitter, missingProgram, type Repair, type StoreKind } from "../kind.ts";
import { startPostgres } from "../servers.ts";

/** The parts of a `Pool` of the package `pg` that tests use. */
export type Pool = PostgresPool & Emitter & { end(): Promise<void>; connect(): Promise<{ release(): void }> };

/** A pool for the superuser of the server at a port, unless `settings` say otherwise. */
export async function openPool(port: number, settings: object = {}): Promise<Pool> {
  const { default: pg } = await client<{ default: { Pool: new (options: object) => Pool } }>("pg");
  const pool = new pg.Pool({ host: "127.0.0.1", port, user: "postgres", database: "postgres", ...settings });
  pool.on("error", () => {});
  return pool;
}

/** Runs a statement as the superuser, and returns the first value of its answer. */
export async function askPostgres(port: number, text: string): Promise<unknown> {
  const pool = await openPool(port);
  const { rows = [] } = await pool.query({ text }).finally(() => pool.end());
  return Object.values(rows[0] ?? {})[0];
}

export const postgresKinds: readonly StoreKind[] = [
  {
    name: "PostgreSQL with pg",
    missing: missingProgram("postgres"),
    serve: startPostgres,
    async open(port, _directory, host = "127.0.0.1") {
      const pool = await openPool(port, { host, max: 2 });
      let ending: Promise<void> | undefined;
      const end = (): Promise<void> => (ending ??= pool.end());
      const occupy = async (): Promise<Repair> => {
        const taken = await Promise.all(Array.from({ length: 2 }, () => pool.connect()));
        return async () => taken.map((each) => each.release());
      };
      return { store: postgres(pool), close: end, end, occupy };
    },
    remove: (port, _directory, election) =>
      askPostgres(port, `delete from interregnum_elections where election = '${election}'`),
    async addOtherData(port, _directory, election) {
      const where = `where election = '${election}'`;
      await askPostgres(port, "alter table interregnum_elections add column if not exists note text");
      await askPostgres(port, `update interregnum_elections set note = 'kept' ${where}`);
      return async () => (await askPostgres(port, `select note from interregnum_elections ${where}`)) === "kept";
    },
    async lock(port, election) {
      const pool = await openPool(port, { max: 1, idleTimeoutMillis: 0 });
      await pool.query({
        text: `begin; insert into interregnum_elections values ('${election}', 0, null, 0, '-') on conflict (election) do update set lease_ms = 0`,
      });
      return () => pool.end();
    },
    async block(port) {
      const change = async (setting: string): Promise<void> => {
        await askPostgres(port, `alter system set synchronous_standby_names = '${setting}'`);
        await askPostgres(port, "select pg_reload_conf()");
      };
      await change("absent");
      return () => change("");
    },
    countConnections: async (port) =>
      Number(await askPostgres(port, "select count(*) from pg_stat_activity where backend_type = 'client backend'")),
    async openRefused(port, _directory, password) {
      const pool = await openPool(port, { user: "late", password });
      const repair = (): Promise<unknown> => askPostgres(port, "create role late login superuser");
      return { store: postgres(pool), close: () => pool.end(), repair };
    },
  },
];
