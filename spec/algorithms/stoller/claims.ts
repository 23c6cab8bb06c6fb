/** Claims about Stoller's Bully. */
import { always, type Claim, type StateClaim, sometimes } from "../../claim.ts";
import { atMostOneLeads, epochsNeverGoBack, followersAgree, oneLeaderPerEpoch } from "../../claims/election.ts";
import { followersAreOutranked, highestLeads } from "../../claims/rank.ts";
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
import type { Stoller } from "./vocabulary.ts";

/**
 * The crises in which no working leader is suspected. Unlike in Bully, processes may restart, and
 * one message may be lost.
 */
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

/** Claims that no election has two winners. */
export const oneStollerLeaderPerElection: Claim<Stoller> = oneLeaderPerEpoch(everythingBut());

/** Claims that processes that follow the winner of the same election follow the same process. */
export const stollerFollowersAgree: Claim<Stoller> = followersAgree(everythingBut());

/** Claims that at most one process leads if no working leader is suspected, even if a higher process restarts. */
export const atMostOneStollerLeads: Claim<Stoller> = atMostOneLeads(whereSilenceMeansDeath);

/** Claims that a process never uses the number of an election again. */
export const electionsNeverGoBack: Claim<Stoller> = {
  ...epochsNeverGoBack<Stoller>(({ held }) => held),
  ...titled("epochs never go back", "own elections are numbered upwards"),
  words:
    "A process's count of its own elections never decreases, not even after a crash, although the epoch that it follows can.",
  formula: "□ ∀p: held′(p) ≥ held(p)",
  relativeEpochs: true,
};

/** Claims that a follower was halted in the very election that its leader won. */
export const followersFollowWinners: StateClaim<Stoller> = always<Stoller>(
  "followers follow winners",
  ({ processes }) =>
    processes.every(({ status, state }) => {
      if (status !== "up" || state.role !== "follower") return true;
      const place = processes.findIndex(({ process }) => process === state.leader);
      const leader = processes[place]!.state;
      if (leader === undefined) return true;
      const last = leader.held * processes.length + place;
      return state.election < last || (state.election === last && leader.role !== "elec2");
    }),
  {
    words: "A process follows another only in an election that the other has already finished.",
    formula: "□ ∀p: follows(p, q, e) ⇒ e < last(q) ∨ (e = last(q) ∧ role(q) ≠ elec2)",
    under: everythingBut("amnesia", "lost write"),
    witness: sometimes<Stoller>(
      "a follower of a winner",
      ({ processes }) => processes.some(({ status, state }) => status === "up" && state.role === "follower"),
      { words: "A process follows the winner of an election.", formula: "EF ∃p, q, e: follows(p, q, e)" },
    ),
    source: "Stoller 1997: Leader is sent to those that acknowledged, and counts in the election for which they wait",
    relativeEpochs: true,
  },
);

/** Every claim about Stoller's Bully. */
export const stollerClaims: readonly Claim<Stoller>[] = [
  oneStollerLeaderPerElection,
  stollerFollowersAgree,
  atMostOneStollerLeads,
  highestLeads(whereNobodyReturns),
  followersAreOutranked(),
  electionsNeverGoBack,
  followersFollowWinners,
];
