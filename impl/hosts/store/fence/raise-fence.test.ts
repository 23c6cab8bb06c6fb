/** Wrong arguments, and the limit of time. The tests with real servers are in `test/stores/fence`. */
import { EventEmitter } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { raiseFence } from "./raise-fence.ts";
import { findMarked, mark } from "./row.ts";

const unreachable = (): never => expect.unreachable("the pool was used");
const pool = Object.assign(new EventEmitter(), { totalCount: 0, connect: unreachable, query: unreachable });
const reign = { epoch: 1 };

test.each([
  ["a single client of pg", [{ connect: unreachable, query: unreachable }, "a", reign], "no pool"],
  ["a store", [{ read: unreachable, write: unreachable }, "a", reign], "no pool"],
  [
    "a transaction of postgres.js",
    [{ begin: unreachable, unsafe: unreachable, savepoint: unreachable }, "a", reign],
    "no pool",
  ],
  ["a promise of a pool", [Promise.resolve(pool), "a", reign], "must be awaited"],
  ["no name", [pool, reign], "the name is of type object"],
  ["an empty name", [pool, "", reign], "the name is"],
  ["a name with U+0000", [pool, "a\0", reign], "the name is"],
  ["a name with half a surrogate pair", [pool, "\ud83d", reign], "the name is"],
  ["a name of 751 bytes", [pool, `${"é".repeat(375)}a`, reign], "the name is"],
  ["the reign of a follower", [pool, "a", null], "the reign is null"],
  ["an epoch instead of a reign", [pool, "a", 7], "the reign is 7"],
  ["a URL instead of a reign", [pool, "a", "mysql://a:secret@b"], "the reign is of type string\n"],
  ["a URL instead of a table", [pool, "a", reign, { table: "mysql://a:secret@b.c.d" }], "table is invalid\n"],
  ["a reign without an epoch", [pool, "a", {}], "the epoch is undefined"],
  ["an epoch that is a text", [pool, "a", { epoch: "1; drop table totals" }], "the epoch is of type string"],
  ["an epoch that is not exact", [pool, "a", { epoch: 2 ** 53 }], "the epoch is 9007199254740992"],
  ["a negative epoch", [pool, "a", { epoch: -1 }], "the epoch is -1"],
  ["a table with an empty part", [pool, "a", reign, { table: "app." }], "table is"],
])("raiseFence refuses %s", async (_what, values, cause) => {
  const raising = Reflect.apply(raiseFence, null, values);
  await expect(raising).rejects.toMatchObject({ code: "option", message: expect.stringContaining(cause) });
});

/** A pool of `pg` that has the table, and answers each attempt to raise the fence with this function. */
function answerRaising(raise: () => string): typeof pool {
  function answer(statement: string): string {
    if (statement.includes("search_path")) return '["public", "public", null]';
    return statement.includes("pg_class") ? "fences" : raise();
  }
  const query = async (statement: string) => ({ rows: [[mark + answer(statement)]] });
  return Object.assign(new EventEmitter(), {
    totalCount: 0,
    connect: (async () => ({ query, release() {} })) as never,
    query: unreachable,
  });
}

test("raiseFence gives up after 30 seconds if the fence stays locked", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const locked = answerRaising(() => {
    vi.advanceTimersByTime(100);
    throw Object.assign(new Error("canceling statement due to lock timeout"), { code: "55P03" });
  });
  await expect(raiseFence(locked, "a", reign)).rejects.toMatchObject({ code: "transaction" });
  expect(performance.now()).toBe(30_000);
});

test("The wait for the pool does not count as a wait for a lock", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const lockedOnce = answerRaising(() => {
    if (performance.now() > 0) return "1";
    vi.advanceTimersByTime(60_000);
    throw Object.assign(new Error("canceling statement due to lock timeout"), { code: "55P03" });
  });
  await expect(raiseFence(lockedOnce, "a", reign)).resolves.toBeDefined();
});

test("raiseFence waits for a full pool until its signal aborts, or for 30 seconds", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const full = { stats: {}, begin: unreachable, unsafe: () => new Promise(() => {}) };
  const errors: unknown[] = [];
  for (const given of [reign, { ...reign, signal: AbortSignal.abort("resigned") }]) {
    raiseFence(full, "a", given).catch((error) => errors.push(error.code ?? error));
  }
  await vi.advanceTimersByTimeAsync(29_000);
  expect(errors).toEqual(["resigned"]);
  await vi.advanceTimersByTimeAsync(2_000);
  expect([errors, vi.getTimerCount()]).toEqual([["resigned", "transaction"], 0]);
});

test.each([
  ["an unknown isolation level", [unreachable, { isolation: "serializable; commit" }], "isolation is"],
  ["work that is no function", ["select 1"], "no function"],
])("fence.transaction refuses %s", async (_what, values, cause) => {
  const fence = await raiseFence(
    answerRaising(() => "1"),
    "a",
    reign,
  );
  const running = Reflect.apply(fence.transaction, fence, values);
  await expect(running).rejects.toMatchObject({ code: "option", message: expect.stringContaining(cause) });
});

test("A selected text is found in each form that clients give to rows", () => {
  const text = `${mark}7 8`;
  const forms = [
    { rows: [{ concat: text }], fields: [{ name: "concat" }] },
    [{ rows: [] }, { rows: [[text]] }],
    [[{ table: { column: Buffer.from(text) } }], [{ name: `concat('${mark}')` }]],
    [{ renamed: text }],
  ];
  expect(forms.map((form) => findMarked(form))).toEqual(forms.map(() => [["7", "8"]]));
  expect([undefined, null, 7, { rows: [] }].flatMap((form) => findMarked(form))).toEqual([]);
});
