/** Tells data from objects that have behaviour, and copies the first. */
import { types } from "node:util";

export type AnyFunction = (...args: unknown[]) => unknown;

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === "function";
}

/** Whether a promise is also a builder, as in `post().json()`. */
export function hasOwnMethods(promise: Promise<unknown>): boolean {
  return Object.values(promise).some((member) => typeof member === "function");
}

export function isObject(value: unknown): value is object {
  return typeof value === "function" || (typeof value === "object" && value !== null);
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  // Jest gives a test another `Object`.
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Whether it is an array, or a plain object without methods. */
export function isRecord(value: unknown): value is object {
  if (typeof value !== "object" || value === null || types.isProxy(value)) return false;
  return Array.isArray(value) || (isPlain(value) && listMethods(value).length === 0);
}

/** The tags of the runtime's classes whose instances are data, although they have methods. */
const dataTags = /^(Date|RegExp|URL|URLSearchParams|Headers|Request|Response|Blob|File|FormData|\w*ArrayBuffer)$/;

/** Whether it is an instance of a class of the runtime that crosses as it is. */
export function isOpaque(value: object): boolean {
  if (isPlain(value)) return false;
  if (value instanceof Error || types.isNativeError(value) || ArrayBuffer.isView(value)) return true;
  return (
    value instanceof Event || isValueObject(value) || dataTags.test(Object.prototype.toString.call(value).slice(8, -1))
  );
}

const valueClasses = new WeakMap<object, boolean>();

/** Its class reads the private fields of other instances, as in `equals`, which no wrapper has; and nothing in it is async. */
function isValueObject(value: object): boolean {
  const prototype: object = Object.getPrototypeOf(value);
  if (!valueClasses.has(prototype)) {
    const source = String(Reflect.getOwnPropertyDescriptor(prototype, "constructor")?.value);
    const compares = /(?<!\bthis\s*)\.#/.test(source) && !/\b(async|Promise|extends)\b/.test(source);
    valueClasses.set(prototype, compares);
  }
  return valueClasses.get(prototype)!;
}

/** The functions of an object by their keys, also the inherited ones. */
export function listMethods(value: object): readonly (string | symbol)[] {
  const keys: (string | symbol)[] = [];
  for (
    let owner = value;
    owner === value || Object.getPrototypeOf(owner) !== null;
    owner = Object.getPrototypeOf(owner)
  ) {
    for (const key of Reflect.ownKeys(owner)) {
      if (key !== "constructor" && typeof Reflect.getOwnPropertyDescriptor(owner, key)!.value === "function")
        keys.push(key);
    }
    if (Object.getPrototypeOf(owner) === null) break;
  }
  return keys;
}

/** What stands for a function, a promise or an object with methods on the other side; `undefined` for data. */
type Replace = (value: object, isData: () => boolean) => unknown;

/** Copies data, so that the receiver does not see later changes. `replace` sees every object first. */
export function copyWith(value: unknown, replace: Replace, seen?: Map<object, unknown>): unknown {
  if (!isObject(value)) return value;
  if (seen?.has(value) === true) return seen.get(value);
  const isCollection = Array.isArray(value) || types.isMap(value) || types.isSet(value);
  const replaced = replace(value, () => isCollection || (typeof value === "object" && listMethods(value).length === 0));
  if (replaced !== undefined) return replaced;
  const copies = seen ?? new Map<object, unknown>();
  const copy = (part: unknown): unknown => copyWith(part, replace, copies);
  if (types.isMap(value) || types.isSet(value)) {
    const made = types.isMap(value) ? new Map() : new Set();
    copies.set(value, made);
    for (const [key, part] of value.entries())
      made instanceof Map ? made.set(copy(key), copy(part)) : made.add(copy(part));
    return made;
  }
  const made: Record<string | symbol, unknown> = Array.isArray(value)
    ? Object.setPrototypeOf([], Object.getPrototypeOf(value))
    : Object.create(Object.getPrototypeOf(value));
  copies.set(value, made);
  const symbols = Object.getOwnPropertySymbols(value).filter((key) =>
    Object.prototype.propertyIsEnumerable.call(value, key),
  );
  for (const key of [...Object.keys(value), ...symbols]) {
    const part = copy(Reflect.get(value, key));
    if (key in made)
      Object.defineProperty(made, key, { value: part, writable: true, enumerable: true, configurable: true });
    else made[key] = part;
  }
  return made;
}

/** Copies plain data. Other objects are passed as they are. */
export function copyData(value: unknown): unknown {
  return copyWith(value, (part, isData) =>
    typeof part === "function" || !(Array.isArray(part) || isPlain(part) || (!isOpaque(part) && isData()))
      ? part
      : undefined,
  );
}
