/** What can never work is refused at the first call, without a request. */
import { expect, test } from "vitest";
import {
  createStoreElector,
  createStoreObserver,
  kubernetes,
  mongodb,
  postgres,
  readLastRun,
  redis,
  runOnce,
  s3,
} from "./index.ts";

const ask = (): never => expect.unreachable("a request was sent");
const api = { readNamespacedLease: ask, createNamespacedLease: ask, replaceNamespacedLease: ask };
const leases = kubernetes(api, { namespace: "shop" });

test.each([undefined, {}, { namespace: undefined }, { namespace: "" }])("Kubernetes with the options %o", (options) => {
  const message = expect.stringMatching(/namespace is missing.*\n.*their Leases are in "default"/);
  expect(() => kubernetes(api, options as never)).toThrow(expect.objectContaining({ code: "option", message }));
});

test("readLastRun with a misspelt option of its job", async () => {
  const job = { store: leases, name: "fees", cron: "0 3 * * *", timezone: "Asia/Tokyo" };
  await expect(readLastRun(job)).rejects.toThrow("readLastRun: there is no option timezone\nDid you mean timeZone?");
});

test.each([
  ["Kubernetes", leases, "Send Invoices", /takes no Lease with the name "Send Invoices/],
  ["MongoDB", mongodb({ command: ask }), "x".repeat(2_001), /shorter name/],
  ["PostgreSQL", postgres({ query: ask }), "a\0", /U\+0000/],
  ["S3", s3({ getObject: ask, headObject: ask, putObject: ask }, { bucket: "b" }), "x".repeat(1_024), /shorter name/],
])("A name that %s cannot store", async (_, store, name, message) => {
  const refusal = { code: "option", message: expect.stringMatching(message) };
  for (const start of [createStoreElector, createStoreObserver, readLastRun])
    await expect(start({ store, name })).rejects.toMatchObject(refusal);
  await expect(runOnce({ store, name, at: 0, toleranceMs: 0 }, ask)).rejects.toMatchObject(refusal);
});

test("The name of a job that only becomes too long with its suffix", async () => {
  await expect(runOnce({ store: leases, name: "x".repeat(250), at: 0, toleranceMs: 0 }, ask)).rejects.toThrow(
    /takes no Lease/,
  );
});

test.each([
  ["@upstash/redis", () => redis({ eval: ask, hgetall: ask } as never)],
  ["one whose eval takes keys and arguments", () => redis({ eval: (_a: 0, _b: 0, _c: 0) => ask() } as never)],
  ["mysql2", () => postgres({ query: ask, escapeId: ask } as never)],
  ["Sequelize", () => postgres({ query: ask, getDialect: ask } as never)],
])("A client of another package: %s", (_, open) => {
  expect(open).toThrow(/the client belongs to another package.*\nGive a/);
});
