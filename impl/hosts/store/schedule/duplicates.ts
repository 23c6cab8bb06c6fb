/** Refuses the second of two schedules that this process runs over one record. Each would get only a part of the slots. */
import { shareWithCopies } from "../../copies.ts";
import { HostError } from "../../portable/error.ts";
import { findSharedPlace, type SharedPlace } from "../adapter.ts";
import { locateJob } from "../once/job-record.ts";
import type { Store, StoredRecord } from "../store.ts";

interface Schedule {
  readonly name: string;
  /** The epoch and the version of the record that it has seen last. */
  seen: string | null;
  refuse(): void;
}

/**
 * The names of the schedules over each adapter. A hot reload may also load this module again. The map is weak, since a
 * test that simulates crashes drops thousands of schedules without closing them.
 */
const namesByStore = shareWithCopies("scheduleNamesByStore", new WeakMap<Store, Set<string>>());

/** The schedules over our own adapters, the oldest first. Another may count its versions from 1, so that records look alike. */
const comparable = shareWithCopies("comparableSchedules", new Set<Schedule>());

/** One schedule, from its start until it is closed. */
export class DuplicateWatch {
  readonly #own: Schedule;
  readonly #place: SharedPlace;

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
    this.#own = { name, seen: null, refuse: () => refuse(describeDuplicate(name)) };
    if (sharedPlace !== null) comparable.add(this.#own);
  }

  /** Each of two modules may create a client, and so may a hot reload. Only the record then shows that the store is the same. */
  noteRecord({ epoch, version }: Pick<StoredRecord, "epoch" | "version">): void {
    const own = this.#own;
    if (!comparable.has(own)) return;
    own.seen = `${epoch} ${version}`;
    const [, ...younger] = [...comparable].filter(({ name, seen }) => name === own.name && seen === own.seen);
    for (const schedule of younger) schedule.refuse();
  }

  close(): void {
    namesByStore.get(this.#place.store)!.delete(this.#place.name);
    comparable.delete(this.#own);
  }
}

function describeDuplicate(name: string): HostError {
  const cause = `this process already runs the job ${JSON.stringify(name)} over the same store, and each slot would go to only one of the two`;
  const remedy =
    "Give each job its own name. Before a hot reload, abort the signal of the first call. For replicas of one job in a test, or for two copies of one database, give allowSplitSlots: true.";
  return new HostError("option", `runOnSchedule: ${cause}\n${remedy}`);
}
