/** Wrong arguments are refused before any statement. The tests with real servers are in `test/stores/fence`. */
import { EventEmitter } from "node:events";
import { expect, test } from "vitest";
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
  ["a reign without an epoch", [pool, "a", {}], "the epoch is undefined"],
  ["an epoch that is a text", [pool, "a", { epoch: "1; drop table totals" }], "the epoch is of type string"],
  ["an epoch that is not exact", [pool, "a", { epoch: 2 ** 53 }], "the epoch is 9007199254740992"],
  ["a negative epoch", [pool, "a", { epoch: -1 }], "the epoch is -1"],
  ["a table with an empty part", [pool, "a", reign, { table: "app." }], "table is"],
])("raiseFence refuses %s", async (_what, values, cause) => {
  const raising = Reflect.apply(raiseFence, null, values);
  await expect(raising).rejects.toMatchObject({ code: "option", message: expect.stringContaining(cause) });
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
