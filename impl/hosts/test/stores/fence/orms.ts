/** Knex, Drizzle and TypeORM behind one interface for tests. Prisma runs from its page, in `page.test.ts`. */
import type { FencePool } from "../../../store/index.ts";
import { client as load } from "../servers/kind.ts";
import { type Client, type Driver, mysql2, pg, postgresJs } from "./pools.ts";
import type { Place } from "./set-up.ts";

export type Run = (statement: string) => Promise<unknown>;

export interface Orm {
  /** Runs a statement outside of any transaction. */
  readonly run: Run;
  transact(work: (run: Run) => Promise<unknown>, isolation?: "serializable"): Promise<unknown>;
}

type Open = (pool: FencePool<Client>) => Promise<Orm>;

function adapt(db: object, sender: string): Orm {
  const runIn =
    (scope: object): Run =>
    async (statement) =>
      Object(scope)[sender](statement);
  return {
    run: runIn(db),
    transact(work, isolationLevel) {
      const body = (scope: object): Promise<unknown> => work(runIn(scope));
      if (isolationLevel === undefined) return Object(db).transaction(body);
      const values = sender === "query" ? [isolationLevel.toUpperCase(), body] : [body, { isolationLevel }];
      return Object(db).transaction(...values);
    },
  };
}

function knex(client: string): Open {
  return async (connectionPool) => adapt(Object(await load("knex")).default({ client, connectionPool }), "raw");
}

function drizzle(dialect: string): Open {
  return async (pool) => adapt(Object(await load(`drizzle-orm/${dialect}`)).drizzle(pool), "execute");
}

/** TypeORM creates its pool itself, so it gets a client package that returns ours. */
function typeOrm(type: string): Open {
  return async (pool) => {
    const driver = { Pool: new Proxy(Object, { construct: () => pool }), createPool: () => pool };
    const { DataSource } = Object(await load("typeorm"));
    return adapt(await new DataSource({ type, driver, database: "test" }).initialize(), "query");
  };
}

export const orms: readonly (readonly [name: string, place: Place, driver: Driver, open: Open])[] = [
  ["Knex", "PostgreSQL", pg, knex("pg")],
  ["Knex", "MySQL", mysql2("mysql2"), knex("mysql2")],
  ["Drizzle", "PostgreSQL", pg, drizzle("node-postgres")],
  ["Drizzle over postgres.js", "PostgreSQL", postgresJs("postgres"), drizzle("postgres-js")],
  ["Drizzle over postgres.js 3", "PostgreSQL", postgresJs("postgres-3"), drizzle("postgres-js")],
  ["Drizzle", "MariaDB", mysql2("mysql2/promise"), drizzle("mysql2")],
  ["TypeORM", "PostgreSQL", pg, typeOrm("postgres")],
  ["TypeORM", "MySQL", mysql2("mysql2"), typeOrm("mysql")],
  ["TypeORM", "MariaDB", mysql2("mysql2"), typeOrm("mariadb")],
];
