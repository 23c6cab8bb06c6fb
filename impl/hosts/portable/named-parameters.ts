/**
 * Names of processes in `parameters`. A reducer knows only numbers, so it would ignore `priority: { "web-0": 5 }`.
 *
 * A text that equals a name need not mean the process, and a reducer may read names itself. Only the protocol knows, so
 * its `namesInParameters` decides:
 *
 * - In a place that it declares, a name becomes its number. Any other text is refused, like a number that is no process.
 * - In a parameter that it declares as `text`, a name stays.
 * - Anywhere else a name is refused.
 */

import type { Protocol } from "../../../spec/protocol.ts";
import { HostError } from "../error.ts";
import { findPlaces, isCollection, listMentions, type Mention, replaceNames } from "../parameter-names.ts";
import { numberOf } from "./names.ts";

/**
 * The parameters with numbers in place of names.
 *
 * @param listed - the names or numbers of all processes
 * @throws HostError `option`
 */
export function numberParameters(protocol: Protocol, given: unknown, listed: readonly string[]): unknown {
  const parameters = replaceNames(protocol, given, (mention) => findNumber(mention, listed));
  const names = listed.filter((name) => !isNumeral(name));
  if (names.length === 0) return parameters;
  const isRecord = Object(parameters) === parameters && !Array.isArray(parameters);
  const parts = isRecord ? Object.entries(parameters as object) : [["", parameters] as const];
  for (const [parameter, value] of parts) {
    const places = findPlaces(protocol, parameter);
    // `ignored-parameters.ts` refuses these.
    if (isCollection(value) && places !== null && places.length > 0) continue;
    // Parameters that the protocol does not describe may themselves be an object by process.
    const name = findName(places === null ? [parameter, value] : value, names);
    if (name !== undefined && !places?.includes("text")) throw describeUnread(protocol.name, parameter, name);
  }
  return parameters;
}

function findNumber({ name }: Mention, listed: readonly string[]): unknown {
  return listed.map(numberOf).includes(numberOf(name)) ? numberOf(name) : name;
}

/** The error about a name that is no process; `null` if there is none. An algorithm would only ask for a number. */
export function describeMisspeltName(
  protocol: Protocol,
  numbered: unknown,
  listed: readonly string[],
): HostError | null {
  const misspelt = listMentions(protocol, numbered).find(({ name }) => typeof name === "string" && !isNumeral(name));
  if (misspelt === undefined) return null;
  const what = `parameters.${misspelt.parameter} names ${JSON.stringify(misspelt.name)}, which is no process`;
  return new HostError("option", `createElector: ${what}\nGive one of ${listed.join(", ")}.`);
}

function isNumeral(name: string): boolean {
  return numberOf(name) === Number(name);
}

/** The first of these names that is a key or a text anywhere in a value. */
function findName(value: unknown, names: readonly string[], seen: Set<unknown> = new Set()): string | undefined {
  if (typeof value !== "object" || value === null) return names.find((name) => name === value);
  if (seen.has(value)) return undefined;
  seen.add(value);
  const parts: readonly unknown[] = isCollection(value) ? [...value] : Object.entries(value).flat();
  return parts.map((part) => findName(part, names, seen)).find((name) => name !== undefined);
}

function describeUnread(protocol: string, parameter: string, name: string): HostError {
  const shown = JSON.stringify(name);
  const path = parameter === "" || parameter === name ? "parameters" : `parameters.${parameter}`;
  const what = `${path} has the name ${shown}, but ${protocol} knows processes only by their numbers`;
  const key = /^[a-z_$][\w$]*$/i.test(parameter) ? parameter : JSON.stringify(parameter);
  const remedy = `Write numberOf(${shown}), or add ${key}: "keys" or "values" to the protocol's namesInParameters. If the protocol wants the text, add ${key}: "text".`;
  return new HostError("option", `createElector: ${what}\n${remedy}`);
}
