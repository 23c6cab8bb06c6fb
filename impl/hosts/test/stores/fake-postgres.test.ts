// @module-tag long
/** The advisory locks of `interregnum/testing` answer the same random statements as a real PostgreSQL. */
import fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { tooFew } from "../../../../.config/runs.ts";
import { checkElection, type FakePg, type FakePgClient, fakePostgres } from "../../../../model/testing/index.ts";
import { client } from "./servers/kind.ts";
import { postgresKinds } from "./servers/kinds/postgres.ts";
import { startPostgres } from "./servers/servers.ts";
import { isPassedOver } from "./servers/tools.ts";

const pick = fc.constantFrom;
const verb = pick(
  ...["try_advisory_lock", "try_advisory_lock_shared", "try_advisory_xact_lock", "try_advisory_xact_lock_shared"],
  ...["advisory_lock", "advisory_unlock", "advisory_unlock_shared"],
);
const key = pick("1", "$1::bigint", "0, 1", "hashtext('jobs')");
const statement = fc.oneof(
  {
    weight: 5,
    arbitrary: fc
      .tuple(verb, key, pick("", " AS Ok"))
      .map(([name, args, alias]) => `SELECT pg_${name}(${args})${alias}`),
  },
  pick("begin", "commit", "rollback", "select pg_advisory_unlock_all()", "reconnect"),
);

interface Connection {
  readonly client: FakePgClient;
  isWaiting: boolean;
}

describe.skipIf(postgresKinds.some(isPassedOver))("The fake PostgreSQL", () => {
  test("emits the events of the real client if its connections are lost", async () => {
    async function record({ Client, Pool }: FakePg, settings?: object): Promise<ReadonlySet<string>> {
      const events = new Set<string>();
      const emitters = { own: new Client(settings), idle: new Pool(settings), lending: new Pool(settings) };
      await emitters.own.connect();
      await emitters.idle.query("select 1");
      for (const [name, emitter] of Object.entries({ ...emitters, lent: await emitters.lending.connect() })) {
        for (const event of ["error", "end"])
          (emitter as FakePgClient).on(event as "end", () => events.add(`${name} ${event}`));
      }
      return events;
    }
    let simulated: ReadonlySet<string> = new Set();
    await checkElection({
      ...{ leaseMs: 100, processes: 1, shared: fakePostgres },
      replay: { seed: 1, deviations: [{ process: 1, at: "timer", count: 1, kind: "lost connection" }] },
      async process(fake) {
        simulated = await record(fake);
        setTimeout(() => {}, 5);
        return { leads: () => true };
      },
    });
    expect(simulated.size).toBe(5);
    const server = await startPostgres();
    onTestFinished(() => server.close());
    const { default: pg } = await client<{ default: FakePg }>("pg");
    const events = await record(pg, { host: "127.0.0.1", port: server.port, user: "postgres", idleTimeoutMillis: 0 });
    await server.kill();
    await vi.waitFor(() => expect(events).toEqual(simulated), { timeout: 60_000 });
  });

  test("gives the answers of the real one to random statements", async () => {
    const server = await startPostgres();
    onTestFinished(() => server.close());
    const { default: pg } = await client<{ default: FakePg }>("pg");
    const settings = { host: "127.0.0.1", port: server.port, user: "postgres", database: "postgres" };
    const connect = async ({ Client }: FakePg): Promise<Connection> => {
      const made = new Client(settings).on("error", () => {});
      await made.connect();
      return { client: made, isWaiting: false };
    };
    const { client: watcher } = await connect(pg);
    onTestFinished(() => watcher.end());
    const ask = async (text: string): Promise<number> => Number((await watcher.query(text)).rows[0]!["count"]);
    const others = "from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()";
    const expectCount = (text: string, count: number): Promise<void> =>
      vi.waitFor(async () => expect(await ask(text)).toBe(count), { timeout: 20_000, interval: 2 });
    let waits = 0;

    const property = fc.asyncProperty(
      fc.array(fc.tuple(pick(0, 1, 2), statement), { maxLength: 40, size: "max" }),
      async (steps) => {
        const worlds = await Promise.all(
          [fakePostgres(), pg].map(async (kind) => ({
            kind,
            answers: {} as Record<number, unknown>,
            connections: await Promise.all([0, 1, 2].map(() => connect(kind))),
          })),
        );
        const [fake, real] = worlds as [(typeof worlds)[0], (typeof worlds)[0]];
        try {
          for (const [step, [who, text]] of steps.entries()) {
            // With one waiting statement at most, there is no deadlock.
            const mayWait = text.includes("pg_advisory_lock");
            if (fake.connections.some(({ isWaiting }, i) => isWaiting && (mayWait || i === who))) continue;
            let isRefused = false;
            for (const { kind, answers, connections } of worlds) {
              if (isRefused) break;
              const connection = connections[who]!;
              if (text === "reconnect") {
                await connection.client.end();
                connections[who] = await connect(kind);
                continue;
              }
              connection.isWaiting = true;
              const note = ({ rows }: { readonly rows: unknown }): unknown =>
                ([answers[step], connection.isWaiting] = [rows, false]);
              connection.client.query(text, text.includes("$1") ? [1] : []).then(note, ({ code }) => {
                if (code === "scheduler-fake") [isRefused, connection.isWaiting] = [true, false];
              });
              await new Promise(setImmediate);
            }
            if (text === "reconnect") await expectCount(`select count(*) ${others}`, 3);
            const waiting = fake.connections.filter(({ isWaiting }) => isWaiting).length;
            if (mayWait && waiting > 0) await expectCount("select count(*) from pg_locks where not granted", 1);
            await vi.waitFor(() => expect(real.answers).toEqual(fake.answers), { timeout: 20_000, interval: 1 });
            waits += waiting;
          }
        } finally {
          await Promise.all(real.connections.map((each) => each.client.end()));
          await ask(`select count(pg_terminate_backend(pid)) ${others}`);
          await expectCount(`select count(*) ${others}`, 0);
        }
      },
    );
    await fc.assert(property, { numRuns: 40, endOnFailure: true });
    expect(waits, tooFew()).toBeGreaterThan(0);
  });
});
