/**
 * Plain data, of which states and messages consist, and its canonical text.
 *
 * @remarks
 * The explorer compares values by their canonical text. So two values are equal exactly if they are
 * equal as JSON, in whatever order their keys are. A field that is `undefined` is absent. Sets and
 * maps have the form that `toJson` gives them. Their order is part of the value, since a reducer can
 * read it.
 */
import { findTag, fromJson, isPlainObject } from "../../../spec/values.ts";

/** Why a value is not plain data. `path` leads to the part that is not, for example `.votes[0]`. */
interface Impurity {
  readonly path: string;
  readonly what: string;
}

/**
 * The canonical text of a plain value: JSON with sorted keys.
 *
 * @throws `NotPlain` if the value is not plain data
 */
export function canonical(value: unknown): string {
  return writeFast(value, deepest) ?? writeSlowly(value, "any");
}

/**
 * The canonical text of a value that a model has made. Unlike a value from a trace, it must not have the form that
 * stands for a set or a map in JSON.
 *
 * @param onUnusual - called with the value if it may have a field that is `undefined`
 * @throws `NotPlain` if the value is not plain data
 */
export function writeOwn(value: unknown, onUnusual?: (value: unknown) => void): string {
  const fast = writeFast(value, deepest);
  if (fast !== null) return fast;
  const text = writeSlowly(value, "own");
  onUnusual?.(value);
  return text;
}

/**
 * The canonical text of a value that has only what JSON has.
 *
 * @throws `NotPlain` if it has anything else
 */
export function writeJson(value: unknown): string {
  return writeFast(value, deepest) ?? writeSlowly(value, "json");
}

/** Thrown by {@link canonical}: the value is not plain data. */
export class NotPlain extends Error {
  constructor(impurities: readonly Impurity[]) {
    const places = impurities.map(({ path, what }) => `${path === "" ? "the value" : path} is ${what}`);
    super(places.join("; "));
    this.name = "NotPlain";
  }
}

/** How deeply a value may be nested, so that the recursion does not overflow the stack. */
const deepest = 500;

/** The short texts that were written before, as JSON text. There are few, and they occur again and again. */
const quoted = new Map<string, string>();

/**
 * Returns the same text as {@link write}, or `null` if the value may be more than JSON. It does not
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
  if (keys.length === 1 && findTag(value) !== null) return null;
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
 * Whether a value is an exact copy of a plain one. No text is written. Unlike `isEqual`, this does not trust the value:
 * what is not plain data is a copy of nothing, and a field that is `undefined` counts.
 */
export function isExactCopy(value: unknown, plain: unknown): boolean {
  if (typeof plain !== "object" || plain === null) return value === plain;
  if (typeof value !== "object" || value === null || Array.isArray(value) !== Array.isArray(plain)) return false;
  if (plain instanceof Set || plain instanceof Map) return isCollection(value) && isSameCollection(value, plain);
  const keys = Object.keys(plain);
  if (Object.keys(value).length !== keys.length || Object.getOwnPropertySymbols(value).length > 0) return false;
  if (Object.getPrototypeOf(value) !== Object.getPrototypeOf(plain)) return false;
  if (Array.isArray(value) && value.length !== keys.length) return false;
  for (const key of keys) {
    if (!Object.hasOwn(value, key)) return false;
    if (!isExactCopy((value as Record<string, unknown>)[key], (plain as Record<string, unknown>)[key])) return false;
  }
  return true;
}

