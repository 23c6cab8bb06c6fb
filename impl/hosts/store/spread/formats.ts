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

export function formatReport({ lease, seen, keys, held, refused }: Report): readonly unknown[] {
  return [{ lease, seen }, keys, held, refused];
}

export function parseReport([head, keys, held, refused]: readonly unknown[]): Report | undefined {
  const { lease, seen } = Object(head);
  const hasLists = Array.isArray(keys) && Array.isArray(held) && Array.isArray(refused);
  return hasLists && typeof lease === "string" && typeof seen === "number"
    ? { lease, seen, keys, held, refused }
    : undefined;
}
