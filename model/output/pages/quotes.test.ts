import { expect, test } from "vitest";
import { indexQuotes, quoteReason } from "./quotes.ts";
import { writeReason, writeWithLines } from "./reason.ts";

const text = `// A comment with votes + 1.
const reason = "It counts with votes + 1.";
function count(votes: number) {
  return votes + 1;
}
const twice = (a: number) => [a * 2, a * 2];
export const protocol = {
  init: () => 0,
  step(_cluster, state) {
    return [count(state)];
  },
  durable: (state) => state,
};
export const symmetry = { durable: (state) => state, rename: () => 0 };
function long() {${"\n  work();".repeat(50)}
}`;
const writePlace = (file: string, line: number): string => `${file}:${line}`;
const findQuote = indexQuotes(new Map([["mine.ts", text]]), "mine.ts", writePlace);

test.each([
  ["count", "mine.ts:3", "function count(votes: number) {\n  return votes + 1;\n}"],
  ["twice()", "mine.ts:6", "const twice = (a: number) => [a * 2, a * 2];"],
  ["step", "mine.ts:9", "step(_cluster, state) {\n  return [count(state)];\n},"],
  ["durable", "mine.ts:12", "durable: (state) => state,"],
  ["votes  + 1", "mine.ts:4", "return votes + 1;"],
  ["return votes + 1;", "mine.ts:4", "return votes + 1;"],
])("%s is quoted from %s", (piece, place, code) => {
  expect(findQuote(piece)).toEqual({ place, code });
});

test.each(["votes", "a * 2", "rename", "missing", "constructor", ""])("“%s” names no single place", (piece) => {
  expect(findQuote(piece)).toBeUndefined();
});

test("The method of a wrapper counts in the main file, and leaves the question open in another one", () => {
  const texts = new Map(
    Object.entries({ "mine.ts": text, "wrapper.ts": "export default { ...mine, durable: keep };" }),
  );
  expect(indexQuotes(texts, "wrapper.ts", writePlace)("durable")?.place).toBe("wrapper.ts:1");
  expect(indexQuotes(texts, "wrapper.ts", writePlace)("count")?.place).toBe("mine.ts:3");
  expect(indexQuotes(texts, "model.ts", writePlace)("durable")).toBeUndefined();
});

test("A long function is cut off", () => {
  expect(findQuote("long")!.code.split("\n").slice(39)).toEqual(["  work();", "// …"]);
});

test("A quote follows the first sentence that names it, and the text after it stays text", () => {
  const reason = "See `a. b` and `durable`. - Only `durable` counts. The end";
  expect(writeWithLines(reason, quoteReason(reason, findQuote), writeReason)).toBe(
    "See `a. b` and `durable`.\n\n<small>mine.ts:12</small>\n\n```ts\ndurable: (state) => state,\n```\n\n&#45; Only `durable` counts. The end",
  );
});
