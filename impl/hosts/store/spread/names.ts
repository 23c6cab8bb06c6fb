/** Tells the records of `spread` from those of elections. */
import type { StoredRecord } from "../store.ts";

/** Whether this is the name of a seat, a report or a page. */
export function belongsToSpread(name: string): boolean {
  return /\.spread(\.(seat-|report-|\d[ab])\d+)+$/.test(name);
}

/** Whether this is an assignment. An election may have such a name too, but it always has a lease. */
export function isRootOfSpread(name: string, { leaseMs }: StoredRecord): boolean {
  return name.endsWith(".spread") && leaseMs === 0;
}
