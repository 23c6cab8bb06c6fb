import { expect, test } from "vitest";
import { respectEarlierPlace } from "./earlier-place.ts";
import { Shelf } from "./spread/test/shelf.ts";
import type { Store } from "./store.ts";

const { signal } = new AbortController();
const record = { epoch: 7, holder: "web-1", leaseMs: 2_100 };

function setUp(): { readonly earlier: Shelf; readonly store: Store } {
  const earlier = new Shelf();
  const place = { open: () => earlier, isUnused: () => false, words: "", remedy: "" };
  return { earlier, store: respectEarlierPlace(new Shelf(), place) };
}

test("A missing record is looked for once, and again before the first write", async () => {
  const { earlier, store } = setUp();
  for (let tick = 0; tick < 5; tick++) await store.read("cron", signal);
  expect(earlier.reads).toBe(1);
  await earlier.write("cron", record, null);
  expect(await store.write("cron", record, null, signal)).toBeNull();
  expect(await store.read("cron", signal)).toMatchObject({ epoch: 7 });
});

test("The records of a spread in the earlier place do not count, but an election with such a name does", async () => {
  const { earlier, store } = setUp();
  for (const part of ["seat-3", "report-0", "report-0.1b12", "0a0"]) await store.read(`orders.spread.${part}`, signal);
  expect(earlier.reads).toBe(0);
  await earlier.write("orders.spread", { ...record, leaseMs: 0 }, null);
  await earlier.write("price.spread", record, null);
  expect(await store.read("orders.spread", signal)).toBeNull();
  expect(await store.read("price.spread", signal)).toMatchObject({ epoch: 7 });
});
