/** Ready-made claims for a log that is replicated as in Raft. */
import type { Claim } from "../../claim.ts";
import type { ProcessId, Vocabulary } from "../../vocabulary.ts";
import { oneLeaderPerEpoch } from "../election.ts";
import { type Committed, recordCommitsAndChanges } from "./commits.ts";
import {
  aLeaderHasAppended,
  leadersHaveCommits,
  leadersOnlyAppend,
  logsMatch,
  stateMachinesAgree,
} from "./properties.ts";
import { checkingMatchIndex, checkingReader } from "./reader.ts";
import type { Replica } from "./replica.ts";
import {
  aMajorityHasCommits,
  commitIndexNeverFalls,
  committedEntriesStay,
  leadersCommitOwnTerm,
  matchIndexNeverFalls,
  oneVotePerTerm,
  termsNeverFall,
} from "./rules.ts";
import {
  aLeaderCommits,
  aLeaderFollowsACommit,
  aMatchIndexIsKnown,
  anEntryIsReplicated,
  somebodyVotes,
} from "./witnesses.ts";

/**
 * Claims the five properties of Raft's paper, and the rules for terms, votes and commits on which they rest.
 *
 * @remarks
 * The list includes {@link oneLeaderPerEpoch}. The protocol's `leadership` says who leads. If `read` returns anything
 * but a {@link Replica}, the check ends with the error `claim-answer`.
 *
 * A process that can never restart counts as having every entry, so only a scenario with a restart tests the disk.
 * “Leaders have what is committed” is not tested in a scenario without an election after a commit.
 *
 * For relative epochs, add `relativeEpochs: true` to each claim if `read` only copies terms. Symmetry is refused if
 * entries name processes.
 *
 * @param read - reads the state of one process. For a crashed process, that is the state in which it would restart
 * @param matchIndex - reads from the state of a leader the last index that it knows each follower to have. It adds the
 * claim that these never fall. A missing follower counts as removed, and may return with any index, so give 0 for none
 * @throws TypeError if an argument is no function
 *
 * @example
 * ```ts
 * import { logClaims } from "interregnum";
 * import type { RaftLog } from "interregnum/raft-log";
 *
 * const claims = logClaims<RaftLog>(({ term, votedFor, commitIndex, log: { entries, snapshot } }) => ({
 *   term,
 *   vote: votedFor,
 *   commitIndex,
 *   entries,
 *   snapshot: { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm },
 * }));
 * claims.length; // 11
 * ```
 */
export function logClaims<V extends Vocabulary>(
  read: (state: V["State"]) => Replica,
  matchIndex?: (leader: V["State"]) => Readonly<Record<ProcessId, number>> | ReadonlyMap<ProcessId, number>,
): readonly Claim<V>[] {
  if (typeof read !== "function")
    throw new TypeError("logClaims needs a function from a state to { term, vote, commitIndex, entries }");
  if (matchIndex !== undefined && typeof matchIndex !== "function")
    throw new TypeError("the second argument of logClaims is a function, such as (leader) => leader.matchIndex");
  const matchIndexOf = matchIndex && checkingMatchIndex<V>(matchIndex);
  const replicaOf = checkingReader<V>(read);
  const commits = recordCommitsAndChanges(replicaOf);
  const voted = somebodyVotes(replicaOf);
  const committed = aLeaderCommits(replicaOf);
  return [
    oneLeaderPerEpoch() as Claim<V>,
    { ...leadersOnlyAppend(replicaOf), witness: aLeaderHasAppended(replicaOf) },
    { ...logsMatch(replicaOf), witness: anEntryIsReplicated(replicaOf) },
    { ...leadersHaveCommits(replicaOf, commits), witness: aLeaderFollowsACommit(replicaOf, commits) },
    { ...stateMachinesAgree(replicaOf, commits, contradictsNone), witness: committed },
    { ...termsNeverFall(replicaOf), witness: voted },
    { ...oneVotePerTerm(replicaOf), witness: voted },
    { ...commitIndexNeverFalls(replicaOf), witness: committed },
    { ...committedEntriesStay(replicaOf), witness: committed },
    { ...aMajorityHasCommits(replicaOf, commits), witness: committed },
    { ...leadersCommitOwnTerm(replicaOf), witness: committed },
    ...(matchIndexOf
      ? [{ ...matchIndexNeverFalls(replicaOf, matchIndexOf), witness: aMatchIndexIsKnown(matchIndexOf) }]
      : []),
  ];
}

/** A log may begin with a snapshot whose entries no step has committed. */
function contradictsNone(history: readonly Committed[], index: number, term: number): boolean {
  return history.every((commit) => commit.index !== index || commit.entry.term === term);
}
