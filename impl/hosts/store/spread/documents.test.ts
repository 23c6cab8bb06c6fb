import { createHash } from "node:crypto";
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { loadPlanted } from "../../test/schedules/planted.ts";
import type { Store } from "../store.ts";
import { Documents } from "./documents.ts";
import { parseAssignment, parseReport } from "./formats.ts";
import { Records } from "./records.ts";
import { Shelf } from "./test/shelf.ts";

/** A text that fills two pages. */
const pad = (seed: unknown): string =>
  createHash("shake256", { outputLength: 2_000 }).update(`${seed}`).digest("base64");

function open(store: Store, errors: unknown[], Class: typeof Documents = Documents): Documents {
  return new Class(new Records(store, "a", 600_000, { onError: (error) => errors.push(error), onWarning() {} }));
}

/** Three writers each try to append to a list, three times. Their requests are carried out in any order. */
function appendAtOnce(Class: typeof Documents): fc.IAsyncProperty<[number[]]> {
  return fc.asyncProperty(fc.array(fc.noBias(fc.nat(999)), { minLength: 97, maxLength: 97 }), async (dice) => {
    const shelf = new Shelf();
    const errors: unknown[] = [];
    const confirmed: string[] = [];
    const waiting: (() => void)[] = [];
    const hold = (): Promise<void> => new Promise((resolve) => waiting.push(resolve));
    const store: Store = {
      read: (name) => hold().then(() => shelf.read(name)),
      write: (name, record, over) => hold().then(() => shelf.write(name, record, over)),
    };
    const append = async (writer: string): Promise<void> => {
      for (const item of [1, 2, 3].map((number) => writer + number)) {
        const documents = open(store, errors, Class);
        const before = await documents.read("list");
        const list = [...((before?.values[0] ?? []) as string[]), item];
        if (before && (await documents.write("list", [list, pad(list)], before))) confirmed.push(item);
      }
    };
    const done = Promise.all(["a", "b", "c"].map(append));
    for (let step = 0; waiting.length > 0; step++) {
      // Mostly the newest request goes first, so that others are very late.
      const roll = dice[step % dice.length]!;
      waiting.splice(roll < 700 ? -1 : roll % waiting.length, 1)[0]!();
      await new Promise(setImmediate);
    }
    await done;
    const values = (await open(shelf, errors).read("list"))?.values;
    expect([errors, values]).toEqual([[], confirmed.length === 0 ? [] : [confirmed, pad(confirmed)]]);
  });
}

test("Writers at the same time neither lose a confirmed write nor damage a page", { tags: ["random", "long"] }, () =>
  fc.assert(appendAtOnce(Documents), { numRuns: countRuns(300) }),
);

test.each([
  ["without step 2", "await this.#put(name, formatRoot(over.parts), over.version)", "over.version"],
  ["with one set of pages", '? "b" : "a"', '? "a" : "a"'],
  ["if a refused page counts", "written.includes(false)", "false"],
])("They do %s", { tags: "long" }, async (_, from, to) => {
  const file = "store/spread/documents.ts";
  const planted = await loadPlanted<{ Documents: typeof Documents }>(file, [file, from, to]);
  expect((await fc.check(appendAtOnce(planted.Documents), { numRuns: 3_000, endOnFailure: true })).failed).toBe(true);
});

test("A changed record gives an error or true parts, never other values", { tags: "random" }, () => {
  const values = [1, pad(1), ["a"]];
  const property = fc.asyncProperty(fc.nat(2), fc.nat(120), fc.nat(3), fc.string(), async (which, at, cut, text) => {
    const shelf = new Shelf();
    const errors: unknown[] = [];
    await open(shelf, errors).write("list", values, { version: null, parts: [], values: [] });
    const [name, record] = [...shelf.records][which]!;
    shelf.records.set(name, { ...record, holder: record.holder!.slice(0, at) + text + record.holder!.slice(at + cut) });
    const document = await open(shelf, errors).read("list");
    if (document === undefined) expect(errors).toMatchObject([{ code: "record" }]);
    else expect(document.values).toEqual(values);
  });
  return fc.assert(property, { numRuns: countRuns(60) });
});

test("Other parts are no report, and an assignment only if they have its shape", { tags: "random" }, () => {
  const property = fc.property(fc.array(fc.jsonValue(), { minLength: 1, maxLength: 4 }), (values) => {
    expect(parseReport(values)).toBeUndefined();
    if (typeof values[0] !== "number" || values.length < 4) expect(parseAssignment(values)).toBeUndefined();
  });
  fc.assert(property, { numRuns: countRuns(100) });
});
