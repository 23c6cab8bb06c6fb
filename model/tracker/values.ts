/** Copies a value, and gives each of its numbers its place. */
import { types } from "node:util";
import { type Place, roots } from "./places.ts";
import { isSealed } from "./sealed.ts";

/** Makes the collections of a copy, from parts that are already copied. */
export interface Maker {
  list(items: readonly unknown[], place: Place): unknown;
  object(fields: readonly (readonly [string, unknown])[], place: Place): unknown;
  set(members: readonly unknown[], place: Place): unknown;
  map(entries: readonly (readonly [unknown, unknown])[], place: Place): unknown;
}

/** Makes ordinary values. */
export const plainMaker: Maker = {
  list: (items) => items,
  object: (fields) => Object.fromEntries(fields),
  set: (members) => new Set(members),
  map: (entries) => new Map(entries),
};

/** Gives what stands in the copy for a plain or a sealed number. */
export type Replace = (number: unknown, place: Place) => unknown;

/** A copy of a value in which each number is replaced. The value may belong to the realm of the tracked copy. */
export function mapNumbers(value: unknown, at: Place, replace: Replace, maker: Maker = plainMaker): unknown {
  if (isNumber(value)) return replace(value, at);
  if (typeof value !== "object" || value === null) return value;
  const place = at === roots.message ? at.within(`(${findType(value)})`) : at;
  const copy = (part: unknown, within: Place): unknown => mapNumbers(part, within, replace, maker);
  if (Array.isArray(value)) {
    const items: unknown[] = [];
    for (const item of value) items.push(copy(item, place.within(isNumber(item) ? `[${items.length}]` : "[]")));
    return maker.list(items, place);
  }
  if (types.isSet(value)) {
    const members = Array.from(value, (member) => copy(member, place.within("[keys]")));
    return maker.set(members, place);
  }
  if (types.isMap(value)) {
    const copyEntry = ([key, part]: readonly [unknown, unknown]) =>
      [copy(key, place.within("[keys]")), copy(part, place.within("[]"))] as const;
    return maker.map(Array.from(value, copyEntry), place);
  }
  const fields = Object.entries<unknown>(value as Record<string, unknown>);
  for (const field of fields) field[1] = copy(field[1], place.at(field[0]));
  return maker.object(fields, place);
}

/**
 * No epoch is this high, and nor is a number that the code computes from one. So `Number.MAX_SAFE_INTEGER` can stand for
 * "never". A protocol that begins with a high epoch must leave room for that: see {@link mostFirstEpoch}.
 */
export const beyondEpochs: number = 2 ** 52;

/** In place of a period: the epoch of `leadership` is opaque. No claim may read it. */
export const opaque = 0;

/** The longest period. */
export const mostPeriod: number = 2 ** 10;

/** With the longest period, this is still only half of the way. It has room for a time in milliseconds. */
export const mostFirstEpoch: number = beyondEpochs / mostPeriod / 2;

/** Whether a number is an epoch if its place holds epochs. Any other one, such as -1 for "none", stays as it is. */
export function mayBeEpoch(number: unknown): number is number {
  return Number.isInteger(number) && (number as number) >= 0 && (number as number) < beyondEpochs;
}

function isNumber(value: unknown): boolean {
  return typeof value === "number" || isSealed(value);
}

/** The type of a message, under the usual keys; an empty text if it has none. */
function findType(value: object): string {
  const { type, kind, tag, 0: first } = value as Readonly<Record<string, unknown>>;
  return [type, kind, tag, first].find((one) => typeof one === "string") ?? "";
}
