import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { writeSorted } from "../../../spec/values.ts";
import { beatOf } from "./pulse.ts";
import { difference, type Terms, termsOf } from "./terms.ts";

const terms: Terms = { members: [1, 2], parameters: { a: 1, b: [2] }, epoch: 3, beatMs: 250, tickMs: 250 };

describe("terms", () => {
  test("are decoded correctly from a frame", () => {
    expect(termsOf(JSON.parse(JSON.stringify(terms)))).toEqual(terms);
  });

  test.each([
    null,
    3,
    {},
    { ...terms, members: 1 },
    { ...terms, members: ["1"] },
    { ...terms, epoch: 0.5 },
    { ...terms, epoch: undefined },
    { ...terms, tickMs: undefined },
    { ...terms, tickMs: 0 },
    { ...terms, beatMs: 0 },
    { ...terms, beatMs: "250" },
  ])("are none where something is wrong: %j", (content) => {
    expect(termsOf(content)).toBeNull();
  });

  test("differ in their parameters or members, but not by the order of keys", () => {
    expect(difference(terms, { members: [1, 2], parameters: { b: [2], a: 1 } })).toBeNull();
    expect(difference(terms, { members: [1, 2], parameters: { b: [2], a: 2 } })).toBe("other parameters");
    expect(difference(terms, { ...terms, members: [1, 2, 3] })).toBe("other members");
  });
});

test("any content of terms or a pulse is read or refused, and nothing throws", () => {
  const nearly = fc.record(
    { members: fc.jsonValue(), parameters: fc.jsonValue(), epoch: fc.jsonValue(), beatMs: fc.jsonValue() },
    { requiredKeys: [] },
  );
  fc.assert(
    fc.property(fc.oneof(fc.jsonValue(), nearly), (content) => {
      const found = termsOf(content);
      if (found !== null) expect(found.members.every(Number.isSafeInteger)).toBe(true);
      const beat = beatOf(content);
      if (beat !== null) expect([beat.at, beat.echo]).toEqual(content);
      expect(JSON.parse(writeSorted(content))).toEqual(content);
    }),
    { seed: 1 },
  );
});
