/** The premises of the proofs, as conditions on a scenario and as claims that the checker checks. */
import type { Claim } from "../../spec/claim.ts";
import { crises, type Hazard, hasHazard } from "../../spec/crisis.ts";
import type { Scenario } from "../../spec/scenario.ts";

/** What is known of a scenario besides its hazards. By default it is a cell of the matrix. */
export interface Setting {
  readonly scenario?: Scenario;
  /** Whether the parameters differ from those of the algorithm's model. */
  readonly hasOwnParameters?: boolean;
}

/** Something that a proof assumes. A claim is checked in each cell of the matrix that meets all conditions. */
export type Premise =
  | { readonly words: string; isMet(hazards: readonly Hazard[], setting: Setting): boolean }
  | { readonly words: string; readonly claim: Claim };

/** The condition that none of these hazards is possible. */
export function without(words: string, ...excluded: readonly Hazard[]): Premise {
  return { words, isMet: (hazards) => !excluded.some((hazard) => hasHazard(hazards, hazard)) };
}

/** What every proof assumes. */
export const disksKeep: Premise = without("Disks keep what was written.", "amnesia", "lost write");

/** What most proofs assume. Requests may compact a log or report a process as gone, which some proofs leave out. */
export const basics: readonly Premise[] = [
  disksKeep,
  { words: "Clients make no requests.", isMet: (_, { scenario }) => (scenario?.requests ?? 0) === 0 },
];

/** What the proofs assume that do not cover every option. */
export const usual: readonly Premise[] = [
  ...basics,
  { words: "The parameters are the default ones.", isMet: (_, { hasOwnParameters }) => hasOwnParameters !== true },
];

/** What the proofs assume that count ticks. */
export const timed: readonly Premise[] = [
  ...usual,
  without("Clocks run alike, and no process is paused.", "asynchrony", "pause", "fast clock"),
  without("Messages keep their order.", "reordering"),
];

/** A message that is late must arrive only once. */
export const notLateAndDoubled: Premise = {
  words: "Messages are not both late and doubled.",
  isMet: (hazards) => !(hasHazard(hazards, "delay") && hazards.includes("duplication")),
};

/** Limits a proof to the cells of the matrix. It goes with a claim that nothing checks elsewhere. */
export const asInTheMatrix: Premise = {
  words: "There is one fault, as in a cell of the matrix: only there does the checker check these premises.",
  isMet(hazards, { scenario }) {
    if (!crises.some((crisis) => hazards.every((hazard) => crisis.hazards.includes(hazard)))) return false;
    if (scenario === undefined) return true;
    const { nodes, links, crashes, losses, duplicates, partitions } = scenario;
    const reachFirst = links === null || links.filter((link) => link.includes(1)).length === 2 * (nodes - 1);
    return nodes <= 3 && reachFirst && Math.max(crashes, losses, duplicates, partitions) <= 1;
  },
};
