/** Plain data in words: messages, states and their changes. */

import { findTag, fromJson, isEqual, toJson } from "../../../spec/values.ts";
import { shortened } from "./layout.ts";
import { printable } from "./words.ts";

/** The fields that contain the type of a value. The first one that exists becomes its heading. */
const headings = ["type", "kind", "role"] as const;

/** The maximum width of a single value in columns. A longer one loses its middle; `--json` has all of it. */
const valueColumnsMax = 240;

/**
 * A plain value in words.
 *
 * @remarks
 * `{ type: "Vote", term: 1, granted: true }` is `Vote {term 1, granted}`.
 */
export function inWords(value: unknown): string {
  return shortened(printable(written(toJson(value))), valueColumnsMax);
}

/** The name of a value without its fields, such as `Vote`; the whole value if it has no name. */
export function headingOf(value: unknown): string {
  const heading = isRecord(value) ? headings.find((key) => typeof value[key] === "string") : undefined;
  return heading === undefined ? inWords(value) : inWords((value as Readonly<Record<string, unknown>>)[heading]);
}

function written(value: unknown): string {
  if (typeof value === "string") return isWord(value) ? value : JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(written).join(", ")}]`;
  if (typeof value !== "object" || value === null) return String(value);
  if (!isRecord(value)) return writeCollection(fromJson(value) as Set<unknown> | Map<unknown, unknown>);
  const heading = headings.find((key) => typeof value[key] === "string" && isWord(value[key]));
  const fields = Object.entries(value)
    .filter(([key, part]) => key !== heading && part !== undefined)
    .map(([key, part]) => field(key, part));
  if (heading === undefined) return `{${fields.join(", ")}}`;
  return fields.length === 0 ? String(value[heading]) : `${value[heading]} {${fields.join(", ")}}`;
}

function writeCollection(collection: Set<unknown> | Map<unknown, unknown>): string {
  if (collection instanceof Set) return `Set {${[...collection].map(written).join(", ")}}`;
  return `Map {${[...collection].map(([key, part]) => `${written(key)}: ${written(toJson(part))}`).join(", ")}}`;
}

function field(key: string, value: unknown): string {
  const name = /^[\p{L}_$][\p{L}\p{N}_$]*$/u.test(key)
    ? key
    : `${/^[\p{L}\p{N}_.-]+$/u.test(key) ? key : JSON.stringify(key)}:`;
  if (value === true && !name.endsWith(":")) return name;
  if (value === false && !name.endsWith(":")) return `not ${name}`;
  return `${name} ${written(value)}`;
}

/** Whether a string needs no quotation marks: it cannot be confused with a number, a boolean or null. */
function isWord(text: string): boolean {
  return /^[\p{L}\p{N}_.'-]+$/u.test(text) && !/^(-?[\d.]+|true|false|null|undefined)$/.test(text);
}

/**
 * The changes from one state to the next, field by field.
 *
 * @returns an entry for each changed field, such as `term: 1 → 2`; empty if nothing changed
 */
export function changes(before: unknown, after: unknown, path: string = ""): readonly string[] {
  return listChanges(toJson(before), toJson(after), path);
}

function listChanges(before: unknown, after: unknown, path: string): readonly string[] {
  if (isEqual(before, after)) return [];
  const name = path === "" ? "state" : printable(path);
  if (before === undefined) return [`${name}: ${inWords(after)} (new)`];
  if (after === undefined) return [`${name}: ${inWords(before)} → gone`];
  if (!isRecord(before) || !isRecord(after)) return [`${name}: ${inWords(before)} → ${inWords(after)}`];
  // The type of the state comes first, because it explains which fields were added and removed.
  const present = headings.filter((key) => key in before || key in after);
  const keys = [...new Set([...present, ...Object.keys(before), ...Object.keys(after)])];
  return keys.flatMap((key) => listChanges(before[key], after[key], path === "" ? key : `${path}.${key}`));
}

/** Whether JSON data has fields. A set or a map has none. */
function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value) && findTag(value) === null;
}
