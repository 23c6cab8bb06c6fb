/** Notices if this process runs two schedules over one record, as after a hot reload. */
import { shareWithCopies } from "../../copies.ts";
import { findSharedPlace } from "../adapter.ts";
import { locateJob } from "../once/job-record.ts";
import type { Store, StoredRecord } from "../store.ts";

/** The names of the schedules over each adapter. A hot reload may also load this module again. */
const namesByStore = shareWithCopies("schedulesByStore", new WeakMap<Store, string[]>());

/** How many schedules have seen each version of a record last. */
const readers = shareWithCopies("schedulesByVersion", new Map<string, number>());

/** One schedule, from its start until it is closed. */
export class DuplicateWatch {
  readonly #store: Store;
  readonly #name: string;
  readonly #found: () => void;
  #seen: string | null = null;
  #isClosed = false;

  /** @param found - is called, perhaps again and again, if another schedule has the same record */
  constructor(store: Store, name: string, found: () => void) {
    this.#store = store;
    this.#name = name;
    this.#found = found;
    const names = namesByStore.get(store) ?? [];
    if (names.includes(name)) found();
    names.push(name);
    namesByStore.set(store, names);
  }

  /** A hot reload often creates the client and the adapter again. Only the record then shows that the store is the same. */
  noteRecord({ epoch, version }: Pick<StoredRecord, "epoch" | "version">): void {
    // A program's own adapter may count its versions from 1, so that two records look alike.
    if (this.#isClosed || findSharedPlace(this.#store, locateJob(this.#name)) === null) return;
    this.#forgetRecord();
    this.#seen = JSON.stringify([this.#name, epoch, version]);
    const others = readers.get(this.#seen) ?? 0;
    readers.set(this.#seen, others + 1);
    if (others > 0) this.#found();
  }

  close(): void {
    this.#isClosed = true;
    this.#forgetRecord();
    const names = namesByStore.get(this.#store)!;
    names.splice(names.indexOf(this.#name), 1);
  }

  #forgetRecord(): void {
    if (this.#seen === null) return;
    const others = readers.get(this.#seen)! - 1;
    if (others === 0) readers.delete(this.#seen);
    else readers.set(this.#seen, others);
  }
}
