/**
 * The highest epoch that this process has seen of each job. It outlasts a call, so that the next call notices a store
 * that has returned to a snapshot, and does not use an epoch again.
 */
import type { Store } from "../store.ts";

interface Job {
  readonly store: Store;
  readonly name: string;
}

const known = new WeakMap<Store, Map<string, number>>();

/** Names come and go. The name that was used longest ago is forgotten first. */
const mostNames = 10_000;

export function getKnownEpoch({ store, name }: Job): number {
  return known.get(store)?.get(name) ?? 0;
}

export function noteEpoch(job: Job, epoch: number): void {
  const highest = Math.max(epoch, getKnownEpoch(job));
  const epochs = known.get(job.store) ?? new Map<string, number>();
  known.set(job.store, epochs);
  epochs.delete(job.name);
  epochs.set(job.name, highest);
  if (epochs.size > mostNames) epochs.delete(epochs.keys().next().value!);
}
