/**
 * Plain data, of which states and messages consist, and its canonical text.
 *
 * @remarks
 * The explorer compares values by their canonical text. So two values are equal exactly if they are
 * equal as JSON, in whatever order their keys are.
 */

/** Why a value is not plain data. `path` leads to the part that is not, for example `.votes[0]`. */
export interface Impurity {
  readonly path: string;
  readonly what: string;
}

/**
 * The canonical text of a plain value: JSON with sorted keys.
 *
 * @throws `NotPlain` if the value is not plain data
 */
export function canonical(value: unknown): string {
  return writeFast(value, deepest) ?? write(value, "", []);
}

/** Thrown by {@link canonical}: the value is not plain data. */
export class NotPlain extends Error {
  readonly impurity: Impurity;

  constructor(impurity: Impurity) {
    super(`${impurity.path === "" ? "the value" : impurity.path} is ${impurity.what}`);
    this.name = "NotPlain";
    this.impurity = impurity;
  }
}

/** How deeply a value may be nested, so that the recursion does not overflow the stack. */
const deepest = 500;

/** The short texts that were written before, as JSON text. There are few, and they occur again and again. */
const quoted = new Map<string, string>();

/**
 * Returns the same text as {@link write}, or `null` if the value may not be plain data. It does not
 * keep track of the path to the current part: states and messages are small, and tracking takes
 * longer than writing.
 *
 * @remarks
 * This is one function. When it was three functions that call each other, the compiler of the
 * runtime inlined them into each other, and compiling them took a tenth of a short exploration.
 */
function writeFast(value: unknown, left: number): string | null {
  if (typeof value === "string") return quote(value);
  if (typeof value === "boolean") return value ? "true" : "false";
  if (typeof value === "number") return Number.isFinite(value) ? String(value) : null;
  if (value === null) return "null";
  if (typeof value !== "object" || left === 0) return null;
  const keys = Object.keys(value);
  if (Array.isArray(value)) {
    if (keys.length !== value.length) return null;
    let text = "[";
    for (let i = 0; i < value.length; i++) {
      const part = writeFast(value[i], left - 1);
      if (part === null) return null;
      text += i === 0 ? part : `,${part}`;
    }
    return `${text}]`;
  }
  if (Object.getPrototypeOf(value) !== Object.prototype) return null;
  if (Object.getOwnPropertySymbols(value).length > 0) return null;
  // Most keys are sorted already, because the value was read from such a text. Sorting even two
  // of them makes work for the garbage collector.
  if (!areSorted(keys)) keys.sort();
  let text = "{";
  for (let i = 0; i < keys.length; i++) {
    const key = keys[i]!;
    const part = writeFast((value as Record<string, unknown>)[key], left - 1);
    if (part === null) return null;
    text += `${i === 0 ? "" : ","}${quote(key)}:${part}`;
  }
  return `${text}}`;
}

/**
 * Whether a value equals a plain one: the same as if their canonical texts were compared, but no text is written. What
 * is not plain data equals nothing.
 */
export function isEqual(value: unknown, plain: unknown): boolean {
  if (typeof plain !== "object" || plain === null) return value === plain;
  if (typeof value !== "object" || value === null || Array.isArray(value) !== Array.isArray(plain)) return false;
  const keys = Object.keys(plain);
  if (Object.keys(value).length !== keys.length || Object.getOwnPropertySymbols(value).length > 0) return false;
  if (Object.getPrototypeOf(value) !== Object.getPrototypeOf(plain)) return false;
  if (Array.isArray(value) && value.length !== keys.length) return false;
  for (const key of keys) {
    if (!Object.hasOwn(value, key)) return false;
    if (!isEqual((value as Record<string, unknown>)[key], (plain as Record<string, unknown>)[key])) return false;
  }
  return true;
}

function areSorted(keys: readonly string[]): boolean {
  for (let i = 1; i < keys.length; i++) if (keys[i - 1]! > keys[i]!) return false;
  return true;
}

function quote(value: string): string {
  if (value.length > longestQuoted) return JSON.stringify(value);
  let text = quoted.get(value);
  if (text === undefined) {
    text = JSON.stringify(value);
    // Texts may be data, too, and not only names: so the cache is limited.
    if (quoted.size < mostQuoted) quoted.set(value, text);
  }
  return text;
}

const mostQuoted = 10_000;
const longestQuoted = 64;

function write(value: unknown, path: string, within: readonly object[]): string {
  switch (typeof value) {
    case "string":
      return JSON.stringify(value);
    case "boolean":
      return value ? "true" : "false";
    case "number":
      if (!Number.isFinite(value)) throw new NotPlain({ path, what: `${value}, which JSON does not have` });
      return Object.is(value, -0) ? "0" : String(value);
    case "object":
      if (value === null) return "null";
      if (within.length === deepest) throw new NotPlain({ path: "", what: `nested more than ${deepest} deep` });
      if (within.includes(value)) throw new NotPlain({ path, what: "a value that contains itself" });
      return Array.isArray(value)
        ? writeArray(value, path, [...within, value])
        : writeObject(value, path, [...within, value]);
    case "undefined":
      throw new NotPlain({ path, what: "undefined: leave the key out, or use null" });
    default:
      throw new NotPlain({ path, what: `a ${typeof value}` });
  }
}

function writeArray(value: readonly unknown[], path: string, within: readonly object[]): string {
  const parts: string[] = [];
  for (let i = 0; i < value.length; i++) parts.push(write(value[i], `${path}[${i}]`, within));
  if (Object.keys(value).length !== value.length) {
    throw new NotPlain({ path, what: "an array with holes or with keys of its own" });
  }
  return `[${parts.join(",")}]`;
}

function writeObject(value: object, path: string, within: readonly object[]): string {
  const prototype: unknown = Object.getPrototypeOf(value);
  // An object from another realm has another Object.prototype. A plain object is one whose
  // prototype has no prototype.
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null) {
    throw new NotPlain({ path, what: `a ${value.constructor?.name ?? "class instance"}, not a plain object` });
  }
  if (Object.getOwnPropertySymbols(value).length > 0)
    throw new NotPlain({ path, what: "an object with symbols for keys" });
  const parts = Object.keys(value)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${write((value as Record<string, unknown>)[key], `${path}.${key}`, within)}`);
  return `{${parts.join(",")}}`;
}

/** Reads a value from its canonical text and freezes it deeply, so that nobody can change it. */
export function frozen<T>(text: string): T {
  return freeze(JSON.parse(text)) as T;
}

function freeze(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  for (const part of Object.values(value)) freeze(part);
  return Object.freeze(value);
}