function isSameCollection(one: Collection, other: Collection): boolean {
  return one instanceof Set === other instanceof Set && isExactCopy([...one], [...other]);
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

/** What is being written, and what was found in it that is not plain data. */
interface Writing {
  /** Which values are accepted: see `canonical`, `writeOwn` and `writeJson`. */
  readonly accepts: "any" | "own" | "json";
  /** The objects that contain the current part. */
  readonly within: object[];
  readonly impurities: Impurity[];
}

/** An instance of a class can lead to much of the heap. The search for further places ends at this number. */
const mostImpurities = 20;

function writeSlowly(value: unknown, accepts: Writing["accepts"]): string {
  const writing: Writing = { accepts, within: [], impurities: [] };
  const text = write(value, "", writing);
  if (writing.impurities.length > 0) throw new NotPlain(writing.impurities);
  return text;
}

function refuse({ impurities }: Writing, path: string, what: string): string {
  if (impurities.push({ path, what }) < mostImpurities) return "";
  throw new NotPlain(impurities);
}

function write(value: unknown, path: string, writing: Writing): string {
  if (typeof value === "string") return quote(value);
  if (typeof value === "boolean" || value === null) return String(value);
  if (typeof value === "number") {
    return Number.isFinite(value) ? String(value) : refuse(writing, path, `${value}, which JSON does not have`);
  }
  if (value === undefined) return refuse(writing, path, "undefined: use null");
  if (typeof value !== "object") return refuse(writing, path, `a ${typeof value}`);
  const { within } = writing;
  if (within.length === deepest) throw new NotPlain([{ path: "", what: `nested more than ${deepest} deep` }]);
  if (within.includes(value)) return refuse(writing, path, "a value that contains itself");
  within.push(value);
  const text = Array.isArray(value)
    ? writeArray(value, path, writing)
    : isCollection(value) && writing.accepts !== "json"
      ? writeCollection(value, path, writing)
      : writeObject(value, path, writing);
  within.pop();
  return text;
}

function writeArray(value: readonly unknown[], path: string, writing: Writing): string {
  const parts: string[] = [];
  for (let i = 0; i < value.length; i++) parts.push(write(value[i], `${path}[${i}]`, writing));
  if (Object.keys(value).length > value.length) refuse(writing, path, "an array with holes or with keys of its own");
  return `[${parts.join(",")}]`;
}

type Collection = Set<unknown> | Map<unknown, unknown>;

/** The methods that change a set or a map. To freeze one, immer and this file hide them by properties. */
const mutators = ["add", "set", "delete", "clear"];

function isCollection(value: object): value is Collection {
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Set.prototype || prototype === Map.prototype;
}

function writeCollection(value: Collection, path: string, writing: Writing): string {
  const [kind, keys] = value instanceof Set ? ["Set", "members"] : ["Map", "keys"];
  // Two equal objects are different members, and no stored state can say which of its objects are the same.
  if ([...value.keys()].some((key) => typeof key === "object" && key !== null)) {
    return refuse(
      writing,
      path,
      `a ${kind} whose ${keys} are objects, which it compares by identity: use numbers or strings`,
    );
  }
  if (Object.keys(value).some((key) => !mutators.includes(key)))
    refuse(writing, path, `a ${kind} with fields of its own`);
  const parts = [...value.entries()].map(([key, part]) => {
    const text = write(key, `one of the ${keys} of ${path || "the value"}`, writing);
    return kind === "Set" ? text : `[${text},${write(part, `${path}.get(${text})`, writing)}]`;
  });
  return `{"$${kind}":[${parts.join(",")}]}`;
}

function writeObject(value: object, path: string, writing: Writing): string {
  if (isSnapshot(value)) return refuse(writing, path, "a snapshot of XState");
  if (!isPlainObject(value))
    refuse(writing, path, `a ${value.constructor?.name || "class instance"}, not a plain object`);
  else if (Object.getOwnPropertySymbols(value).length > 0) refuse(writing, path, "an object with symbols for keys");
  const fields = Object.entries(value).filter(([, part]) => part !== undefined || writing.accepts === "json");
  if (writing.accepts !== "any" && fields.length === 1 && findTag(Object.fromEntries(fields)) !== null) {
    refuse(writing, path, `an object with the only key ${fields[0]![0]}, which is reserved: rename the key`);
  }
  fields.sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${fields.map(([key, part]) => `${quote(key)}:${write(part, `${path}.${key}`, writing)}`).join(",")}}`;
}

/** Whether an object is the snapshot of a machine of XState. It has no class of its own. */
export function isSnapshot(value: object): boolean {
  const { machine, matches } = value as { machine?: { resolveState?: unknown }; matches?: unknown };
  return typeof matches === "function" && typeof machine?.resolveState === "function";
}

/** Reads a value from its canonical text and freezes it deeply, so that nobody can change it. */
export function frozen<T>(text: string): T {
  return freeze(parseCanonical(text)) as T;
}

/** Reads a value from its canonical text. */
export function parseCanonical(text: string): unknown {
  const data: unknown = JSON.parse(text);
  return text.includes('{"$') ? fromJson(data) : data;
}

function freeze(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Set || value instanceof Map) {
    for (const part of value.values()) freeze(part);
    for (const name of mutators) if (name in value) Object.defineProperty(value, name, { value: refuseChange });
  } else for (const part of Object.values(value)) freeze(part);
  return Object.freeze(value);
}

function refuseChange(this: Collection): never {
  const error = new TypeError(`Cannot change a read-only ${this.constructor.name}`);
  // The place of the error is the line that has called this.
  error.stack = (error.stack ?? "").replace(/\n\s*at .*/, "");
  throw error;
}
