/** Claims about Raft with its log: the five properties of figure 3, and the facts that they depend on. */
import { always, type Claim, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { epochsNeverGoBack, followersAgree, oneLeaderPerEpoch, somebodyLeads } from "../../claims/election.ts";
import {
  aLeaderHasAppended,
  leadersHaveCommits,
  leadersOnlyAppend,
  listPairs,
  logsMatch,
  stateMachinesAgree,
  whileDisksKeep,
} from "../../claims/log/properties.ts";
import { lastInCommon } from "../../claims/log/replica.ts";
import { leads } from "../../world.ts";
import { commits, readReplica } from "./commits.ts";
import { decide, endOf, votersOf } from "./log.ts";
import type { Log, RaftLog } from "./vocabulary.ts";

/** Shows that an entry can be committed at all. */
const somethingIsCommitted: StateClaim<RaftLog> = sometimes<RaftLog>(
  "something is committed",
  (world) => world.processes.some(({ state }) => state !== undefined && state.commitIndex > 0),
  { words: "A process knows that an entry is committed.", formula: "EF ∃p: commitIndex(p) > 0", relativeEpochs: true },
);

/** Election Safety: at most one leader can be elected in a given term. */
export const electionSafety: Claim<RaftLog> = {
  ...(oneLeaderPerEpoch() as Claim<RaftLog>),
  source: "Ongaro and Ousterhout 2014, figure 3, Election Safety",
};

/** Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new ones. */
export const leaderAppendOnly: StepClaim<RaftLog> = {
  ...leadersOnlyAppend(readReplica),
  witness: aLeaderHasAppended(readReplica),
  relativeEpochs: true,
};

/** Log Matching: if two logs have an entry with the same index and term, they are equal up to this entry. */
export const logMatching: StateClaim<RaftLog> = {
  ...logsMatch(readReplica),
  witness: sometimes<RaftLog>(
    "two logs have an entry in common",
    (world) => listPairs(world, readReplica).some(([one, other]) => lastInCommon(one, other) > 0),
    {
      words: "Two logs have an entry with the same position and term.",
      formula: "EF ∃p ≠ q, i: term(log(p)[i]) = term(log(q)[i])",
    },
  ),
  relativeEpochs: true,
};

/** Leader Completeness: an entry that is committed in a term is in the logs of the leaders of all later terms. */
export const leaderCompleteness: StateClaim<RaftLog> = {
  ...leadersHaveCommits(readReplica, commits),
  witness: somethingIsCommitted,
  relativeEpochs: true,
};

/** State Machine Safety: two processes never apply different entries at the same index. */
export const stateMachineSafety: StateClaim<RaftLog> = {
  // No log begins with a snapshot here, so each snapshot must end with an entry that a step has committed.
  ...stateMachinesAgree(readReplica, commits, (history, index, term) =>
    history.some((commit) => commit.index === index && commit.entry.term === term),
  ),
  witness: somethingIsCommitted,
  relativeEpochs: true,
};

/**
 * Claims that a majority of the configuration that a leader had when it was elected voted for it.
 *
 * @remarks
 * The claim reads the voters' states, not the leader's count. If a voter has already entered a
 * later term, its vote is not known any more, and counts as given.
 */
export const logLeadersWereElected: StateClaim<RaftLog> = always<RaftLog>(
  "leaders were elected",
  ({ processes }) =>
    processes.every((view) => {
      if (!leads(view) || view.state === undefined) return true;
      const { term, log } = view.state;
      const { lastIncludedIndex, lastIncludedTerm } = log.snapshot;
      if (lastIncludedIndex > 0 && lastIncludedTerm === term) return true;
      const mayHaveVoted = processes.filter(
        ({ state }) =>
          state === undefined || state.term > term || (state.term === term && state.votedFor === view.process),
      );
      return decide(
        votersOf(log, endOfEarlierTerms(log, term)),
        mayHaveVoted.map(({ process }) => process),
      );
    }),
  {
    words:
      "A majority of the configuration in which a leader was elected has voted for it or is in a later term by now, unless the leader's snapshot reaches its own term.",
    formula:
      "□ ∀p: leader(p) = p ⇒ decides({q: votedFor(q) = p ∧ term(q) = term(p) ∨ term(q) > term(p)}, configuration of log(p) before term(p))",
    under: whileDisksKeep(),
    witness: somebodyLeads as StateClaim<RaftLog>,
    source: "Ongaro and Ousterhout 2014, sections 5.2 and 6",
    relativeEpochs: true,
  },
);

/** Every claim about Raft with its log, however its membership changes. */
export const raftLogClaims: readonly Claim<RaftLog>[] = [
  electionSafety,
  followersAgree(),
  { ...epochsNeverGoBack<RaftLog>((state) => state.term), relativeEpochs: true },
  logLeadersWereElected,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
];

/** The index at which a log ended before its entries of a term. */
function endOfEarlierTerms(log: Log, term: number): number {
  return endOf(log).index - log.entries.filter((entry) => entry.term === term).length;
}
