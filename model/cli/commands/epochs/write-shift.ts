/** Writes the code that shifts the epochs in values, from examples of these values. It is JavaScript and TypeScript. */
import { isPlainObject } from "../../../../spec/values.ts";
import { printable } from "../../../output/text/words.ts";

type Fields = Readonly<Record<string, unknown>>;

/** A part of a value, with what it was in the examples. */
export interface Place {
  /** Its name for the user, such as `state.log[].term`. */
  readonly name: string;
  /** The expression that reads it. */
  readonly expression: string;
  readonly values: readonly unknown[];
}

/** Whether the numbers in a place are epochs. It is also called with the sizes of collections, which never are. */
export type IsEpoch = (name: string, numbers: readonly number[], isSize?: true) => boolean;

/** The expression for a place with its epochs shifted; its own `expression` if it has none. */
export function writeShift(place: Place, isEpoch: IsEpoch): string {
  const { expression, values } = place;
  const isOnlyNull = values.every((value) => value === null || typeof value === "object");
  const hasLists = values.some(Array.isArray);
  const testsOfObject = [
    ...(isOnlyNull ? [] : [`typeof ${expression} === "object"`]),
    ...(values.includes(null) ? [`${expression} !== null`] : []),
    ...(hasLists ? [`!Array.isArray(${expression})`] : []),
  ];
  const kinds = [
    [(value: unknown) => typeof value === "number", `typeof ${expression} === "number"`, writeNumber],
    [Array.isArray, `Array.isArray(${expression})`, writeArray],
    [(value: unknown) => value instanceof Set, `${expression} instanceof Set`, writeSet],
    [(value: unknown) => value instanceof Map, `${expression} instanceof Map`, writeMap],
    [isPlainObject, testsOfObject.join(" && ") || `${expression}.constructor === Object`, writeObject],
  ] as const;
  return kinds.reduce((otherwise: string, [isOfKind, test, write]) => {
    const some = values.filter((value) => isOfKind(value));
    const shifted = some.length === 0 ? expression : write({ ...place, values: some }, isEpoch);
    if (shifted === expression) return otherwise;
    return some.length === values.length ? shifted : `${test} ? ${shifted} : ${otherwise}`;
  }, expression);
}

/** The same with a case for each type of message, since one field may be an epoch in only some of them. */
export function writeShiftByType(place: Place, isEpoch: IsEpoch): string {
  const values = place.values as readonly (Fields | null)[];
  const isTag = (key: string): boolean =>
    values.every((value) => typeof value === "object" && typeof value?.[key] === "string");
  const tag = ["type", "kind", ...Object.keys(values[0] ?? {})].find(isTag);
  if (tag === undefined) return writeShift(place, isEpoch);
  return [...new Set(values.map((value) => value![tag] as string))].reduce((otherwise, type) => {
    const some = values.filter((value) => value![tag] === type);
    const shifted = writeShift({ ...place, name: `${place.name} ${quote(type)}`, values: some }, isEpoch);
    if (shifted === place.expression) return otherwise;
    return `${place.expression}${writeAccess(tag)} === ${quote(type)} ? ${shifted} :\n${otherwise}`;
  }, place.expression);
}

/** A negative number stands for “no epoch”. */
function writeNumber({ name, expression, values }: Place, isEpoch: IsEpoch): string {
  const numbers = values as readonly number[];
  if (!isEpoch(name, numbers)) return expression;
  return numbers.some((number) => number < 0)
    ? `${expression} < 0 ? ${expression} : shift(${expression})`
    : `shift(${expression})`;
}

/** An array is a tuple if it always has the same length, and its elements need different code. */
function writeArray(place: Place, isEpoch: IsEpoch): string {
  const lists = place.values as readonly (readonly unknown[])[];
  const first = lists[0]!;
  if (first.length > 0 && lists.every(({ length }) => length === first.length)) {
    const parts = first.map((_, i) => enter(place, String(i)));
    const [each, ...others] = new Set(parts.map((part) => writeShift({ ...part, expression: "each" }, isEpoch)));
    if (others.length === 0) return each === "each" ? place.expression : writeMapping(place.expression, "each", each!);
    return `[${parts.map((part) => writeShift(part, isEpoch)).join(", ")}]`;
  }
  const each = writeElement(place, lists, isEpoch);
  return each === "each" ? place.expression : writeMapping(place.expression, "each", each);
}

