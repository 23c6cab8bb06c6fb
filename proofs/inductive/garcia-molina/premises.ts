import type { GarciaMolina } from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
import { type Claim, never } from "../../../spec/claim.ts";
import { somebodyLeads } from "../../../spec/claims/election.ts";
import type { View } from "../../../spec/world.ts";
import { asInTheMatrix, type Premise, timed, without } from "../premises.ts";

const wrongSuspicion = never<GarciaMolina>(
  "a process has found down one that has halted it",
  ({ processes }) =>
    processes.some((low) => findLast(low) !== null && processes.some((high) => hasHalted(high, low.process))),
  { witness: somebodyLeads },
);

/** The premises of Garcia-Molina's algorithm. */
export const garciaMolinaPremises: readonly Premise[] = [
  ...timed,
  without("Each message arrives once, and in time.", "loss", "duplication", "delay"),
  without("Each process reaches all others.", "partition", "missing link", "torn step"),
  asInTheMatrix,
  { words: "No process finds down another one that has halted it.", claim: wrongSuspicion as Claim },
];

/** The process that this one is halting, or 0 if it has halted all; `null` unless it has found the higher ones down. */
function findLast({ status, state }: View<GarciaMolina>): number | null {
  if (status !== "up") return null;
  if (state.role === "halting") return state.pending;
  return state.role === "reorganizer" || state.role === "coordinator" ? 0 : null;
}

function hasHalted(view: View<GarciaMolina>, process: number): boolean {
  return process < view.process && process > (findLast(view) ?? process);
}
