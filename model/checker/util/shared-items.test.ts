import fc from "fast-check";
import { expect, test } from "vitest";
import { canonical, frozen } from "./canonical-json.ts";
import { SharedItems } from "./shared-items.ts";

test("a list that grows from its copies has its canonical text, and its copy is what that text gives", () => {
  const shared = new SharedItems();
  fc.assert(
    fc.property(fc.array(fc.jsonValue({ maxDepth: 2 })), (items) => {
      let list: readonly unknown[] = [];
      for (const item of items) {
        const { text, copy } = shared.write([item, ...list]);
        expect(text).toBe(canonical([item, ...list]));
        list = copy() as readonly unknown[];
        expect(JSON.stringify(list)).toBe(JSON.stringify(frozen(text)));
        expect([list, ...list].every(Object.isFrozen)).toBe(true);
      }
    }),
    { seed: 1 },
  );
});

test("equal items are one object in two lists, and two objects in one list", () => {
  const shared = new SharedItems();
  const copyOf = (...items: unknown[]): unknown[] => shared.write(items).copy() as unknown[];
  expect(copyOf({ term: 1 })[0]).toBe(copyOf(2, { term: 1 })[1]);
  expect(new Set(copyOf({ term: 1 }, { term: 1 })).size).toBe(2);
});

test("an item that its owner changes is written again", () => {
  const shared = new SharedItems();
  const item = { term: 1 };
  shared.write([item]).copy();
  item.term = 2;
  expect(shared.write([item]).text).toBe('[{"term":2}]');
});

test("what is not plain is refused with its place in the list", () => {
  expect(() => new SharedItems().write([1, { votes: new Set() }])).toThrow("[1].votes is a Set");
  expect(() => new SharedItems().write(Object.assign([1], { more: 2 }))).toThrow("keys of its own");
});
