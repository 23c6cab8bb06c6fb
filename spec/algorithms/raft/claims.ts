/** Claims about Raft's election. */
import { always, type Claim, everyStep, type StateClaim, type StepClaim } from "../../claim.ts";
import { epochsNeverGoBack, followersAgree, oneLeaderPerEpoch, somebodyLeads } from "../../claims/election.ts";
import {
  calm,
  crashAndReturn,
  duplicatedMessage,
  everythingBut,
  leaderCrash,
  lostMessage,
  reorderedMessages,
} from "../../crisis.ts";
import { followsFrom } from "../../lemmas.ts";
import { isQuorum } from "../../quorum.ts";
import type { Configuration, ProcessId } from "../../vocabulary.ts";
import { leads, type View } from "../../world.ts";
import { logsAreCompared, votesAreCounted } from "./lemmas.ts";
import { emptyLog, isUpToDate, type Raft } from "./vocabulary.ts";
import { oneVotePerTerm, type Vote, votes } from "./votes.ts";

export { oneVotePerTerm, type Vote, votes } from "./votes.ts";

/** Claims that no term ever has two leaders. */
export const oneLeaderPerTerm: Claim<Raft> = oneLeaderPerEpoch();

/** Claims that two processes never know different leaders of the same term. */
export const raftFollowersAgree: Claim<Raft> = followersAgree();

/** Claims that the term of a process never decreases. */
export const termsNeverGoBack: Claim<Raft> = {
  ...epochsNeverGoBack<Raft>((state) => state.term),
  relativeEpochs: true,
  saturation: 2,
};

/** Claims that a majority voted for each leader in its term, according to the voters and not to the leader's count. */
export const leadersWereElected: StateClaim<Raft> = always<Raft, readonly Vote[]>(
  "leaders were elected",
  // The history is read only if a process leads. Otherwise the explorer reuses the answer for all histories.
  (world) =>
    world.processes.every((view) => !leads(view) || isQuorum(view.cluster.processes, votersOf(view, world.history))),
  {
    words: "The leader of a term has the votes of a majority in that term.",
    formula: "□ ∀p: leader(p) = p ⇒ |{q: voted(q, term(p), p)}| > n / 2",
    under: everythingBut(),
    history: votes,
    witness: somebodyLeads,
    source: "Ongaro and Ousterhout 2014, section 5.2",
    relativeEpochs: true,
    mayForget: true,
    saturation: 2,
  },
);
followsFrom(votesAreCounted, leadersWereElected);

/**
 * Claims the election restriction: a new leader's log is at least as up to date as those of a
 * majority.
 *
 * @remarks
 * The claim uses the logs that the voters had when they voted. When the last vote arrives, a voter
 * may already be in a later term, with entries that the new leader of the old term does not have.
 *
 * It needs disks that keep their writes. A candidate that has lost its log can stand in the same term again, and win
 * with a late vote for the log that it had.
 */
export const leadersAreUpToDate: StepClaim<Raft> = everyStep<Raft, readonly Vote[]>(
  "leaders are up to date",
  (before, after, world) => {
    if (leads(before) || !leads(after) || after.state === undefined) return true;
    const { log } = after.state;
    const notAhead = world.history.filter((vote) => isUpToDate(log, vote.log));
    return isQuorum(after.cluster.processes, votersOf(after, notAhead));
  },
  {
    words: "The log of a new leader is at least as up to date as the logs of a majority were when they voted for it.",
    formula:
      "□[step] ∀p: leader(p) ≠ p ∧ leader′(p) = p ⇒ |{q: voted(q, term′(p), p) ∧ log(q) when it voted ≤ log′(p)}| > n / 2",
    under: everythingBut("amnesia", "lost write"),
    history: votes,
    witness: somebodyLeads,
    needs: {
      words: "an election among processes with different logs",
      isMet: ({ parameters }) => Object.keys(parameters?.log ?? {}).length > 0,
      isCondition: true,
      // The longest log is the least up to date. A request only adds an entry of the same term.
      parameters: { log: { 1: { term: 1, index: 2 }, 2: { term: 2, index: 1 }, 3: { term: 2, index: 1 } } },
    },
    source: "Ongaro and Ousterhout 2014, section 5.4.1",
    relativeEpochs: true,
    mayForget: true,
    saturation: 2,
  },
);
followsFrom(logsAreCompared, leadersAreUpToDate);

/**
 * Claims that at most one process leads, if heartbeats arrive before election timers fire and
 * all logs are equal.
 *
 * @remarks
 * Raft only guarantees one leader per term, and needs no more: a deposed leader may not know yet
 * that it is deposed. If the logs differ, a leader can be deposed although nothing goes wrong: a
 * candidate whose log is behind wins a term, while a third process that refused it already stands
 * for the next one. So the claim excludes such clusters, and is not made with requests, which change a log.
 */
export const atMostOneRaftLeads: StateClaim<Raft> = always<Raft>(
  "at most one leads",
  (world) => world.processes.filter(leads).length <= 1 || !logsEndAlike(world.processes[0]!.cluster),
  {
    words: "At most one process leads at any time, provided that all logs start equally up to date and never change.",
    formula: "(∀p, q: log₀(p) = log₀(q)) ⇒ □ ∀p, q: leader(p) = p ∧ leader(q) = q ⇒ p = q",
    under: [calm, leaderCrash, crashAndReturn, lostMessage, duplicatedMessage, reorderedMessages],
    withoutRequests: true,
    needs: { words: "logs that are equally up to date", isMet: logsEndAlike },
    witness: somebodyLeads,
    relativeEpochs: true,
    saturation: 2,
  },
);

/** Every claim about Raft's election. */
export const raftClaims: readonly Claim<Raft>[] = [
  oneLeaderPerTerm,
  raftFollowersAgree,
  termsNeverGoBack,
  oneVotePerTerm,
  leadersWereElected,
  leadersAreUpToDate,
  atMostOneRaftLeads,
];

/** The processes that voted for the process of `view` in its term. */
function votersOf({ process, state }: View<Raft>, given: readonly Vote[]): readonly ProcessId[] {
  return given.filter(({ term, candidate }) => term === state?.term && candidate === process).map(({ voter }) => voter);
}

/** Whether all initial logs ended at the same position. */
function logsEndAlike({ processes, parameters }: Configuration<Raft>): boolean {
  const ends = processes.map((process) => parameters.log[process] ?? emptyLog);
  return ends.every(({ term, index }) => term === ends[0]?.term && index === ends[0].index);
}
