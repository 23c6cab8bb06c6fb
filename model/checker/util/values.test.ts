import fc from "fast-check";
import { expect, test } from "vitest";
import { dropUndefined, fromJson, toJson } from "../../../spec/values.ts";
import { canonical, frozen, isExactCopy } from "./canonical-json.ts";

const simple = fc.oneof(fc.integer({ min: 0, max: 3 }), fc.constantFrom("a", "$Set", null, true));
const { value: values } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    simple,
    fc.array(tie("value"), { maxLength: 3 }),
    fc.array(simple, { maxLength: 3 }).map((members) => new Set(members)),
    fc.array(fc.tuple(simple, tie("value")), { maxLength: 3 }).map((pairs) => new Map(pairs)),
    fc
      .array(fc.tuple(fc.constantFrom("a", "$set", "__proto__"), fc.option(tie("value"), { nil: undefined })))
      .map(Object.fromEntries),
  ),
}));

test("A host, its files and the model checker agree on each value", () => {
  fc.assert(
    fc.property(values, (value) => {
      const inChecker = frozen(canonical(value));
      expect(isExactCopy(dropUndefined(value), inChecker)).toBe(true);
      expect(isExactCopy(fromJson(JSON.parse(JSON.stringify(toJson(value)))), inChecker)).toBe(true);
      expect(canonical(toJson(value))).toBe(canonical(value));
    }),
    { seed: 1, numRuns: 300 },
  );
});

test("A value without anything to change is not copied", () => {
  const value = { list: [1, { a: null }], at: new Date(0) };
  for (const change of [toJson, fromJson, dropUndefined]) expect(change(value)).toBe(value);
});

test("A state that contains itself passes through a host", () => {
  const loop: Record<string, unknown> = {};
  Object.assign(loop, { one: loop, other: loop });
  expect(dropUndefined(loop)).toBe(loop);
});

test.each(['{"$Set":1}', '{"$Map":[1]}', '{"$Map":[[1]]}', '{"$Set":[],"more":1}'])("%s stays an object", (text) => {
  expect(fromJson(JSON.parse(text))).toStrictEqual(JSON.parse(text));
});
