/** Claims about elections in general. They read only leaderships, so they apply to every protocol. */

import { isAtLeast, type Measure, readMeasure } from "../answers.ts";
import { always, type Claim, monotone, type StateClaim, sometimes } from "../claim.ts";
import { markAsCopy } from "../copies.ts";
import { type Crisis, calm, everythingBut, leaderCrash } from "../crisis.ts";
import type { History } from "../history.ts";
import type { ProcessId, Vocabulary } from "../vocabulary.ts";
import { leads, type View } from "../world.ts";

/** Shows that a leader can be elected at all. */
export const somebodyLeads: StateClaim = sometimes("somebody leads", (world) => world.processes.some(leads), {
  words: "A process leads.",
  formula: "EF ∃p: leader(p) = p",
  relativeEpochs: true,
});
markAsCopy(somebodyLeads.holds, somebodyLeads.name);

/** Claims that at most one process leads at a time. */
export function atMostOneLeads(under: readonly Crisis[] = [calm, leaderCrash]): Claim {
  const claim = always("at most one leads", (world) => world.processes.filter(leads).length <= 1, {
    words: "At most one process leads at any time.",
    formula: "□ ∀p, q: leader(p) = p ∧ leader(q) = q ⇒ p = q",
    under,
    witness: somebodyLeads,
    relativeEpochs: true,
  });
  markAsCopy(claim.holds, claim.name);
  return claim;
}

/** Which process has led in which epoch: pairs of epoch and process, sorted. */
export type LeadersOfEpochs = readonly (readonly [epoch: number, leader: ProcessId])[];

/** History variable: every process that has ever led, with the epoch. */
export const leadersOfEpochs: History<Vocabulary, LeadersOfEpochs> = {
  name: "leaders of epochs",
  words: "who has led in which epoch, from the beginning",
  initial: [],
  next: (history, _before, after) => {
    const { epoch } = after.leadership;
    if (epoch === undefined || !leads(after)) return history;
    if (history.some(([known, leader]) => known === epoch && leader === after.process)) return history;
    return [...history, [epoch, after.process] as const].sort(inOrder);
  },
  rename: (history, rename) => history.map(([epoch, leader]) => [epoch, rename(leader)] as const).sort(inOrder),
  shift: (history, shift) =>
    history.map(([epoch, leader]) => [shift(epoch), leader] as const).filter(([epoch]) => epoch >= 0),
};
markAsCopy(leadersOfEpochs, leadersOfEpochs.name);

function inOrder([a, p]: LeadersOfEpochs[number], [b, q]: LeadersOfEpochs[number]): number {
  return a - b || p - q;
}

/** Claims that no epoch ever has two leaders, neither at the same time nor one after the other. */
export function oneLeaderPerEpoch(under: readonly Crisis[] = everythingBut("amnesia", "lost write")): Claim {
  const claim = always<Vocabulary, LeadersOfEpochs>(
    "one leader per epoch",
    (world) => new Set(world.history.map(([epoch]) => epoch)).size === world.history.length,
    {
      words: "No epoch ever has two leaders.",
      formula: "□ ∀e, p, q: led(p, e) ∧ led(q, e) ⇒ p = q",
      under,
      history: leadersOfEpochs,
      needs: { words: "a leadership with an epoch", isMet: (_configuration, _circumstances, hasEpochs) => hasEpochs() },
      witness: somebodyLeads,
      relativeEpochs: true,
      mayForget: true,
    },
  );
  markAsCopy(claim.holds, claim.name);
  return claim;
}

/** Claims that two processes never know different leaders of the same epoch. */
export function followersAgree(under: readonly Crisis[] = everythingBut("amnesia", "lost write")): Claim {
  const claim = always(
    "followers agree",
    (world) => {
      const known = world.processes.map((view) => view.leadership).filter(({ leader }) => leader !== null);
      return known.every((a) => known.every((b) => a.epoch !== b.epoch || a.leader === b.leader));
    },
    {
      words: "No two processes name different leaders of the same epoch.",
      formula: "□ ∀p, q: epoch(p) = epoch(q) ∧ leader(p) ≠ ⊥ ≠ leader(q) ⇒ leader(p) = leader(q)",
      under,
      witness: sometimes(
        "two agree",
        (world) => world.processes.some((view) => view.leadership.leader !== null && !leads(view)),
        { words: "A process follows another.", formula: "EF ∃p: leader(p) ∉ {p, ⊥}" },
      ),
      relativeEpochs: true,
      saturation: 2,
    },
  );
  markAsCopy(claim.holds, claim.name);
  return claim;
}

/**
 * Claims that a process never goes back to an earlier epoch, not even after a crash.
 *
 * @remarks
 * The claim lacks the mark `relativeEpochs`, since your function, or the field that it reads, may treat some epoch
 * specially. If it returns the epoch itself, write `{ ...claim, relativeEpochs: true }`.
 */
export function epochsNeverGoBack<V extends Vocabulary>(
  epoch: (state: V["State"]) => Measure,
  under: readonly Crisis[] = everythingBut("amnesia", "lost write"),
): Claim<V> {
  if (typeof epoch !== "function")
    throw new TypeError("epochsNeverGoBack needs a function, such as (state) => state.term");
  const measure = (view: View<V>): Measure | null => (view.state === undefined ? null : epoch(view.state));
  return monotone<V>("epochs never go back", measure, {
    words: "The epoch of a process never decreases, not even after a crash.",
    formula: "□ ∀p: epoch′(p) ≥ epoch(p)",
    under,
    witness: sometimes<V>(
      "an epoch begins",
      ({ processes }) => {
        const epochs = processes.map((view) => readMeasure(measure(view))).filter((epoch) => epoch !== null);
        return epochs.some((epoch) => !isAtLeast(epochs[0]!, epoch) || !isAtLeast(epoch, epochs[0]!));
      },
      { words: "A process is in a later epoch than another.", formula: "EF ∃p, q: epoch(p) > epoch(q)" },
    ),
  });
}
