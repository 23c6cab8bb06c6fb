/** The assignment and the reports as the parts of documents. What seldom changes has a part of its own. */
import { type Assignment, type Entry, emptyAssignment, type Report } from "./reducer/vocabulary.ts";

type Row = readonly [home: number | null, owner: number | null, epoch: number, isRevoked: boolean];

export function formatAssignment({ epoch, members, entries }: Assignment): readonly unknown[] {
  const rows = entries.map((entry): Row => [entry.home, entry.owner, entry.epoch, entry.isRevoked]);
  return [epoch, entries.map(({ key }) => key), members, rows];
}

/** Digests protect the content of each part. So this only checks that the parts are those of an assignment. */
export function parseAssignment(values: readonly unknown[]): Assignment | undefined {
  if (values.length === 0) return emptyAssignment;
  const [epoch, keys, members, rows] = values;
  if (typeof epoch !== "number" || !Array.isArray(keys) || !Array.isArray(members) || !Array.isArray(rows))
    return undefined;
  if (rows.length !== keys.length || !rows.every(Array.isArray)) return undefined;
  const entries = rows.map(
    (row, at): Entry => ({ key: keys[at], home: row[0], owner: row[1], epoch: row[2], isRevoked: row[3] }),
  );
  return { epoch, members, entries };
}

/**
 * A report is a list of keys, and a digit for each: the sum of 1 if it is accepted, 2 if held, and 4 if refused. So the
 * long list stays the same while keys move.
 *
 * @param before - the parts of the last report. A process that is giving up all keys keeps that list, too
 */
export function formatReport(
  { lease, seen, isNew, keys, held, refused }: Report,
  before: readonly unknown[],
): readonly unknown[] {
  const kept: readonly string[] = keys.length === 0 && Array.isArray(before[1]) ? before[1] : [];
  const digits = new Map(kept.map((key) => [key, 0]));
  for (const [at, list] of [keys, held, refused].entries()) {
    for (const key of list) digits.set(key, (digits.get(key) ?? 0) + 2 ** at);
  }
  return [
    { lease, seen, isNew },
    digits.size === keys.length ? keys : [...digits.keys()],
    [...digits.values()].join(""),
  ];
}

export function parseReport([head, list, digits]: readonly unknown[]): Report | undefined {
  const { lease, seen, isNew } = Object(head);
  if (typeof lease !== "string" || typeof seen !== "number" || !Array.isArray(list) || typeof digits !== "string")
    return undefined;
  const select = (bit: number): readonly string[] => list.filter((_, at) => (digits.charCodeAt(at) & bit) !== 0);
  // Reports with the same list share one array, which makes them quick to compare.
  return { lease, seen, isNew, keys: /[0246]/.test(digits) ? select(1) : list, held: select(2), refused: select(4) };
}
