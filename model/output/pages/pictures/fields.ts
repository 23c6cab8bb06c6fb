/** The fields of messages and states that a sequence diagram shows. */
import { findTag, isEqual, toJson } from "../../../../spec/values.ts";
import { headingOf, inWords } from "../../text/values.ts";
import { printable } from "../../text/words.ts";

/** An old value with more letters is left out, and only the new one is shown. */
const mostOldLetters = 14;

/**
 * Chooses the fields that matter in a run: those that are filled in at least one of its messages.
 *
 * @param always - the names of fields that are shown even then
 * @returns a function that lists what a message carries, such as `term 1` and `not voteGranted`
 */
export function chooseCarried(
  messages: readonly unknown[],
  always: readonly string[],
): (message: unknown) => readonly string[] {
  const filled = messages.flatMap(listContent).filter(([, value]) => !isEmpty(value));
  const shown = new Set([...always, ...filled.map(([name]) => name)]);
  return (message) =>
    listContent(message)
      .filter(([name]) => shown.has(name))
      .map(([name, value]) => {
        if (typeof value === "boolean") return printable(value ? name : `not ${name}`);
        return `${printable(name)} ${inWords(value)}`;
      });
}

/** The fields that a step has changed, such as `term: 0 → 1`. */
export function listChanged(before: unknown, after: unknown): readonly string[] {
  return compare(toJson(before), toJson(after), []);
}

function compare(before: unknown, after: unknown, path: readonly string[]): readonly string[] {
  if (isEqual(before, after)) return [];
  if (isRecord(before) && isRecord(after)) {
    // A new role explains why fields are gone, or have come empty.
    const isNewRole = before["role"] !== after["role"];
    return Object.keys({ ...after, ...before })
      .filter((name) => !isNewRole || (name in after && (name in before || !isEmpty(after[name]))))
      .flatMap((name) => compare(before[name], after[name], [...path, name]));
  }
  const now = after === undefined ? "gone" : inWords(after);
  const showsOld = before !== undefined && inWords(before).length <= mostOldLetters;
  return [`${printable(path.join(".")) || "state"}: ${showsOld ? `${inWords(before)} → ${now}` : now}`];
}

/** The fields of a message that its heading does not show. */
function listContent(message: unknown): readonly (readonly [name: string, value: unknown])[] {
  const heading = headingOf(message);
  const plain = toJson(message);
  if (!isRecord(plain) || heading === inWords(message)) return [];
  return Object.entries(plain).filter(([, value]) => value !== undefined && inWords(value) !== heading);
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value) && findTag(value) === null;
}

/** Whether a value says nothing as long as it stays so. `false` says something: it may refuse a vote. */
function isEmpty(value: unknown): boolean {
  if (isRecord(value)) return Object.values(value).every(isEmpty);
  return Array.isArray(value) ? value.length === 0 : (value ?? 0) === 0;
}
