/** Claims that an election succeeds in the end. They read only leaderships, so they apply to every protocol. */

import { alwaysEventually, eventuallyAlways, type LivenessClaim, recoverable } from "../claim.ts";
import { markAsCopy } from "../copies.ts";
import { type Crisis, calm, leaderCrash, transientFaults } from "../crisis.ts";
import { titled } from "../titles.ts";
import type { Vocabulary } from "../vocabulary.ts";
import { leads, type World } from "../world.ts";

/** The default premises of the other claims about recovery. On a slow network, timeouts may never stop. */
export const usualPremises: readonly Crisis[] = [calm, leaderCrash];

/**
 * Claims that after the last fault one process leads permanently (Ω, eventual leader election).
 *
 * @remarks
 * A step changes the leadership of one process only. So if there is exactly one leader in every
 * state from some moment on, it is the same one.
 *
 * While a link has failed, the claims about recovery count no leader that is `isolated`. If all processes are, no
 * protocol can elect, and the claims ask for nothing until the link heals.
 *
 * `interregnum check` demands this claim of every election that lacks it. Give it other premises to promise less, or `[]`
 * to promise nothing.
 *
 * @param under - the crises under which it is claimed; by default {@link transientFaults}
 */
export function oneLeadsForGood<V extends Vocabulary = Vocabulary>(
  under: readonly Crisis[] = [transientFaults],
): LivenessClaim<V> {
  return eventuallyAlways<V>("one leads for good", oneLeads, {
    ...titled("one leads for good", "eventually one leader stays"),
    words: "Some time after the last fault, exactly one process leads permanently.",
    formula: "◇□ |{p: leader(p) = p}| = 1",
    under,
    relativeEpochs: true,
  });
}

/**
 * Claims that there is exactly one leader infinitely often, whatever happened before.
 *
 * @remarks
 * The number of faults is limited, so every run has a last fault. Use this claim if a protocol has
 * moments without a leader, such as a ring while its token travels.
 *
 * @param under - the crises under which it is claimed; by default without faults, and with one crash
 */
export function oneLeadsAgainAndAgain<V extends Vocabulary = Vocabulary>(
  under: readonly Crisis[] = usualPremises,
): LivenessClaim<V> {
  return alwaysEventually<V>("one leads again and again", oneLeads, {
    ...titled("one leads again and again", "there is one leader infinitely often"),
    words: "After the last fault, there is exactly one leader infinitely often.",
    formula: "□◇ |{p: leader(p) = p}| = 1",
    under,
    relativeEpochs: true,
  });
}

/**
 * Claims that exactly one leader can still be reached, whatever happened before.
 *
 * @param under - the crises under which it is claimed; by default without faults, and with one crash
 */
export function oneCanLeadAgain<V extends Vocabulary = Vocabulary>(
  under: readonly Crisis[] = usualPremises,
): LivenessClaim<V> {
  return recoverable<V>("one can lead again", oneLeads, {
    ...titled("one can lead again", "one leader is always reachable"),
    words: "A state with exactly one leader is reachable from every reachable state.",
    formula: "AG EF |{p: leader(p) = p}| = 1",
    under,
    relativeEpochs: true,
  });
}

function oneLeads<V extends Vocabulary>({ processes, isolated = [] }: World<V>): boolean {
  const connected = processes.filter(({ process }) => !isolated.includes(process));
  return connected.length === 0 || connected.filter(leads).length === 1;
}
markAsCopy(oneLeads, "exactly one leads");
