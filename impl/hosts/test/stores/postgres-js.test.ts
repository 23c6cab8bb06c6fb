// @module-tag long
/** What is special about postgres.js. The rules for all stores are tested elsewhere. */
import { once } from "node:events";
import { createServer } from "node:net";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { postgresJs } from "../../store/index.ts";
import { client } from "./servers/kind.ts";
import { openPostgresJs, postgresJsKinds } from "./servers/kinds/postgres-js.ts";
import { startProxy } from "./servers/proxy.ts";
import { type Server, startPostgres } from "./servers/servers.ts";
import { eventually, isPassedOver, never, record } from "./servers/tools.ts";

describe.skipIf(postgresJsKinds.some(isPassedOver))("postgres.js", () => {
  let server: Server;
  beforeAll(async () => {
    server = await startPostgres();
  });
  afterAll(() => server?.close());

  describe.each(["postgres", "postgres-3"])("the package %s", (name) => {
    const open = async (settings: object = {}, port = server.port): ReturnType<typeof openPostgresJs> => {
      const opened = await openPostgresJs(name, port, settings);
      onTestFinished(async () => {
        opened.store.close?.();
        await opened.close();
      });
      return opened;
    };
    const schema = `of_${name.replace("-", "")}`;

    test("uses the schema of the client, but neither its transforms nor its transaction", async () => {
      const { default: create } = await client<{ default: { pascal: object } }>(name);
      const { sql, store } = await open({ max: 1, transform: create.pascal, connection: { search_path: schema } });
      await sql.unsafe(`create schema ${schema}`, []);
      await sql.unsafe("begin", []);
      await eventually(async () => {
        await store.write("cron", record, null, never());
        expect(await store.read("cron", never())).toMatchObject(record);
      });
      await sql.unsafe("rollback", []);
      expect([...(await sql.unsafe(`select holder from ${schema}.interregnum_elections`, []))]).toEqual([
        { Holder: "web-1" },
      ]);
    });

    test("does not connect without end to a proxy that hangs up", async () => {
      let connections = 0;
      const proxy = createServer((socket) => {
        connections += 1;
        socket.on("error", () => {}).once("data", () => socket.end());
      }).listen(0, "127.0.0.1");
      onTestFinished(() => void proxy.close());
      await once(proxy, "listening");
      const { store } = await open({}, (proxy.address() as { port: number }).port);
      await expect(store.read("cron", never())).rejects.toThrow(/PostgreSQL fails/);
      expect(connections).toBeLessThan(30);
    });

    test("tries its second host if the first is silent", async () => {
      const [first, second] = [await startProxy(server.port), await startProxy(server.port)];
      onTestFinished(async () => void (await Promise.all([first.close(), second.close()])));
      const { store } = await open({
        host: ["127.0.0.1", "127.0.0.1"],
        port: [first.port, second.port],
        connect_timeout: 600,
      });
      first.isHanging = true;
      await eventually(() => store.read("hosts", never()));
      expect(first.roundTrips).toBeGreaterThan(0);
    });

    test("refuses its arguments in another order", async () => {
      const [{ default: create }, { sql }] = [await client<{ default: () => unknown }>(name), await open()];
      expect(() => postgresJs(sql as never, create as never)).toThrow(/Call postgresJs\(postgres, sql\)/);
      expect(() => postgresJs(sql as never, sql)).toThrow(/Call postgresJs\(postgres, sql\)/);
    });
  });
});
