/** Small helpers for texts: lists, numbers and the nearest name. */
import { findMeant } from "../../../spec/spelling.ts";

/** A number with separated thousands, such as `2,255,243`. */
export function grouped(value: number): string {
  return String(value).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** A count in at most six columns, such as `98,765`, `123k` or `1.28M`. */
export function short(count: number): string {
  if (grouped(count).length <= 6) return grouped(count);
  return count < 1e6 ? `${Math.round(count / 1e3)}k` : `${(count / 1e6).toFixed(2)}M`;
}

/** A count with its unit, such as `1 state`, `3 states` or `2 losses`. */
export function counted(count: number, one: string, many: string = `${one}s`): string {
  return `${grouped(count)} ${count === 1 ? one : many}`;
}

/** Makes foreign text safe to print: characters that would move the cursor or change colours are escaped. */
export function printable(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** The text with a capital first letter. */
export function capitalize(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** A list in words, such as `1`, `1 and 2` or `1, 2 and 3`. */
export function listed(parts: readonly (string | number)[], last: "and" | "or" = "and"): string {
  if (parts.length < 2) return parts.join("");
  return `${parts.slice(0, -1).join(", ")} ${last} ${parts.at(-1)}`;
}

/** The form of `name` that users can type: lower case, with a hyphen for everything that is no letter and no digit. */
export function plainName(name: string): string {
  return name
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "");
}

/** If there are more names than this, only the similar one is suggested. */
const longList = 20;

/** The advice for an unknown name: a similar one, and the list of all names. */
export function insteadOf(typed: string, names: readonly string[], what: string): string {
  const near = findMeant(typed, names);
  const all = names.length === 0 ? `There are no ${what}.` : `The ${what}: ${names.map(quoted).join(", ")}.`;
  if (near === undefined) return all;
  return `Did you mean ${quoted(near)}?${names.length > longList ? "" : ` ${all}`}`;
}

/** Puts a name of several words into quotation marks that work in a shell. */
function quoted(name: string): string {
  return printable(name.includes(" ") ? `"${name}"` : name);
}

/** Leaves out the middle of a text of more than 3,000 characters. A message may quote a damaged file of any size. */
export function abridge(text: string): string {
  return text.length <= 3000 ? text : `${text.slice(0, 1500)} … ${text.slice(-500)}`;
}
