/**
 * The values of a protocol beyond JSON: sets, maps, and fields that are `undefined`. The model checker and the hosts
 * share these functions, so that both give a reducer the same values.
 */

type Fields = Readonly<Record<string, unknown>>;

/**
 * A state, a message or a durable value as JSON data. A `Set` becomes `{ "$Set": [member, …] }`, and a `Map` becomes
 * `{ "$Map": [[key, value], …] }`, both in their order. Traces, logs and frames have this form.
 *
 * @returns the value itself if it has no set and no map
 *
 * @example
 * ```ts
 * import { fromJson, toJson } from "interregnum";
 *
 * JSON.stringify(toJson({ votes: new Set([2, 1]) })); // '{"votes":{"$Set":[2,1]}}'
 * fromJson({ $Set: [2, 1] }) instanceof Set; // true
 * ```
 */
export function toJson(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Set) return { $Set: [...value].map(toJson) };
  if (value instanceof Map) return { $Map: [...value].map(toJson) };
  return mapParts(value, toJson);
}

/** The reverse of {@link toJson}: JSON data with its sets and maps restored. */
export function fromJson(data: unknown): unknown {
  if (typeof data !== "object" || data === null) return data;
  const tag = findTag(data);
  if (tag === null) return mapParts(data, fromJson);
  const parts = ((data as Fields)[tag] as readonly unknown[]).map(fromJson);
  return tag === "$Set" ? new Set(parts) : new Map(parts as readonly (readonly [unknown, unknown])[]);
}

/** The key of an object that stands for a set or a map in JSON; `null` for any other object. */
export function findTag(data: object): "$Set" | "$Map" | null {
  const { $Set: members, $Map: pairs } = data as Fields;
  const isMap = Array.isArray(pairs) && pairs.every((pair) => Array.isArray(pair) && pair.length === 2);
  if (!(isMap || Array.isArray(members)) || Object.keys(data).length !== 1) return null;
  return isMap ? "$Map" : "$Set";
}

/**
 * A value as the checker stores it: without the fields that are `undefined`, and with 0 for -0. It is the value itself if
 * nothing changes.
 *
 * @param clean - objects that are known to have none. A step keeps most of a state, and these parts are not read again.
 */
export function dropUndefined<T>(value: T, clean: WeakSet<object> = new WeakSet()): T {
  if (Object.is(value, -0)) return 0 as T;
  if (typeof value !== "object" || value === null || clean.has(value)) return value;
  // It is added before its parts are read, because it may contain itself.
  clean.add(value);
  const drop = (part: unknown): unknown => dropUndefined(part, clean);
  let result: object;
  if (value instanceof Map) {
    const pairs = [...value];
    const dropped = mapParts(pairs, drop) as typeof pairs;
    result = dropped === pairs ? value : new Map(dropped);
  } else {
    result = mapParts(value, drop);
    if (isPlainObject(result) && Object.values(result).includes(undefined)) {
      const copy: Record<string, unknown> = { ...result };
      for (const key of Object.keys(copy)) if (copy[key] === undefined) delete copy[key];
      result = copy;
    }
  }
  if (result !== value) clean.delete(value);
  return result as T;
}

/** JSON with sorted keys, so that equal data has the same text. Stored checksums depend on these bytes. */
export function writeSorted(data: unknown): string {
  return JSON.stringify(data, (_, part: unknown) =>
    typeof part === "object" && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}

/** Whether two plain values are equal. The order of keys does not count, and a field that is `undefined` is absent. */
export function isEqual(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  if (isCollection(one) || isCollection(other)) return isEqual(toJson(one), toJson(other));
  const isShared = (key: string): boolean => isEqual(Reflect.get(one, key), Reflect.get(other, key));
  return Object.keys(one).every(isShared) && Object.keys(other).every((key) => key in one || isShared(key));
}

function isCollection(value: object): boolean {
  return value instanceof Set || value instanceof Map;
}

/** Whether a value is an object of no class. One from another realm has another `Object.prototype`. */
export function isPlainObject(value: unknown): value is Fields {
  if (typeof value !== "object" || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** An array or a plain object with its parts changed. It is copied only if one differs. Instances of classes stay. */
function mapParts(value: object, change: (part: unknown) => unknown): object {
  if (Array.isArray(value)) {
    const parts = value.map((part) => change(part));
    return parts.every((part, i) => Object.is(part, value[i])) ? value : parts;
  }
  if (!isPlainObject(value)) return value;
  let result = value;
  for (const key of Object.keys(value)) {
    const part = change(value[key]);
    // An assignment to the key `__proto__` would set the prototype.
    if (!Object.is(part, value[key])) result = { ...result, [key]: part };
  }
  return result;
}
