// @module-tag long
/** A commit on which PostgreSQL works for longer than the fence's limit. Here it takes 3 seconds, and the limit is 2. */
import { describe, expect, onTestFinished, test } from "vitest";
import { raiseFence } from "../../../store/index.ts";
import { startProxy } from "../servers/proxy.ts";
import { type Driver, pg } from "./pools.ts";
import { findCode, hurryTimers, isPassedOver, type Place, servers, setUp, useServers, ways } from "./set-up.ts";

/** A deferred trigger that sleeps stands for the checks of deferred constraints. */
async function setUpSlow(place: Place, driver: Driver): ReturnType<typeof setUp> {
  const tools = await setUp(place, driver);
  const { ask, pool, name } = tools;
  const body = "begin perform pg_sleep(3); return null; end";
  await ask(pool, `create function ${name}_check() returns trigger language plpgsql as '${body}'`);
  const when = `after update on ${name} initially deferred for each row`;
  await ask(pool, `create constraint trigger checks ${when} execute function ${name}_check()`);
  await raiseFence(pool, name, { epoch: 0 });
  hurryTimers(15);
  return tools;
}

describe.skipIf(isPassedOver)("A slow commit", () => {
  useServers();

  const postgresWays = ways.filter(([place]) => place === "PostgreSQL" || place === "PgBouncer");

  test.each(postgresWays)("is awaited in %s with %s", async (place, _name, driver) => {
    const { open, name, read, add } = await setUpSlow(place, driver);
    const fence = await raiseFence(await open({ size: driver === pg ? 1 : 2 }), name, { epoch: 1 });
    expect([await findCode(fence.transaction(add)), await read()]).toEqual(["done", 1]);
  });

  test("is awaited over a read-only pool after set role, if the server refuses a further connection", async () => {
    const { ask, open, pool, name, read, add } = await setUpSlow("PostgreSQL", pg);
    await ask(pool, "create role staff; create user web connection limit 2 in role staff");
    await ask(pool, `alter user web set role staff; grant all on ${name}, interregnum_fences to staff`);
    const web = await open({ user: "web", size: 2, isReadOnly: true });
    await Promise.all([read(web), read(web)]);
    const fence = await raiseFence(web, name, { epoch: 1 }, { readOnlyPool: true });
    expect([await findCode(fence.transaction(add)), await read()]).toEqual(["done", 1]);
  });

  test("is given up at the query_timeout of the pool", async () => {
    const { open, name, add } = await setUpSlow("PostgreSQL", pg);
    const fence = await raiseFence(await open({ more: { query_timeout: 1_000 } }), name, { epoch: 1 });
    const expected = { code: "commit-unknown", cause: { message: "Query read timeout" } };
    await expect(fence.transaction(add)).rejects.toMatchObject(expected);
  });

  test.each(["request", "answer"])("is given up if its %s is lost, although other connections work", async (lost) => {
    const { open, name, read, add } = await setUpSlow("PostgreSQL", pg);
    const proxy = await startProxy(servers.get("PostgreSQL")!.port);
    onTestFinished(proxy.close);
    const fence = await raiseFence(await open({}, proxy.port), name, { epoch: 1 });
    const outcome = fence.transaction(async (client) => {
      await add(client);
      // One more answer precedes the commit.
      if (lost === "request") Object(client).connection.once("readyForQuery", proxy.silence);
      else setTimeout(proxy.silence, 1_500);
    });
    expect([await findCode(outcome), await read()]).toEqual(["commit-unknown", lost === "request" ? 0 : 1]);
  });
});
