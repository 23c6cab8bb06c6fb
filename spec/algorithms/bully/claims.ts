/** Claims about the Bully algorithm. */
import { always, type Claim, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { atMostOneLeads, somebodyLeads } from "../../claims/election.ts";
import { aProcessFollows, aProcessReturns, followersAreOutranked, highestLeads } from "../../claims/rank.ts";
import { type Crisis, calm, duplicatedMessage, everythingBut, leaderCrash, reorderedMessages } from "../../crisis.ts";
import { titled } from "../../titles.ts";
import { leads } from "../../world.ts";
import type { Bully } from "./vocabulary.ts";

/** The crises under which the premises of the algorithm hold: only crashed processes are silent, and none restarts. */
const whereSilenceMeansDeath: readonly Crisis[] = [calm, leaderCrash, duplicatedMessage, reorderedMessages];

/** Claims that at most one process leads, if only crashed processes are silent. */
export const atMostOneBullyLeads: Claim<Bully> = atMostOneLeads(whereSilenceMeansDeath);

/** Claims that a process that becomes the leader is the highest of the processes that are up. */
export const theHighestLeads: StepClaim<Bully> = highestLeads(whereSilenceMeansDeath);

/** Claims that no process follows one that is up and does not lead. */
export const theFollowedLead: StateClaim<Bully> = always<Bully>(
  "the followed lead",
  ({ processes }) =>
    processes.every(({ leadership }) => {
      const followed = processes.find(({ process }) => process === leadership.leader);
      return followed === undefined || followed.status !== "up" || leads(followed);
    }),
  {
    ...titled("the followed lead", "followers have a real leader"),
    words: "If a process follows another process that is up, that other process really leads.",
    formula: "□ ∀p, q: leader(p) = q ∧ up(q) ⇒ leader(q) = q",
    under: whereSilenceMeansDeath,
    witness: aProcessFollows,
  },
);

/** Claims that a process never follows a lower one, whatever goes wrong. */
export const leadersOutrankFollowers: StateClaim<Bully> = followersAreOutranked();

/** Claims that only the highest process can lead as soon as it restarts, whatever goes wrong. */
export const nobodyReturnsAsTheLeader: StepClaim<Bully> = everyStep<Bully>(
  "nobody returns as the leader",
  (before, after) =>
    before.status === "up" || !leads(after) || after.cluster.processes.every((process) => process <= after.process),
  {
    ...titled("nobody returns as the leader", "only the highest returns as the leader"),
    words: "A process that starts or restarts leads at once only if no process in the cluster outranks it.",
    formula: "□[step] ∀p: ¬up(p) ∧ leader′(p) = p ⇒ p = max(P)",
    under: everythingBut(),
    needs: aProcessReturns,
    witness: somebodyLeads,
    source: "Garcia-Molina 1982, Bully: a process that recovers holds an election",
  },
);

/** Shows that another process takes over: one leads while a higher one is down. */
export const theLeadIsTakenOver: StateClaim<Bully> = sometimes<Bully>(
  "the lead is taken over",
  ({ processes, faults }) =>
    faults.crashes > 0 &&
    processes.some(
      (view) => leads(view) && processes.some((other) => other.status === "down" && other.process > view.process),
    ),
  {
    words: "After a crash of the highest process another one leads.",
    formula: "EF ∃p, q: leader(p) = p ∧ down(q) ∧ q > p",
    under: [leaderCrash],
  },
);

/** Every claim about the Bully algorithm. */
export const bullyClaims: readonly Claim<Bully>[] = [
  atMostOneBullyLeads,
  theHighestLeads,
  theFollowedLead,
  leadersOutrankFollowers,
  nobodyReturnsAsTheLeader,
  theLeadIsTakenOver,
];
