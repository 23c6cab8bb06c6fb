/** Claims about Garcia-Molina's Bully algorithm. */
import { always, type Claim, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../claims/election.ts";
import { aProcessReturns, followersAreOutranked, highestLeads } from "../../claims/rank.ts";
import {
  amnesia,
  type Crisis,
  calm,
  crashAndReturn,
  duplicatedMessage,
  everythingBut,
  leaderCrash,
  lostMessage,
  lostWrite,
  reorderedMessages,
  tornStep,
} from "../../crisis.ts";
import { titled } from "../../titles.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { leads, type View } from "../../world.ts";
import type { GarciaMolina } from "./vocabulary.ts";

/** The crises in which no working leader is suspected. Unlike in the simplified algorithm, processes may restart. */
const whereSilenceMeansDeath: readonly Crisis[] = [
  calm,
  leaderCrash,
  crashAndReturn,
  amnesia,
  lostMessage,
  lostWrite,
  tornStep,
  duplicatedMessage,
  reorderedMessages,
];

/** The same crises without restarts, so no process comes up during an election. */
const whereNobodyReturns: readonly Crisis[] = [calm, leaderCrash, duplicatedMessage, reorderedMessages];

/** Claims that at most one process leads if no working leader is suspected, even if a higher process restarts. */
export const atMostOneGarciaMolinaLeads: Claim<GarciaMolina> = atMostOneLeads(whereSilenceMeansDeath);

/** Shows that a process knows its coordinator before the coordinator is ready. */
const aProcessIsReorganized: StateClaim<GarciaMolina> = sometimes<GarciaMolina>(
  "a process is reorganized",
  ({ processes }) => processes.some(({ status, state }) => status === "up" && state.role === "reorganized"),
  { words: "A process knows its new coordinator, which is not ready yet.", formula: "EF ∃p: s(p) = Reorganization" },
);

/** Claims the paper's first assertion: all processes that have a coordinator have the same one. */
export const coordinatorsAgree: StateClaim<GarciaMolina> = always<GarciaMolina>(
  "all have the same coordinator",
  ({ processes }) => new Set(processes.map(coordinatorOf).filter((process) => process !== null)).size <= 1,
  {
    words: "Any two processes with the status Reorganization or Normal have the same coordinator.",
    formula: "□ ∀p, q: s(p), s(q) ∈ {Reorganization, Normal} ⇒ c(p) = c(q)",
    under: whereSilenceMeansDeath,
    witness: aProcessIsReorganized,
    source: "Garcia-Molina 1982, Assertion 1",
  },
);

/** Claims that a process has always halted before it gets a coordinator, whatever goes wrong. */
export const membersHaveHalted: StepClaim<GarciaMolina> = everyStep<GarciaMolina>(
  "members have halted",
  (before, after) => {
    const coordinator = coordinatorOf(after);
    if (coordinator === null || coordinator === after.process || coordinator === coordinatorOf(before)) return true;
    return before.status === "up" && before.state.role === "halted" && before.state.by === coordinator;
  },
  {
    ...titled("members have halted", "a member was halted by its coordinator"),
    words: "A process accepts another as its coordinator only if that process was the last to halt it.",
    formula: "□[step] ∀p: c′(p) = q ∉ {p, c(p)} ⇒ h(p) = q",
    under: everythingBut(),
    witness: aProcessIsReorganized,
    source: "Garcia-Molina 1982, Appendix I, NewCoordinator",
  },
);

/** Claims that no process leads as soon as it restarts, not even the highest one, whatever goes wrong. */
export const nobodyReturnsAsTheCoordinator: StepClaim<GarciaMolina> = everyStep<GarciaMolina>(
  "nobody returns as the leader",
  (before, after) => before.status === "up" || !leads(after) || after.cluster.processes.length === 1,
  {
    words: "A process that starts or restarts does not lead before it has contacted the others.",
    formula: "□[step] ∀p: ¬up(p) ⇒ leader′(p) ≠ p",
    under: everythingBut(),
    needs: aProcessReturns,
    witness: somebodyLeads,
    source: "Garcia-Molina 1982, Appendix I, Recovery",
  },
);

/** Every claim about Garcia-Molina's Bully algorithm. */
export const garciaMolinaClaims: readonly Claim<GarciaMolina>[] = [
  atMostOneGarciaMolinaLeads,
  coordinatorsAgree,
  highestLeads(whereNobodyReturns),
  followersAreOutranked(),
  membersHaveHalted,
  nobodyReturnsAsTheCoordinator,
];

/** The coordinator of a process that is reorganized or works normally. */
function coordinatorOf({ status, state, process }: View<GarciaMolina>): ProcessId | null {
  if (status !== "up") return null;
  if (state.role === "reorganizer" || state.role === "coordinator") return process;
  return state.role === "reorganized" || state.role === "member" ? state.coordinator : null;
}
