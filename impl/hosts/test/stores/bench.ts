/**
 * `npm run bench -- stores` compares the elector over Redis and PostgreSQL with a lock of each, on the same servers.
 * Before that, it runs up to 1,000 elections in each of three processes. `--times 0` leaves out the comparison.
 *
 * The defaults are `-- --times 10 --pauses 3 --seconds 10 --tick 350`: how often a leader is killed and stopped,
 * how often it is suspended, how long operations are counted, and the tick of the elector.
 */
import type { ChildProcess } from "node:child_process";
import { parseArgs } from "node:util";
import type { PostgresPool } from "../../store/index.ts";
import { manyHeadings, measureMany } from "./bench-many.ts";
import { Group } from "./processes/group.ts";
import { leaseTicks, postgresAt, type Way } from "./processes/ways.ts";
import { client } from "./servers/kinds.ts";
import { startPostgres, startRedis } from "./servers/servers.ts";

const { values } = parseArgs({
  options: {
    times: { type: "string", default: "10" },
    pauses: { type: "string", default: "3" },
    seconds: { type: "string", default: "10" },
    tick: { type: "string", default: "350" },
  },
});
const [times, pauses, seconds, tickMs] = [values.times, values.pauses, values.seconds, values.tick].map(Number) as [
  number,
  number,
  number,
  number,
];
const size = 4;
/** How long to wait for the next leader, in milliseconds. */
const limitMs = 15_000;
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

const deeds = {
  "kill -9": { times, deed: (leader: ChildProcess) => leader.kill("SIGKILL") },
  "clean stop": { times, deed: (leader: ChildProcess) => leader.send("stop") },
  suspended: { times: pauses, deed: (leader: ChildProcess) => leader.kill("SIGSTOP") },
} as const;

/** The median and the highest of some times, in seconds. */
function summary(all: readonly (number | null)[]): string {
  const sorted = all.map((ms) => ms ?? Number.POSITIVE_INFINITY).toSorted((a, b) => a - b);
  const text = (ms: number): string =>
    ms === Number.POSITIVE_INFINITY ? `> ${limitMs / 1_000}` : (ms / 1_000).toFixed(2);
  const middle = (sorted[Math.floor((sorted.length - 1) / 2)]! + sorted[Math.ceil((sorted.length - 1) / 2)]!) / 2;
  return `${text(middle)} / ${text(sorted.at(-1)!)}`;
}

const row = (...cells: readonly string[]): string => `| ${cells.map((cell) => cell.padEnd(20)).join(" | ")} |`;

/**
 * The number of scripts that clients have sent to Redis. The commands that a script calls are not counted
 * separately.
 */
async function redisOperations(port: number): Promise<number> {
  type Client = { info(section: string): Promise<string>; disconnect(): void };
  const { Redis } = await client<{ Redis: new (options: object) => Client }>("ioredis");
  const connection = new Redis({ host: "127.0.0.1", port });
  const statistics = await connection.info("commandstats");
  connection.disconnect();
  return [...statistics.matchAll(/^cmdstat_eval(?:sha)?:calls=(\d+)/gm)].reduce(
    (sum, [, calls]) => sum + Number(calls),
    0,
  );
}

/**
 * The number of transactions in the database of the election. Each statement is one. It is read from another
 * database.
 */
async function postgresOperations(port: number): Promise<number> {
  type Client = PostgresPool & { connect(): Promise<void>; end(): Promise<void> };
  const { default: pg } = await client<{ default: { Client: new (options: object) => Client } }>("pg");
  const connection = new pg.Client({ ...postgresAt({ port }), database: "template1" });
  await connection.connect();
  const text = "select xact_commit + xact_rollback as count from pg_stat_database where datname = 'postgres'";
  const { rows } = await connection.query({ text });
  await connection.end();
  return Number((rows[0] as { readonly count: string }).count);
}

const redisServer = await startRedis();
const postgresServer = await startPostgres();
const onRedis = { port: redisServer.port, operations: redisOperations };
const onPostgres = { port: postgresServer.port, operations: postgresOperations };
const servers: Readonly<Partial<Record<Way, typeof onRedis>>> = {
  "interregnum, Redis": onRedis,
  redlock: onRedis,
  "interregnum, PostgreSQL": onPostgres,
  "advisory lock": onPostgres,
};

console.log(`Elections in each of 3 processes, at a round trip of 30 ms and a tick of ${tickMs} ms\n`);
console.log(row("", "elections", ...manyHeadings));
console.log(row("---", "--:", ...manyHeadings.map(() => "--:")));
for (const [kind, { port }] of [
  ["PostgreSQL with pg", onPostgres],
  ["Redis with ioredis", onRedis],
] as const) {
  for (const elections of [10, 500, 1_000]) {
    console.log(row(kind, `${elections}`, ...(await measureMany({ kind, port, elections, tickMs }, seconds))));
  }
}

console.log(`\n${size} processes, tick ${tickMs} ms, time to live ${leaseTicks * tickMs} ms`);
console.log("Seconds until the next leader: median / worst\n");
console.log(row("", ...Object.keys(deeds), "operations a second"));
console.log(row("---", "--:", "--:", "--:", "--:"));
try {
  for (const way of times === 0 ? [] : (Object.keys(servers) as Way[])) {
    const { port, operations } = servers[way]!;
    const group = new Group({ way, port, tickMs });
    try {
      await group.fill(size);
      // PostgreSQL counts the operations of a connection up to a second later.
      await later(3_000);
      const [before, begun] = [await operations(port), performance.now()];
      await later(seconds * 1_000);
      const rate = (1_000 * ((await operations(port)) - before)) / (performance.now() - begun);
      const cells: string[] = [];
      for (const { times, deed } of Object.values(deeds)) {
        const measured: (number | null)[] = [];
        while (measured.length < times) {
          await group.fill(size);
          // At a random moment between two writes of the leader, or two extensions of a lock.
          await later((0.25 + Math.random()) * leaseTicks * tickMs);
          measured.push(await group.replace(deed, limitMs));
        }
        cells.push(summary(measured));
      }
      console.log(row(way, ...cells, rate.toFixed(1)));
    } finally {
      await group.close();
    }
  }
} finally {
  await Promise.all([redisServer.close(), postgresServer.close()]);
}
