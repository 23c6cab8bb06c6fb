/** Parses JSON from a file within the limits, and compares it with a schema. */
import * as v from "valibot";
import { shown } from "../../checker/util/errors.ts";
import { checkHeap, mostLevels } from "./limits.ts";

/** A schema that only accepts values of type `T`. The compiler checks that the two agree. */
export type Schema<T> = v.GenericSchema<unknown, T>;

/** A whole number of at least `least`. */
export function integerFrom(least: number): Schema<number> {
  const expected = `a whole number of at least ${least}`;
  return v.pipe(v.number(expected), v.safeInteger(expected), v.minValue(least, expected));
}

export const count: Schema<number> = integerFrom(0);
export const integer: Schema<number> = v.pipe(v.number("a whole number"), v.safeInteger("a whole number"));
export const name: Schema<string> = v.pipe(v.string(), v.maxLength(4096, "a text of at most 4096 characters"));

/** An object with any keys. `v.record` alone also accepts a list. */
export function recordOf<T>(value: Schema<T>): Schema<Record<string, T>> {
  return v.pipe(
    v.unknown(),
    v.check((input) => !Array.isArray(input), "an object"),
    v.record(v.string(), value),
  );
}

/** Says where a value first differs from a schema, and how; undefined if it fits. */
export function findMismatch(schema: Schema<unknown>, value: unknown): string | undefined {
  const issue = v.safeParse(schema, value, { abortEarly: true, message: describeExpected }).issues?.[0];
  if (issue === undefined) return undefined;
  const keys = (issue.path ?? []).map(({ key }) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  const place = keys.length === 0 ? "the content" : `“${keys.join("").replace(/^\./, "").slice(0, 200)}”`;
  if (issue.input === undefined) return `${place} is missing`;
  if (issue.expected === "never") return `${place} does not belong there`;
  return `${place} is ${describeValue(issue.input)}, and must be ${issue.message}`;
}

const typeWords: Readonly<Record<string, string>> = {
  Array: "a list",
  Object: "an object",
  boolean: "true or false",
  number: "a number",
  string: "a text",
};

function describeExpected({ expected }: v.BaseIssue<unknown>): string {
  return typeWords[expected ?? ""] ?? expected ?? "something else";
}

function describeValue(value: unknown): string {
  if (Array.isArray(value)) return "a list";
  return typeof value === "object" && value !== null ? "an object" : shown(value);
}

/**
 * Parses JSON, unless it is nested too deeply or would fill the heap.
 *
 * @param place - the file, and the line if there is one
 * @throws SyntaxError if it is not JSON, or is beyond the limits
 * @throws InputError `input-memory` if the heap is too small
 */
export function parseJson(text: string, place: string): unknown {
  const bytes = estimateHeap(text);
  // Measuring the heap takes longer than parsing a line of a log.
  if (bytes > 2 ** 16) checkHeap(place, bytes);
  if (text.trim() === "") throw new SyntaxError("it is empty");
  return JSON.parse(text) as unknown;
}

const [quote, backslash, comma, colon, openList, closeList, openObject, closeObject, zero, nine] = [
  ...'"\\,:[]{}09',
].map((letter) => letter.charCodeAt(0)) as [
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
  number,
];

const numberToken = /[\d.eE+-]+/y;

/**
 * Estimates the bytes of heap for the value of a text, the copy that its schema makes, and its text with indentation.
 * The size of a text says little: `{},` has 3 bytes and takes 64.
 *
 * @throws SyntaxError if it is nested too deeply, or has a number that JavaScript reads as infinite
 */
function estimateHeap(text: string): number {
  let bytes = 0;
  let level = 0;
  for (let at = 0; at < text.length; at++) {
    const letter = text.charCodeAt(at);
    if (letter === quote) {
      const start = at;
      for (at++; at < text.length && text.charCodeAt(at) !== quote; at++) if (text.charCodeAt(at) === backslash) at++;
      bytes += 16 + 8 * (at - start);
    } else if (letter === openList || letter === openObject) {
      if (++level > mostLevels) throw new SyntaxError(`it is nested more than ${mostLevels} deep at position ${at}`);
      bytes += 128 + 8 * level;
    } else if (letter === closeList || letter === closeObject) level = Math.max(0, level - 1);
    else if (letter === comma || letter === colon) bytes += 40 + 4 * level;
    else if (letter >= zero && letter <= nine) {
      numberToken.lastIndex = at;
      const [token] = numberToken.exec(text)!;
      if (Number(token) === Number.POSITIVE_INFINITY)
        throw new SyntaxError(`the number at position ${at} is too large`);
      at += token.length - 1;
    }
  }
  return bytes;
}
