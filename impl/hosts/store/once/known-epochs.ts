/**
 * The highest epoch that this process has seen of each job. A job that runs more than four times a second is ahead of
 * the clock. If its store goes back, only this keeps the next call from using an epoch again.
 */
import { findSharedPlace, type SharedPlace } from "../adapter.ts";
import type { Store } from "../store.ts";
import { locateJob } from "./job-record.ts";

interface Job {
  readonly store: Store;
  readonly name: string;
}

const known = new WeakMap<Store, Map<string, number>>();

/** Names come and go. The name that was used longest ago is forgotten first. */
const mostNames = 10_000;

export function getKnownEpoch(job: Job): number {
  const { store, name } = findPlace(job);
  return known.get(store)?.get(name) ?? 0;
}

export function noteEpoch(job: Job, epoch: number): void {
  const { store, name } = findPlace(job);
  const epochs = known.get(store) ?? new Map<string, number>();
  const highest = Math.max(epoch, epochs.get(name) ?? 0);
  known.set(store, epochs);
  epochs.delete(name);
  epochs.set(name, highest);
  if (epochs.size > mostNames) epochs.delete(epochs.keys().next().value!);
}

/** A program may write `redis(client)` in each call. */
function findPlace(job: Job): SharedPlace {
  return findSharedPlace(job.store, locateJob(job.name)) ?? job;
}
