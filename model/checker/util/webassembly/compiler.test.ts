/** Functions that are compiled to WebAssembly do the same as the same text in JavaScript. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type ArrayInMemory, type Callable, compiled } from "./index.ts";
import { runtime } from "./runtime.ts";

const memory = new runtime!.Memory({ initial: 1 });

type Run = (...integers: number[]) => number;

function compiledOf(
  source: string,
  arrays: Record<string, ArrayInMemory> = {},
  calls: Record<string, Callable> = {},
): Run {
  return compiled<Run>(source, { memory, arrays, calls });
}

/** An expression, and the same one with every part cut to 32 bits, as it is in WebAssembly. */
interface Expression {
  readonly text: string;
  readonly twin: string;
}

const all = (parts: readonly Expression[], write: (...texts: string[]) => string): Expression => ({
  text: write(...parts.map(({ text }) => text)),
  twin: `(${write(...parts.map(({ twin }) => twin))} | 0)`,
});

/** Expressions of the variables `a`, `b` and `c`. Those in parentheses test the order of operators. */
const { expression } = fc.letrec<{ expression: Expression }>((tie) => {
  const any = tie("expression");
  const binary = ["|", "^", "&", "===", "!==", "<", ">", "<=", ">=", "<<", ">>", ">>>", "+", "-", "*"];
  return {
    expression: fc.oneof(
      { depthSize: "small", withCrossShrink: true },
      fc.constantFrom("a", "b", "c", "0", "1", "7", "64", "0xffff", "123456789").map((text) => ({ text, twin: text })),
      fc
        .tuple(any, fc.constantFrom(...binary), any)
        .map(([x, operator, y]) =>
          operator === "*"
            ? { text: `(${x.text}) * (${y.text})`, twin: `Math.imul(${x.twin}, ${y.twin})` }
            : all([x, y], (left, right) => `((${left}) ${operator} (${right}))`),
        ),
      fc
        .tuple(fc.constantFrom("-", "~", "!"), any)
        .map(([operator, x]) => all([x], (value) => `${operator}(${value})`)),
      fc.tuple(any, any, any).map((parts) => all(parts, (x, y, z) => `((${x}) ? ${y} : ${z})`)),
      fc
        .tuple(any, fc.constantFrom("&&", "||"), any)
        .map(([x, operator, y]) => all([x, y], (left, right) => `((${left}) ${operator} (${right}) ? 3 : 4)`)),
      any.map((part) => all([part], (x) => `Math.clz32(${x})`)),
      fc.tuple(any, any).map((parts) => all(parts, (x, y) => `Math.imul(${x}, ${y})`)),
    ),
  };
});

describe("A compiled function", () => {
  test("gives the value of an expression", () => {
    const values = fc.array(fc.oneof(fc.integer(), fc.integer({ min: -3, max: 3 })), { minLength: 3, maxLength: 3 });
    fc.assert(
      fc.property(expression, values, ({ text, twin }, numbers) => {
        const expected = new Function("a", "b", "c", `return ${twin} | 0;`)(...numbers);
        expect(compiledOf(`function f(a, b, c) { return ${text}; }`)(...numbers)).toBe(expected);
      }),
      { numRuns: 300 },
    );
  });

  test("applies operators in the order of JavaScript", () => {
    const operators = ["|", "^", "&", "===", "!==", "<", ">=", "<<", ">>", ">>>", "+", "-", "*", "%", "||", "&&"];
    const chain = fc.array(fc.constantFrom(...operators), { minLength: 2, maxLength: 5 });
    fc.assert(
      fc.property(
        chain,
        fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 6, maxLength: 6 }),
        (between, numbers) => {
          const text = between.reduce((left, operator, i) => `${left} ${operator} ${"bcdef"[i]}`, "a");
          const isLogical = between.some((operator) => operator === "||" || operator === "&&");
          // A logical operator gives 1 or 0 here, and one of its sides in JavaScript.
          const answer = isLogical ? `(${text}) ? 1 : 0` : text;
          const source = `function f(a, b, c, d, e, f) { return ${answer}; }`;
          // Small numbers, so that no part exceeds 32 bits.
          // And `==`, since a comparison gives 1 or 0 here, and a boolean in JavaScript.
          const expected = Number(new Function(`return ${source.replaceAll(/(?<=[!=]=)=/g, "")}`)()(...numbers));
          if (Math.abs(expected) < 2 ** 31) expect(compiledOf(source)(...numbers)).toBe(expected);
        },
      ),
      { numRuns: 300 },
    );
  });

  test("runs loops, blocks, labels and calls, and reads and writes arrays", () => {
    const source = `function sieve(from, to) {
  let found = 0, steps = 0;
  all: for (let n = from; n < to; n++) {
    if (marks[n] === 1) continue;
    for (let d = 2; d * d <= n; d++) {
      if (n % d === 0) continue all;
    }
    { let found = n; note(found); }
    numbers[found] = n;
    sums[3] += n;
    found++;
    for (let m = n; m < to; m += n, steps++) marks[m] = 1;
    let left = 3;
    while (left > 0) { left--; if (left === 1) break; else steps += 1; }
    if (found === 20) break all;
  }
  for (; steps > 1000000;) steps = 0;
  return found * 100000 + steps;
}`;
    const noted: number[] = [];
    const twinNoted: number[] = [];
    const run = compiledOf(
      source,
      {
        marks: { kind: "uint8", at: 0 },
        numbers: { kind: "int32", at: 1024 },
        sums: { kind: "uint16", at: 2048 },
      },
      { note: (n) => noted.push(n!) },
    );
    const marks = new Uint8Array(1000);
    const numbers = new Int32Array(100);
    const sums = new Uint16Array(10);
    const twin = new Function("marks", "numbers", "sums", "note", `return ${source}`);
    const expected = twin(marks, numbers, sums, (n: number) => twinNoted.push(n))(2, 500);
    expect(run(2, 500)).toBe(expected);
    expect(noted).toEqual(twinNoted);
    expect(noted).toHaveLength(20);
    expect(new Uint8Array(memory.buffer, 0, 1000)).toEqual(marks);
    expect(new Int32Array(memory.buffer, 1024, 100)).toEqual(numbers);
    expect(new Uint16Array(memory.buffer, 2048, 10)).toEqual(sums);
  });

  test("finds an array where a variable says", () => {
    const run = compiledOf("function f(place, i) { items[i + 2] = 5; return items[i * 2 + 1]; }", {
      items: { kind: "int32", at: "place" },
    });
    new Int32Array(memory.buffer)[1007] = 77;
    expect(run(4000, 3)).toBe(77);
    expect(new Int32Array(memory.buffer)[1005]).toBe(5);
  });

  test("takes an element as an index, also if the index of that element is a sum", () => {
    const run = compiledOf("function f(i) { return bytes[bytes[i + 1]]; }", { bytes: { kind: "uint8", at: 0 } });
    new Uint8Array(memory.buffer).set([0, 0, 3, 9]);
    expect(run(1)).toBe(9);
  });

  test.each([
    ["function f() { return x; }", "x"],
    ["function f() { return g(); }", "g()"],
    ["function f() { return x[1]; }", "x[…]"],
    ["function f() { break; }", "break"],
    ["function f() { return 1 }", "}"],
    ["function f() { return 1;", "too early"],
    ["function f() { return `1`; }", "`1`"],
  ])("is refused with the place of the mistake: %s", (source, place) => {
    expect(() => compiledOf(source)).toThrow(place);
  });
});
