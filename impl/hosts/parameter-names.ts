/** Finds the names of processes in parameters. The protocol says where they are, so no host has to guess. */
import type { NamePlace, Protocol } from "../../spec/protocol.ts";
import { HostError } from "./error.ts";

/** Parameters in which a list of processes may have names, and an object by process may have names as its keys. */
export type WithNames<T> = T extends readonly (infer Item)[]
  ? readonly (number extends Item ? Item | string : WithNames<Item>)[]
  : T extends object
    ? { readonly [Key in keyof T as number extends Key ? string : Key]: WithNames<T[Key]> }
    : T;

/** A text or a number that stands for a process. */
export interface Mention {
  readonly parameter: string;
  readonly name: string | number;
  /** A key is a text even if it was written as a number. */
  readonly isKey: boolean;
}

type Declaring = Pick<Protocol, "name" | "namesInParameters">;

const allPlaces: readonly unknown[] = ["keys", "values", "text"];

/**
 * Where a parameter names processes; `null` if the protocol does not say.
 *
 * @throws HostError `option` if it declares a place that no host knows
 */
export function findPlaces({ name, namesInParameters }: Declaring, parameter: string): readonly NamePlace[] | null {
  if (!Object.hasOwn(namesInParameters ?? {}, parameter)) return null;
  const declared = namesInParameters![parameter]!;
  const places = [declared].flat();
  if (places.every((place) => allPlaces.includes(place))) return places;
  const what = `namesInParameters of ${name} has ${parameter}: ${JSON.stringify(declared)}`;
  throw new HostError("option", `${what}\nGive "keys", "values" or "text", or a list of them.`);
}

/** The parameters with the result of `replace` in place of each mention of a process. */
export function replaceNames(
  protocol: Declaring,
  parameters: unknown,
  replace: (mention: Mention) => unknown,
): unknown {
  return mapEntries(parameters, (parameter, given) => {
    const places = findPlaces(protocol, parameter) ?? [];
    const replaceKey = (name: string): string => String(replace({ parameter, name, isKey: true }));
    const replaceValue = (name: string | number): unknown => replace({ parameter, name, isKey: false });
    const value = places.includes("values") ? replaceValues(given, replaceValue) : given;
    return [parameter, places.includes("keys") ? mapEntries(value, (key, each) => [replaceKey(key), each]) : value];
  });
}

/** Each mention of a process in the parameters. */
export function listMentions(protocol: Declaring, parameters: unknown): readonly Mention[] {
  const mentions: Mention[] = [];
  replaceNames(protocol, parameters, (mention) => {
    mentions.push(mention);
    return mention.name;
  });
  return mentions;
}

/** Whether a value keeps its content outside its fields, so that no name in it is replaced. */
export function isCollection(value: unknown): value is ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> {
  return value instanceof Map || value instanceof Set;
}

/** A text or a number in a field stays, as in `{ phase1: "majorities" }` or `{ term: 1 }`. */
function replaceValues(value: unknown, replace: (name: string | number) => unknown): unknown {
  if (typeof value === "string" || typeof value === "number") return replace(value);
  if (Array.isArray(value)) return value.map((item) => replaceValues(item, replace));
  return mapEntries(value, (key, each) => [key, typeof each === "object" ? replaceValues(each, replace) : each]);
}

/** Returns the value itself if it is no object, or if nothing changes. */
function mapEntries(value: unknown, change: (key: string, each: unknown) => readonly [string, unknown]): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const before = Object.entries(value);
  const after = before.map(([key, each]) => change(key, each));
  const isSame = after.every(([key, each], place) => key === before[place]![0] && each === before[place]![1]);
  return isSame ? value : Object.fromEntries(after);
}
