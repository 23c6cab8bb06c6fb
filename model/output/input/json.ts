/** Parses JSON from a file within the limits, and compares it with a schema. */
import * as v from "valibot";
import { shown } from "../../checker/util/errors.ts";
import { mostLevels } from "./limits.ts";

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
 * Parses JSON.
 *
 * @throws SyntaxError if it is not JSON, or is beyond the limits
 */
export function parseJson(text: string): unknown {
  if (text.trim() === "") throw new SyntaxError("it is empty");
  const content: unknown = JSON.parse(text);
  checkLimits(content, 0);
  return content;
}

/** The functions that read a value are recursive, and cannot write an infinite number back as JSON. */
function checkLimits(value: unknown, level: number): void {
  if (typeof value === "number" && !Number.isFinite(value)) throw new SyntaxError("it has a number beyond 1.7e308");
  if (typeof value !== "object" || value === null) return;
  if (level === mostLevels) throw new SyntaxError(`it is nested more than ${mostLevels} deep`);
  for (const part of Object.values(value)) checkLimits(part, level + 1);
}
