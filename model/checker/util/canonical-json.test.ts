/** Canonical text: equal for equal values, readable again, and refused for values that are not plain data. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { canonical, frozen, isExactCopy } from "./canonical-json.ts";

describe("canonical text", () => {
  test("is the same from the fast function and from the one that keeps track of the path", () => {
    fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        // An object without a prototype makes the slower function write everything.
        const besideOddity = canonical({ a: value, b: Object.create(null) });
        expect(besideOddity).toBe(`{"a":${canonical(value)},"b":{}}`);
      }),
    );
  });

  test("is the same for values that differ only in the order of their keys", () => {
    expect(canonical({ b: [1, { d: null, c: "x" }], a: true })).toBe(
      canonical({ a: true, b: [1, { c: "x", d: null }] }),
    );
  });

  test("can be read back, and differs exactly if JSON differs", () => {
    fc.assert(
      fc.property(fc.jsonValue(), fc.jsonValue(), (a, b) => {
        expect(JSON.parse(canonical(a))).toEqual(JSON.parse(JSON.stringify(a)));
        expect(canonical(a) === canonical(b)).toBe(sortedJson(a) === sortedJson(b));
      }),
    );
  });

  test.each([
    [[1, undefined], "[1] is undefined"],
    [{ votes: new Set([{}]) }, ".votes is a Set whose members are objects"],
    [new (class Votes extends Set {})(), "the value is a Votes"],
    [Object.assign(new Set(), { more: 1 }), "the value is a Set with fields of its own"],
    [{ by: new Map([[1, undefined]]) }, ".by.get(1) is undefined"],
    [{ at: new Date(0) }, ".at is a Date"],
    [{ x: Number.NaN }, ".x is NaN"],
    [{ x: [Number.POSITIVE_INFINITY] }, ".x[0] is Infinity"],
    [{ f: () => 1 }, ".f is a function"],
    [{ n: 1n }, ".n is a bigint"],
    [{ s: Symbol.iterator }, ".s is a symbol"],
    [{ [Symbol.iterator]: 1 }, "the value is an object with symbols"],
    [new Map([[[1], 1]]), "the value is a Map whose keys are objects"],
    // biome-ignore lint/suspicious/noSparseArray: a hole is what is tested.
    [[1, , 3], "[1] is undefined"],
    [Object.assign([1], { extra: 1 }), "the value is an array with holes or with keys of its own"],
  ])("refuses what is no plain data: %o", (value, message) => {
    expect(() => canonical(value)).toThrow(message);
  });

  test("refuses a value that contains itself, and accepts one that occurs twice", () => {
    const loop: { self?: unknown } = {};
    loop.self = loop;
    expect(() => canonical(loop)).toThrow(".self is a value that contains itself");
    const shared = { x: 1 };
    expect(canonical([shared, shared])).toBe('[{"x":1},{"x":1}]');
  });

  test("accepts objects without a prototype and writes minus zero as zero", () => {
    expect(canonical(Object.assign(Object.create(null), { a: -0 }))).toBe('{"a":0}');
  });
});

test("a frozen value cannot be changed anywhere", () => {
  const value = frozen<{ a: { b: number[] } }>('{"a":{"b":[1]}}');
  expect(() => value.a.b.push(2)).toThrow(TypeError);
  expect(() => {
    value.a.b = [];
  }).toThrow(TypeError);
});

function sortedJson(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}

describe("comparing with a plain value", () => {
  test("gives the same answer as comparing canonical texts", () => {
    fc.assert(
      fc.property(fc.jsonValue(), fc.jsonValue(), (a, b) => {
        const [one, other] = [a, b].map((value) => frozen(canonical(value)));
        expect(isExactCopy(one, frozen(canonical(a)))).toBe(true);
        expect(isExactCopy(one, other)).toBe(canonical(a) === canonical(b));
        expect(isExactCopy([one, { x: other }], [one, { x: one }])).toBe(canonical(a) === canonical(b));
      }),
    );
  });

  test.each([
    [{ a: 1, b: undefined }, { a: 1 }],
    [{ b: undefined }, { a: 1 }],
    [{ a: 1, [Symbol.iterator]: 1 }, { a: 1 }],
    [Object.assign([1], { extra: 1 }), [1]],
    [Object.assign(new Map(), { a: 1 }), { a: 1 }],
    [new Set([1, 2]), new Set([2, 1])],
    [new Set(), new Map()],
    [new Map([[1, 2]]), new Map([[1, 3]])],
    [{ 0: 1 }, [1]],
    [[1], { 0: 1 }],
    [null, {}],
  ])("tells %o from %o", (value, plain) => {
    expect(isExactCopy(value, plain)).toBe(false);
  });
});
