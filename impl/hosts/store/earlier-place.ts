/**
 * Version 0.1.0-6bd1388 ignored `select` on a client of Redis, and the hooks of a pool of PostgreSQL. So during an
 * upgrade from it, the old processes elect in another place than the new ones.
 *
 * Until the new place has a record, the record in the earlier place stands for it: a process waits until that has not
 * changed for two leases, and continues with its epoch. An old process needs only one lease to take it. The earlier
 * place is never written, since it may belong to another program.
 *
 * Each look there takes a new connection. So if it has no record, the next look comes only before the first write.
 */
import { HostError } from "../portable/error.ts";
import { isJob } from "./once/job-record.ts";
import { belongsToSpread, isRootOfSpread } from "./spread/names.ts";
import type { Store, StoredRecord } from "./store.ts";

/** The place in which version 0.1.0-6bd1388 kept its records. */
export interface EarlierPlace {
  /** Its store; `null` if it is the same place. */
  open(): Store | null;
  /** Whether an error says that version 0.1.0-6bd1388 cannot have used it. */
  isUnused(error: HostError): boolean;
  /** The place in words, and how to name the new one so that the earlier one does not count. */
  readonly words: string;
  readonly remedy: string;
}

const mark = "earlier ";

/** A store that respects live records in an earlier place. */
export function respectEarlierPlace(store: Store, place: EarlierPlace): Store {
  /** The elections that have had a record in the new place. */
  const moved = new Set<string>();
  /** The first version of each record in the earlier place. */
  const first = new Map<string, string>();
  /** The elections that had no record in either place, and whether a read has relied on that since. */
  const missing = new Map<string, "just seen" | "assumed">();
  const warnings: Error[] = [];
  let hasWarned = false;

  async function readEarlier(election: string, signal: AbortSignal): Promise<StoredRecord | null> {
    const earlier = place.open();
    earlier?.retain?.();
    try {
      const record = (await earlier?.read(election, signal)) ?? null;
      // That release had neither jobs nor spreads, so these belong to another program or tenant.
      return record === null || isJob(election, record) || isRootOfSpread(election, record) ? null : record;
    } catch (error) {
      if (error instanceof HostError && (error.code === "record" || place.isUnused(error))) return null;
      throw error;
    } finally {
      earlier?.close?.();
    }
  }

  async function read(election: string, signal: AbortSignal): Promise<StoredRecord | null> {
    const own = await store.read(election, signal);
    for (const warning of store.warnings ?? []) if (!warnings.includes(warning)) warnings.push(warning);
    if (own !== null) moved.add(election);
    if (moved.has(election) || belongsToSpread(election)) {
      missing.delete(election);
      return own;
    }
    const isAssumed = missing.has(election);
    const record = isAssumed ? null : await readEarlier(election, signal);
    if (record === null) {
      missing.set(election, isAssumed ? "assumed" : "just seen");
      return null;
    }
    const { epoch, holder, leaseMs, version } = record;
    if (!first.has(election)) first.set(election, version);
    if (first.get(election) !== version && !hasWarned) {
      hasWarned = true;
      const cause = `the election ${JSON.stringify(election)} has a leader in ${place.words}, where an earlier release kept its record. This process waits until nobody leads there`;
      warnings.push(new HostError("record", `${cause}\nIf that is another program, ${place.remedy}.`));
    }
    // If it is free, an old process is about to take it.
    return { epoch, holder: holder ?? "an earlier release", leaseMs: 2 * leaseMs, version: mark + version };
  }

  async function write(...[election, record, over, signal]: Parameters<Store["write"]>): Promise<string | null> {
    const needsLook = over === null ? missing.get(election) === "assumed" : over.startsWith(mark);
    if (!needsLook) return store.write(election, record, over, signal);
    const now = await readEarlier(election, signal);
    missing.delete(election);
    if (now !== null && mark + now.version !== over) return null;
    return store.write(election, record, null, signal);
  }

  return { ...store, warnings, read, write };
}
