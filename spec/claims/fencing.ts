/**
 * Claims about processes that lead at the same time: whether epochs (fencing tokens) can protect
 * your data from all of them but one.
 */

import { always, alwaysEventually, type Claim, type LivenessClaim, type Need } from "../claim.ts";
import { markAsCopy } from "../copies.ts";
import { type Crisis, everythingBut } from "../crisis.ts";
import type { History } from "../history.ts";
import type { Vocabulary } from "../vocabulary.ts";
import { leads, type View, type World } from "../world.ts";
import { type LeadersOfEpochs, leadersOfEpochs } from "./election.ts";
import { usualPremises } from "./recovery.ts";

/**
 * Claims that processes which lead at the same time have epochs, and that no epoch ever has two leaders.
 *
 * @remarks
 * Then writes are safe if each leader writes its epoch to your data before its first read, and your
 * data refuses every write of a lower epoch. Without epochs it means that two processes never lead
 * at the same time.
 */
export function epochsTellLeadersApart(under: readonly Crisis[] = everythingBut("amnesia", "lost write")): Claim {
  const claim = always<Vocabulary, LeadersOfEpochs>(
    "epochs tell leaders apart",
    ({ processes, history }) => {
      const leaders = processes.filter(leads);
      const haveEpochs = leaders.length < 2 || leaders.every(({ leadership }) => leadership.epoch !== undefined);
      return haveEpochs && new Set(history.map(([epoch]) => epoch)).size === history.length;
    },
    {
      words: "If two processes lead at the same time, they have epochs, and no epoch ever has two leaders.",
      formula: "□ ∀p ≠ q: (leader(p) = p ∧ leader(q) = q ⇒ epoch(p) ≠ ⊥) ∧ ¬∃e: led(p, e) ∧ led(q, e)",
      under,
      history: leadersOfEpochs,
      relativeEpochs: true,
      mayForget: true,
    },
  );
  markAsCopy(claim.holds, claim.name);
  return claim;
}

/**
 * History variable: the greatest epoch that your data has seen; -1 before the first leader.
 *
 * @remarks
 * Every leader raises the fence as soon as it leads: it writes its epoch to your data. Your data refuses
 * epochs that are lower than the greatest one that it has seen.
 */
export const epochOfStore: History<Vocabulary, number> = {
  name: "epoch of a store",
  words: "the greatest epoch that your data has seen, if every leader writes its epoch there as soon as it leads",
  initial: -1,
  next: (greatest, _before, after) => (leads(after) ? Math.max(greatest, epochOf(after)) : greatest),
  rename: (greatest) => greatest,
  shift: (greatest, shift) => (greatest < 0 ? greatest : Math.max(-1, shift(greatest))),
};
markAsCopy(epochOfStore, epochOfStore.name);

/**
 * Claims that a process does not lead forever while your data refuses it.
 *
 * @remarks
 * Your data refuses a leader whose epoch is lower than the greatest one that it has seen. So the claim
 * fails if two leaders stay beside each other, and if the only leader has a lower epoch than an
 * earlier one.
 *
 * @param position - the position of the process in the configuration, from 0
 * @param under - the crises under which it is claimed; by default without faults, and with one crash. A number
 * also gives the default, so that you can pass this function to `map`
 */
export function noRefusedLeaderStays(
  position: number,
  under: readonly Crisis[] | number = usualPremises,
): LivenessClaim {
  checkPosition(position);
  const claim = alwaysEventually<Vocabulary, number>(
    `process ${position + 1} does not stay a refused leader`,
    (world) => !leadsBelow(world, position, world.history),
    {
      words: "If your data refuses the writes of this leader, the leader eventually steps down or is accepted again.",
      formula: `□◇ ¬(leader(${position + 1}) = ${position + 1} ∧ epoch(${position + 1}) < store)`,
      history: epochOfStore,
      under: typeof under === "number" ? usualPremises : under,
      needs: needEpochsAt(position),
      relativeEpochs: true,
      mayForget: true,
      saturation: 2,
    },
  );
  markAsCopy(claim.holds, claim.name);
  return claim;
}

/**
 * Claims the same without a history variable: that a process does not lead forever while another
 * one knows a later epoch.
 *
 * @remarks
 * It implies {@link noRefusedLeaderStays} if {@link ledEpochsAreKnown} holds.
 *
 * @param position - the position of the process in the configuration, from 0
 * @param under - the crises under which it is claimed; by default without faults, and with one crash. A number
 * also gives the default, so that you can pass this function to `map`
 */
export function noOutdatedLeaderStays(
  position: number,
  under: readonly Crisis[] | number = usualPremises,
): LivenessClaim {
  checkPosition(position);
  const claim = alwaysEventually(
    `process ${position + 1} does not stay an outdated leader`,
    (world) => !leadsBelow(world, position, greatestKnown(world)),
    {
      words: "If a process knows a later epoch than this leader, the leader eventually steps down or catches up.",
      formula: `□◇ ¬(leader(${position + 1}) = ${position + 1} ∧ ∃q: epoch(${position + 1}) < epoch(q))`,
      under: typeof under === "number" ? usualPremises : under,
      needs: needEpochsAt(position),
      relativeEpochs: true,
      saturation: 2,
    },
  );
  markAsCopy(claim.holds, claim.name);
  return claim;
}

/**
 * Claims that some process knows an epoch at least as late as the latest one that had a leader.
 *
 * @remarks
 * It looks back at finished epochs, so it lacks the mark `mayForget`.
 */
export function ledEpochsAreKnown(under: readonly Crisis[] = everythingBut("amnesia", "lost write")): Claim {
  return always<Vocabulary, LeadersOfEpochs>(
    "led epochs are known",
    (world) => world.history.every(([epoch]) => epoch <= greatestKnown(world)),
    {
      words: "Some process knows the latest epoch that had a leader, or a later one.",
      formula: "□ ∀e, p: led(p, e) ⇒ ∃q: epoch(q) ≥ e",
      under,
      history: leadersOfEpochs,
      relativeEpochs: true,
    },
  );
}

function needEpochsAt(position: number): Need<Vocabulary> {
  return {
    words: `a leadership with an epoch, and a process at position ${position}, counted from 0`,
    isMet: ({ processes }, _circumstances, hasEpochs) => position < processes.length && hasEpochs(),
  };
}

/** Without a position, the claim would be about nobody, and so would hold. */
function checkPosition(position: number): void {
  if (!Number.isInteger(position) || position < 0)
    throw new TypeError("the claim needs the position of a process, from 0");
}

function leadsBelow({ processes, isolated = [] }: World, position: number, epoch: number): boolean {
  const view = processes[position];
  return view !== undefined && leads(view) && !isolated.includes(view.process) && epochOf(view) < epoch;
}

function epochOf({ leadership }: View): number {
  return leadership.epoch ?? -1;
}

function greatestKnown({ processes }: World<Vocabulary, unknown>): number {
  return processes.reduce((greatest, view) => Math.max(greatest, epochOf(view)), -1);
}
