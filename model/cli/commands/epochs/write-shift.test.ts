import { runInThisContext } from "node:vm";
import { expect, test } from "vitest";
import { writeShift, writeShiftByType } from "./write-shift.ts";

/** Gives the examples of a type, with this epoch in them. */
type Examples = (epoch: number) => readonly unknown[];

const odd = 'a "b"\n`c`';
const shapes: readonly (readonly [type: string, examples: Examples])[] = [
  ["number | null", (e) => [e, -1, null]],
  ["{ vote: { term: number; id: number } | null }", (e) => [{ vote: { term: e, id: 1 } }, { vote: null }]],
  ["{ term?: number }", (e) => [{ term: e }, {}]],
  ['"ping" | { term: number } | { id: number }', (e) => ["ping", { term: e }, { id: 2 }]],
  ["readonly { terms: number[] }[]", (e) => [[], [{ terms: [e, -1] }, { terms: [] }]]],
  ["readonly [number, number] | null", (e) => [[e, 1], null]],
  ["Set<number>", (e) => [new Set([e])]],
  ["Map<number, { term: number }>", (e) => [new Map([[e, { term: e }]])]],
  ["Record<number, number>", (e) => [{ 1: e }, { 2: e }]],
  [`{ ${JSON.stringify(odd)}: number; __proto__: number }`, (e) => [{ [odd]: e, ["__proto__"]: e }]],
];

function expectShifted(examples: Examples, write: typeof writeShift): void {
  const values = examples(50);
  const code = write({ name: "state", expression: "s", values }, (_name, numbers) => numbers.includes(50));
  const apply = runInThisContext(`(s, shift) => (${code})`);
  expect(values.map((value) => apply(value, (epoch: number) => epoch + 7))).toStrictEqual(examples(57));
}

test.each(shapes)("The code shifts the epochs in %s, and nothing else", (_type, examples) => {
  expectShifted(examples, writeShift);
});

test("A field can be an epoch in only one type of message", () => {
  expectShifted(
    (e) => [
      { type: "ask", value: e },
      { type: "vote", value: 2 },
    ],
    writeShiftByType,
  );
  expectShifted(
    (e) => [
      ["ask", e],
      ["vote", 2, e],
    ],
    writeShiftByType,
  );
});
