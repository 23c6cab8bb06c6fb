/** Ids as hosts make them, for the property tests of reducers. */
import fc from "fast-check";
import { choosingBy } from "../../../model/checker/util/random.ts";
import type { Event } from "../../../spec/event.ts";
import { generateIds, kindsOfIds } from "../../../spec/proof/ids.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";

/** The ids of a cluster, of any kind. They shrink to 1 to `size`. */
export function arbitraryIds(size: number): fc.Arbitrary<readonly ProcessId[]> {
  const choices = fc.tuple(fc.constantFrom(...kindsOfIds), fc.nat());
  return choices.map(([kind, seed]) => generateIds(size, kind, choosingBy(seed)));
}

/** The event with the first of `ids` as the sender instead of 1, the second instead of 2, and so on. */
export function renameSender<V extends Vocabulary>(event: Event<V>, ids: readonly ProcessId[]): Event<V> {
  return event.type === "receive" ? { ...event, from: ids[event.from - 1]! } : event;
}
