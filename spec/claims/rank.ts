/** Claims about elections in which the highest process wins. They read only leaderships. */

import { always, everyStep, type Need, type StateClaim, type StepClaim, sometimes } from "../claim.ts";
import { markAsCopy } from "../copies.ts";
import { type Crisis, everythingBut } from "../crisis.ts";
import { titled } from "../titles.ts";
import { leads } from "../world.ts";
import { somebodyLeads } from "./election.ts";

/** Shows that a process follows another. */
export const aProcessFollows: StateClaim = sometimes(
  "a process follows",
  ({ processes }) => processes.some((view) => view.leadership.leader !== null && !leads(view)),
  { words: "A process follows another.", formula: "EF ∃p: leader(p) ∉ {p, ⊥}", relativeEpochs: true },
);
markAsCopy(aProcessFollows.holds, aProcessFollows.name);

/** The need of claims about a process that returns after a crash. */
export const aProcessReturns: Need = {
  words: "a process that restarts",
  isMet: (_configuration, { hazards }) => hazards.includes("restart") || hazards.includes("amnesia"),
};

/** Claims that a process that becomes the leader is the highest of the processes that are up. */
export function highestLeads(under: readonly Crisis[]): StepClaim {
  return everyStep(
    "the highest leads",
    (before, after, world) =>
      leads(before) ||
      !leads(after) ||
      world.processes.every(({ status, process }) => status !== "up" || process <= after.process),
    {
      ...titled("the highest leads", "a new leader outranks all that are up"),
      words: "A process that becomes the leader outranks every other process that is up at that moment.",
      formula: "□[step] ∀p: leader(p) ≠ p ∧ leader′(p) = p ⇒ ∀q: up(q) ⇒ q ≤ p",
      under,
      witness: somebodyLeads,
      source: "Garcia-Molina 1982, Bully",
      relativeEpochs: true,
    },
  );
}

/** Claims that a process never follows a lower one. */
export function followersAreOutranked(under: readonly Crisis[] = everythingBut()): StateClaim {
  return always(
    "leaders outrank followers",
    ({ processes }) => processes.every(({ process, leadership }) => (leadership.leader ?? process) >= process),
    {
      words: "A process follows only a higher process.",
      formula: "□ ∀p: leader(p) ≠ ⊥ ⇒ leader(p) ≥ p",
      under,
      witness: aProcessFollows,
      source: "Garcia-Molina 1982, Bully",
      relativeEpochs: true,
    },
  );
}