function writeSet(place: Place, isEpoch: IsEpoch): string {
  const lists = place.values.map((set) => [...(set as Set<unknown>)]);
  const each = writeElement(place, lists, isEpoch);
  return each === "each" ? place.expression : `new Set(${writeMapping(`[...${place.expression}]`, "each", each)})`;
}

function writeMap(place: Place, isEpoch: IsEpoch): string {
  const maps = place.values as readonly Map<unknown, unknown>[];
  const keys = maps.flatMap((map) => [...map.keys()]);
  const lists = maps.map((map) => [...map.values()]);
  const key = writeShift({ name: `${place.name}.keys()`, expression: "key", values: keys }, isEpoch);
  const each = writeElement(place, lists, isEpoch);
  if (key === "key" && each === "each") return place.expression;
  return `new Map(${writeMapping(`[...${place.expression}]`, "[key, each]", `[${key}, ${each}]`)})`;
}

function writeObject(place: Place, isEpoch: IsEpoch): string {
  const { expression } = place;
  const objects = place.values as readonly Fields[];
  const keys = [...new Set(objects.flatMap(Object.keys))];
  // The keys are processes, and the code must be right for any number of them.
  if (keys.every(isIndex)) {
    const each = writeElement(place, objects.map(Object.values), isEpoch);
    if (each === "each") return expression;
    return `Object.fromEntries(${writeMapping(`Object.entries(${expression})`, "[key, each]", `[key, ${each}]`)})`;
  }
  const fields = keys.flatMap((key) => {
    const part = enter(place, key);
    const shifted = writeShift(part, isEpoch);
    if (shifted === part.expression) return [];
    const field = `${isName(key) ? key : `[${quote(key)}]`}: ${shifted}`;
    if (part.values.length === objects.length) return [field];
    // TypeScript needs the first test for a union, and the second for an optional field.
    return [`...(${quote(key)} in ${expression} && ${part.expression} !== undefined && ${writeBraces([field])})`];
  });
  return fields.length === 0 ? expression : writeBraces([`...${expression}`, ...fields]);
}

/** The expression for an element of a collection, which is called `each`. */
function writeElement({ name }: Place, lists: readonly (readonly unknown[])[], isEpoch: IsEpoch): string {
  const sizes = lists.map(({ length }) => length);
  isEpoch(`the size of ${name}`, sizes, true);
  return writeShift({ name: `${name}[]`, expression: "each", values: lists.flat() }, isEpoch);
}

/** The function gets a line of its own: long lines are wrapped for the terminal, and none may begin with `=>`. */
function writeMapping(list: string, parameter: string, body: string): string {
  return `${list}.map(\n  (${parameter}) => ${asBody(body).replaceAll("\n", "\n  ")},\n)`;
}

function enter({ name, expression, values }: Place, key: string): Place {
  const having = (values as readonly Fields[]).filter((value) => Object.hasOwn(value, key));
  const access = writeAccess(key);
  return { name: name + access, expression: expression + access, values: having.map((value) => value[key]) };
}

function writeAccess(key: string): string {
  return isName(key) ? `.${key}` : `[${isIndex(key) ? key : quote(key)}]`;
}

/** In an object literal, a bare `__proto__` would set the prototype. */
function isName(key: string): boolean {
  return /^[A-Za-z_$][\w$]*$/.test(key) && key !== "__proto__";
}

function isIndex(key: string): boolean {
  return /^(0|[1-9]\d*)$/.test(key);
}

function quote(text: string): string {
  return printable(JSON.stringify(text));
}

/** An object literal; on one line if it is short. */
export function writeBraces(members: readonly string[]): string {
  const line = `{ ${members.join(", ")} }`;
  if (line.length <= 44 && !line.includes("\n")) return line;
  return ["{", ...members.map((member) => `  ${member.replaceAll("\n", "\n  ")},`), "}"].join("\n");
}

/** An expression as the body of an arrow function. */
export function asBody(expression: string): string {
  return expression.startsWith("{") ? `(${expression})` : expression;
}
