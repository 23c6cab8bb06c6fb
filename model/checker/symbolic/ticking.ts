/** Shows that processes cannot take steps forever while no time passes. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { transitionKinds } from "../semantics/transition-kinds.ts";
import { consumedBy } from "../semantics/transitions.ts";
import type { StateSets } from "./state-sets.ts";

/**
 * Whether each infinite run is known to have infinitely many ticks. All transitions must be learned.
 *
 * @remarks
 * Between two ticks a process starts once, and each of its timers runs out once, since none is set to less than a tick.
 * So endless steps would be arrivals, each of a message that another of them has sent. There are none if no message can
 * cause itself.
 */
export function mustTick<V extends Vocabulary>({ space, fields, groups }: StateSets<V>): boolean {
  if (space.scenario.timing !== "timely" || fields.network.keeps) return false;
  let arrivals = groups.byKind[transitionKinds.free]!.filter(({ label }) => consumedBy(label) >= 0);
  while (arrivals.length > 0) {
    const sent = new Set(
      arrivals.flatMap(({ sends }) => sends.flatMap(([to, envelopes]) => envelopes.map((one) => `${to} ${one}`))),
    );
    const caused = arrivals.filter(({ position, label }) => sent.has(`${position} ${consumedBy(label)}`));
    if (caused.length === arrivals.length) return false;
    arrivals = caused;
  }
  return true;
}
