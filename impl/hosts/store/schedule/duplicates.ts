/** Refuses the second of two schedules that this process runs over one record. Each would get only a part of the slots. */
import { shareWithCopies } from "../../copies.ts";
import { HostError } from "../../portable/error.ts";
import { findSharedPlace, type SharedPlace } from "../adapter.ts";
import { locateJob } from "../once/job-record.ts";
import type { Store, StoredRecord } from "../store.ts";

interface Schedule {
  /** A schedule that was started later has a higher number. */
  readonly number: number;
  refuse(): void;
}

/**
 * The names of the schedules over each adapter. A hot reload may also load this module again. The map is weak, since a
 * test that simulates crashes drops thousands of schedules without closing them.
 */
const namesByStore = shareWithCopies("scheduleNamesByStore", new WeakMap<Store, Set<string>>());

/** How many schedules this process has started, and which one has seen each version of a record last. */
const all = shareWithCopies("schedules", { count: 0, byVersion: new Map<string, Schedule>() });

/** One schedule, from its start until it is closed. */
export class DuplicateWatch {
  readonly #own: Schedule;
  readonly #name: string;
  readonly #place: SharedPlace;
  /** A program's own adapter may count its versions from 1, so that two records look alike. */
  #isComparable: boolean;
  /** Its key in `byVersion`. */
  #seen = "";

  /**
   * @param refuse - is called if the record shows that an older schedule has the same store
   * @throws HostError `option` if the adapter shows that
   */
  constructor(store: Store, name: string, refuse: (error: HostError) => void) {
    const sharedPlace = findSharedPlace(store, locateJob(name));
    this.#place = sharedPlace ?? { store, name };
    const names = namesByStore.get(this.#place.store) ?? new Set();
    if (names.has(this.#place.name)) throw describeDuplicate(name);
    namesByStore.set(this.#place.store, names.add(this.#place.name));
    all.count += 1;
    this.#own = { number: all.count, refuse: () => refuse(describeDuplicate(name)) };
    this.#name = name;
    this.#isComparable = sharedPlace !== null;
  }

  /** Each of two modules may create a client, and so may a hot reload. Only the record then shows that the store is the same. */
  noteRecord({ epoch, version }: Pick<StoredRecord, "epoch" | "version">): void {
    if (!this.#isComparable) return;
    this.#forgetRecord();
    this.#seen = JSON.stringify([this.#name, epoch, version]);
    const own = this.#own;
    const other = all.byVersion.get(this.#seen) ?? own;
    const [older, younger] = other.number < own.number ? [other, own] : [own, other];
    all.byVersion.set(this.#seen, older);
    if (younger !== older) younger.refuse();
  }

  close(): void {
    namesByStore.get(this.#place.store)!.delete(this.#place.name);
    this.#isComparable = false;
    this.#forgetRecord();
  }

  #forgetRecord(): void {
    if (all.byVersion.get(this.#seen) === this.#own) all.byVersion.delete(this.#seen);
  }
}

function describeDuplicate(name: string): HostError {
  const cause = `this process already runs the job ${JSON.stringify(name)} over the same store, and each slot would go to only one of the two`;
  const remedy =
    "Give each job its own name. Before a hot reload, abort the signal of the first call. For replicas of one job in a test, or for two copies of one database, give allowSplitSlots: true.";
  return new HostError("option", `runOnSchedule: ${cause}\n${remedy}`);
}
