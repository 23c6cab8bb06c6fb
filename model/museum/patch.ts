import { diffArrays } from "diff";
import { InputError } from "../checker/index.ts";

/** A change of a text: a piece that occurs exactly once, and its replacement. */
export type Replacement = readonly [from: string, to: string];

/**
 * Replaces pieces of a text, one after the other.
 *
 * @param where - the name of the text, for the error message
 * @throws InputError `museum-patch` if a piece does not occur exactly once
 */
export function patched(text: string, replacements: readonly Replacement[], where: string): string {
  return replacements.reduce((before, [from, to]) => {
    const found = before.split(from).length - 1;
    if (found === 1) return before.replace(from, () => to);
    const how = found === 0 ? "no longer stands" : `stands ${found} times`;
    throw new InputError(
      "museum-patch",
      `the text “${from}” ${how} in ${where}\nThe file has changed since the exhibit was made: bring the exhibit's replacements in line with it.`,
    );
  }, text);
}

/** A line of a difference: kept, removed or added. `gap` stands for lines that were left out. */
export interface DiffLine {
  readonly kind: "kept" | "removed" | "added" | "gap";
  readonly text: string;
}

/**
 * The difference between two texts, line by line, with some equal lines around it.
 *
 * @param context - how many equal lines to keep before and after each difference: an integer of at least 0
 */
export function difference(before: string, after: string, context: number): readonly DiffLine[] {
  const all = diffArrays(before.split("\n"), after.split("\n")).flatMap(({ added, removed, value }) =>
    value.map((text): DiffLine => ({ kind: added ? "added" : removed ? "removed" : "kept", text })),
  );
  const isNear = all.map((_, i) => all.slice(Math.max(0, i - context), i + context + 1).some((l) => l.kind !== "kept"));
  return all.flatMap((line, i): readonly DiffLine[] => {
    if (isNear[i]) return [line];
    const isBetween = isNear.slice(0, i).includes(true) && isNear.slice(i).includes(true);
    return isBetween && isNear[i - 1] ? [{ kind: "gap", text: "" }] : [];
  });
}
