/** The servers and the totals that the tests of `raiseFence` share. */
import { afterAll, beforeAll, onTestFinished, vi } from "vitest";
import { hostTime } from "../../../portable/time.ts";
import type { Fence } from "../../../store/index.ts";
import { findMissing } from "../servers/installed.ts";
import { missingPostgres } from "../servers/kinds.ts";
import { startMariadb, startMysql } from "../servers/mysql.ts";
import { startPgBouncer } from "../servers/pgbouncer.ts";
import { type Server, startPostgres } from "../servers/servers.ts";
import { type Client, type Driver, mysql2, pg, postgresJs, type Settings } from "./pools.ts";

const missing = missingPostgres ?? findMissing("mysql2", "mysqld", "mariadbd", "pgbouncer");
export const isPassedOver = missing !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

export type Place = "PostgreSQL" | "PgBouncer" | "MySQL" | "MariaDB";
export const servers = new Map<Place, Server>();
let names = 0;

/** A promise, and the function that fulfils it. */
export function createLatch(): { readonly opened: Promise<void>; open(): void } {
  let open = (): void => {};
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { opened, open };
}

/** A fence of its own for one test, and a total of the same name. */
export async function setUp(place: Place, driver: Driver) {
  const { ask } = driver;
  const open = async (settings?: Settings, port = servers.get(place)!.port) => {
    const pool = await driver.open(port, settings);
    onTestFinished(() => void Promise.resolve(pool.end()).catch(() => {}));
    return pool;
  };
  const pool = await open();
  names += 1;
  const name = `total_${names}`;
  await ask(pool, `create table ${name} (id int primary key, total int)`);
  await ask(pool, `insert into ${name} values (1, 0)`);
  const read = async (client: Client = pool): Promise<number> =>
    Number((await ask(client, `select total from ${name} where id = 1`))[0]!["total"]);
  const write = (client: Client, total: number) => ask(client, `update ${name} set total = ${total} where id = 1`);
  const add = async (client: Client): Promise<unknown> => write(client, (await read(client)) + 1);
  /** Writes 100 in a transaction, which stays open until `finish`. */
  const stall = async (fence: Fence<Client>) => {
    const written = createLatch();
    const finished = createLatch();
    const outcome = findCode(
      fence.transaction(async (client) => {
        await write(client, 100);
        written.open();
        await finished.opened;
      }),
    );
    await written.opened;
    return {
      finish(): Promise<unknown> {
        finished.open();
        return outcome;
      },
    };
  };
  return { ask, open, pool, name, read, write, add, stall };
}

/** Runs the work under `protect`, in a transaction of its own on a pool of `mysql2/promise`. */
export async function protect(
  pool: Client,
  fence: Fence<Client>,
  work: (client: Client) => unknown,
  afterEachOfFence?: () => Promise<void>,
): Promise<void> {
  const client = await Object(pool).getConnection();
  const run = (statement: string) => client.query(statement);
  try {
    await run("begin");
    await fence.protect(
      (statement) => run(statement).finally(afterEachOfFence),
      () => work(client),
    );
    await run("commit");
  } catch (error) {
    await run("rollback");
    throw error;
  } finally {
    client.release();
  }
}

/** Lets the fence's limit run out sooner, by default after less than a second. */
export function hurryTimers(factor = 40): void {
  const { wait } = hostTime;
  const hurried = vi.spyOn(hostTime, "wait").mockImplementation((ms, then) => wait(ms / factor, then));
  onTestFinished(() => hurried.mockRestore());
}

/** The code of the error, or `done`. */
export function findCode(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => "done",
    (error: unknown) => Object(error).code ?? error,
  );
}

export const ways: readonly (readonly [Place, string, Driver])[] = (
  [
    ["PostgreSQL", pg],
    ["PostgreSQL", postgresJs("postgres")],
    ["PostgreSQL", postgresJs("postgres-3")],
    ["PgBouncer", pg],
    ["PgBouncer", postgresJs("postgres-3")],
    ["MySQL", mysql2("mysql2/promise")],
    ["MariaDB", mysql2("mysql2")],
  ] as const
).map(([place, driver]) => [place, driver.name, driver]);

/** Runs all servers during a suite. */
export function useServers(): void {
  beforeAll(async () => {
    const [postgres, mysql, mariadb] = await Promise.all([startPostgres(), startMysql(), startMariadb()]);
    servers.set("PostgreSQL", postgres).set("MySQL", mysql).set("MariaDB", mariadb);
    servers.set("PgBouncer", await startPgBouncer(postgres.port));
  });
  afterAll(() => Promise.all([...servers.values()].map((server) => server.close())));
}
