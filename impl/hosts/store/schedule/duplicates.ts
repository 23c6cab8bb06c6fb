/** Refuses the second of two schedules that this process runs over one record. Each would get only a part of the slots. */
import { shareWithCopies } from "../../copies.ts";
import { HostError } from "../../portable/error.ts";
import { findSharedPlace, type SharedPlace } from "../adapter.ts";
import { locateJob } from "../once/job-record.ts";
import type { Store, StoredRecord } from "../store.ts";

interface Schedule {
  readonly name: string;
  readonly place: SharedPlace;
  /** The epoch and the version of the record that it has seen last. */
  seen: string | null;
  refuse(): void;
}

/** The schedules of this process, the oldest first. A hot reload may also load this module again. */
const running = shareWithCopies("runningSchedules", new Set<Schedule>());

/** One schedule, from its start until it is closed. */
export class DuplicateWatch {
  readonly #own: Schedule;
  /** A program's own adapter may count its versions from 1, so that two records look alike. */
  readonly #comparesRecords: boolean;

  /**
   * @param refuse - is called if the record shows that an older schedule has the same store
   * @throws HostError `option` if the adapter shows that
   */
  constructor(store: Store, name: string, refuse: (error: HostError) => void) {
    const sharedPlace = findSharedPlace(store, locateJob(name));
    const place = sharedPlace ?? { store, name };
    const isTaken = [...running].some((other) => other.place.store === place.store && other.place.name === place.name);
    if (isTaken) throw describeDuplicate(name);
    this.#comparesRecords = sharedPlace !== null;
    this.#own = { name, place, seen: null, refuse: () => refuse(describeDuplicate(name)) };
    running.add(this.#own);
  }

  /** Each of two modules may create a client, and so may a hot reload. Only the record then shows that the store is the same. */
  noteRecord({ epoch, version }: Pick<StoredRecord, "epoch" | "version">): void {
    if (!this.#comparesRecords) return;
    const own = this.#own;
    own.seen = `${epoch} ${version}`;
    const [, ...younger] = [...running].filter(({ name, seen }) => name === own.name && seen === own.seen);
    for (const schedule of younger) schedule.refuse();
  }

  close(): void {
    running.delete(this.#own);
  }
}

function describeDuplicate(name: string): HostError {
  const cause = `this process already runs the job ${JSON.stringify(name)} over the same store, and each slot would go to only one of the two`;
  const remedy =
    "Give each job its own name. Before a hot reload, abort the signal of the first call. For replicas of one job in a test, or for two copies of one database, give allowSplitSlots: true.";
  return new HostError("option", `runOnSchedule: ${cause}\n${remedy}`);
}
