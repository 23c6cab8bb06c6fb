/**
 * Stand-ins for the two claims that remember every epoch that had a leader.
 *
 * "One leader per epoch" and "epochs tell leaders apart" have the history variable `leadersOfEpochs`. While one process
 * is down, it keeps its old epoch, so no entry may be forgotten, and the others add entries without end. A graph with
 * that variable is infinite. The stand-ins remember only the three highest epochs that had a leader.
 *
 * **Invariant.** While `isSure` is true, no epoch has had two leaders. And each epoch that had a leader is in the list,
 * or below all three entries of a full list, or below every epoch of the state.
 *
 * So there are three cases if a process begins to lead. Its epoch is in the list: the leader must be the same. Its epoch
 * is below a full list: nobody knows who has led there, and `isSure` becomes false. Otherwise it is the first leader of
 * its epoch, unless that epoch is below every epoch of the state. The stored states begin at 0, so such an epoch is
 * negative, and `isSure` becomes false, too.
 *
 * **Example.** Process 2 has led in the epochs 4, 5 and 7, and process 1 in 3. The list has 7, 5 and 4. If process 3
 * now leads in 6, it is the first there, and the list has 7, 6 and 5. If it leads in 2, it is the first there as well,
 * but the list cannot tell 2 from 3. The stand-in then fails, although the claim holds. That only costs the answer.
 */
import type { Claim } from "../../../spec/claim.ts";
import { oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { markAsCopy } from "../../../spec/copies.ts";
import type { History } from "../../../spec/history.ts";
import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { leads, type World } from "../../../spec/world.ts";
import { isSameClaim } from "../semantics/same-claim.ts";

/** The most epochs that a history variable may have in one value. */
export const mostRememberedEpochs = 3;

interface LatestLeaders {
  /** The highest epochs that had a leader, the highest first. */
  readonly latest: readonly (readonly [epoch: number, leader: ProcessId])[];
  readonly isSure: boolean;
}

const unsure: LatestLeaders = { latest: [], isSure: false };

/** History variable: who has led in the highest epochs. */
export const latestLeaders: History<Vocabulary, LatestLeaders> = {
  name: "latest leaders",
  words: "who has led in the highest epochs that had a leader",
  initial: { latest: [], isSure: true },
  next(history, before, after) {
    const { epoch } = after.leadership;
    const hasLed = leads(before) && before.leadership.epoch === epoch;
    if (!history.isSure || epoch === undefined || !leads(after) || hasLed) return history;
    const { latest } = history;
    const known = latest.find(([other]) => other === epoch);
    if (known !== undefined) return known[1] === after.process ? history : unsure;
    const isBelowAll = latest.length === mostRememberedEpochs && latest.every(([other]) => epoch < other);
    if (isBelowAll || epoch < 0) return unsure;
    const longer = [...latest, [epoch, after.process] as const].sort(([one], [other]) => other - one);
    return { latest: longer.slice(0, mostRememberedEpochs), isSure: true };
  },
  rename: ({ latest, isSure }, rename) => ({
    latest: latest.map(([epoch, leader]) => [epoch, rename(leader)]),
    isSure,
  }),
  shift: ({ latest, isSure }, shift) => ({
    latest: latest.map(([epoch, leader]) => [shift(epoch), leader] as const).filter(([epoch]) => epoch >= 0),
    isSure,
  }),
};
markAsCopy(latestLeaders, latestLeaders.name);

/** A claim that implies the given one, and remembers few epochs. Any other claim stands for itself. */
export function findStandIn(claim: Claim): Claim {
  const original = [oneLeaderPerEpoch(), epochsTellLeadersApart()].find((known) => isSameClaim(known, claim));
  if (original?.kind !== "always") return claim;
  // With an empty history, the original says only what it demands of the present leaders.
  const holds = (world: World): boolean =>
    (world.history as LatestLeaders).isSure && original.holds({ processes: world.processes, history: [] } as never);
  return { ...original, name: claim.name, holds, history: latestLeaders, saturation: 2 };
}
