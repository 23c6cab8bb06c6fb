/** Claims about Omni-Paxos' ballot leader election. */
import { always, type Claim, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import {
  atMostOneLeads,
  epochsNeverGoBack,
  followersAgree,
  oneLeaderPerEpoch,
  somebodyLeads,
} from "../../claims/election.ts";
import {
  amnesia,
  calm,
  crashAndReturn,
  duplicatedMessage,
  everythingBut,
  leaderCrash,
  lostMessage,
  lostWrite,
  missingLink,
  partition,
  reorderedMessages,
  tornStep,
} from "../../crisis.ts";
import { isQuorum } from "../../quorum.ts";
import { titled } from "../../titles.ts";
import { leads } from "../../world.ts";
import type { OmniPaxos } from "./vocabulary.ts";

/** Claims that no ballot ever has two leaders, since each belongs to one process. */
export const oneLeaderPerBallot: Claim<OmniPaxos> = oneLeaderPerEpoch(everythingBut());

/** Claims that processes which follow the same ballot know the same leader. */
export const omniPaxosFollowersAgree: Claim<OmniPaxos> = followersAgree(everythingBut());

/** Claims that a process never follows a lower ballot than before. */
export const ballotsNeverGoBack: Claim<OmniPaxos> = {
  ...epochsNeverGoBack<OmniPaxos>(({ ballot }) => ballot),
  words: "The ballot of a process never decreases, not even after a crash.",
  formula: "□ ∀p: ballot′(p) ≥ ballot(p)",
  relativeEpochs: true,
  // Each process begins with a ballot of its own, so different ballots show nothing.
  witness: sometimes<OmniPaxos>(
    "an epoch begins",
    ({ processes }) => {
      const ballots = processes.flatMap(({ state }) => (state === undefined ? [] : [state.ballot]));
      return new Set(ballots).size < ballots.length;
    },
    { words: "A process moves on to the ballot of another.", formula: "EF ∃p ≠ q: ballot(p) = ballot(q)" },
  ),
};

/** Claims that a majority follows the leader's ballot, or a later one. */
export const leadersHaveAMajority: StateClaim<OmniPaxos> = always<OmniPaxos>(
  "leaders have a majority",
  ({ processes }) =>
    processes.every((leader) => {
      if (!leads(leader) || leader.state === undefined) return true;
      const { ballot } = leader.state;
      // The ballot of a process that can never restart is not known, so it is counted.
      const bound = processes.filter(({ state }) => state === undefined || state.ballot >= ballot);
      return isQuorum(
        leader.cluster.processes,
        bound.map(({ process }) => process),
      );
    }),
  {
    words: "As long as a process leads, a majority follows its ballot or a higher one.",
    formula: "□ ∀p: leader(p) = p ⇒ |{q: ballot(q) ≥ ballot(p)}| > n / 2",
    under: everythingBut("amnesia", "lost write"),
    witness: somebodyLeads,
    relativeEpochs: true,
  },
);

/** Claims that a process begins an election only if it hears from a majority, and no process in it knows a leader. */
export const candidatesAreConnected: StepClaim<OmniPaxos> = everyStep<OmniPaxos>(
  "candidates are connected",
  (before, after) => {
    if (before.status !== "up" || after.status !== "up" || after.state.role !== "candidate") return true;
    const { ballot, heard } = before.state;
    if (after.state.ballot === ballot) return true;
    const isConnected = isQuorum(after.cluster.processes, [after.process, ...heard.map(({ from }) => from)]);
    return isConnected && heard.every(({ happy }) => !happy);
  },
  {
    words:
      "A process becomes a candidate in a new ballot only after it has heard from a majority in which no process knew of a leader.",
    formula:
      "□[step] ∀p: role′(p) = candidate ∧ ballot′(p) > ballot(p) ⇒ |heard(p) ∪ {p}| > n / 2 ∧ ∀q ∈ heard(p): ¬happy(q)",
    under: everythingBut(),
    witness: sometimes<OmniPaxos>(
      "somebody takes over",
      ({ processes, faults }) => {
        const first = 2 * processes.length;
        return faults.crashes > 0 && processes.some((view) => leads(view) && (view.state?.ballot ?? 0) >= first);
      },
      {
        words: "After a crash, a process leads in a ballot with a higher number than the first one.",
        formula: "EF ∃p: leader(p) = p ∧ ballot(p) ≥ 2n",
        under: [leaderCrash],
      },
    ),
    relativeEpochs: true,
  },
);

/** Claims that a leader that a majority follows is not replaced by a process that this majority does not hear. */
export const followedLeadersStay: StepClaim<OmniPaxos> = everyStep<OmniPaxos>(
  "followed leaders stay",
  (before, after, world) => {
    if (before.status !== "up" || after.status !== "up" || !leads(before) || leads(after)) return true;
    const { ballot } = before.state;
    const followers = world.processes.filter(({ status, state }) => status === "up" && state?.ballot === ballot);
    return !isQuorum(after.cluster.processes, [before.process, ...followers.map(({ process }) => process)]);
  },
  {
    ...titled("followed leaders stay", "a leader that a majority follows is not deposed"),
    words: "A leader keeps leading as long as a majority follows its ballot.",
    formula: "□[step] ∀p: leader(p) = p ∧ |{q: ballot(q) = ballot(p)}| > n / 2 ⇒ leader′(p) = p",
    under: [
      calm,
      leaderCrash,
      crashAndReturn,
      lostMessage,
      duplicatedMessage,
      reorderedMessages,
      lostWrite,
      missingLink,
    ],
    witness: somebodyLeads,
    source: "Ng, Haridi and Carbone 2023",
    relativeEpochs: true,
  },
);

/** Claims that no leader is replaced if nothing fails except links that never worked. */
export const nobodyIsDeposed: StepClaim<OmniPaxos> = everyStep<OmniPaxos>(
  "nobody is deposed",
  (before, after) => !leads(before) || leads(after),
  {
    words: "A leader never stops leading, not even by a crash.",
    formula: "□[step] ∀p: leader(p) = p ⇒ leader′(p) = p",
    under: [calm, reorderedMessages, missingLink],
    witness: somebodyLeads,
    source: "Ng, Haridi and Carbone 2023",
    relativeEpochs: true,
  },
);

/**
 * Claims that at most one process leads, if clocks run at the same speed and heartbeats arrive in
 * time.
 *
 * @remarks
 * A leader that does not hear from a majority for two rounds stops leading. The others need longer
 * than that to notice, to stand for election, and to get followers.
 */
export const atMostOneOfOmniPaxosLeads: Claim<OmniPaxos> = atMostOneLeads([
  calm,
  leaderCrash,
  crashAndReturn,
  amnesia,
  lostMessage,
  duplicatedMessage,
  reorderedMessages,
  partition,
  tornStep,
  lostWrite,
  missingLink,
]);

/** Every claim about Omni-Paxos' ballot leader election. */
export const omniPaxosClaims: readonly Claim<OmniPaxos>[] = [
  oneLeaderPerBallot,
  omniPaxosFollowersAgree,
  ballotsNeverGoBack,
  leadersHaveAMajority,
  candidatesAreConnected,
  followedLeadersStay,
  nobodyIsDeposed,
  atMostOneOfOmniPaxosLeads,
];
