/** Replication of the log: section 5.3. */

import type { LogPosition } from "../../../spec/algorithms/raft/vocabulary.ts";
import { entriesFrom, termAt, upTo, withEntries } from "../../../spec/algorithms/raft-log/log.ts";
import type {
  AppendEntries,
  AppendEntriesResponse,
  Entry,
  InstallSnapshotResponse,
  Log,
  LogFollower,
  LogLeader,
  RaftLog,
} from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { endOfBatch, findLastPossible, isNearBeginning } from "./batches.ts";
import { commit } from "./commit.ts";
import { admit, concludeChange, isRemoved, receiversOf } from "./membership.ts";

/**
 * Section 5.3: sends each process the next entries that it lacks, as far as the leader knows. This
 * is also the heartbeat.
 */
export function replicate(cluster: Cluster<RaftLog>, leader: LogLeader): readonly Effect<RaftLog>[] {
  return receiversOf(cluster.self, leader).map((process) => replicateTo(cluster, leader, process));
}

/**
 * Sections 5.3 and 7: sends the entries from `nextIndex` to the end of their batch, or the snapshot
 * if the leader has compacted the entry before.
 */
function replicateTo(cluster: Cluster<RaftLog>, leader: LogLeader, process: ProcessId): Effect<RaftLog> {
  const { term, log, commitIndex, nextIndex } = leader;
  const prevLogIndex = nextIndex[process]! - 1;
  const prevLogTerm = termAt(log, prevLogIndex);
  if (prevLogTerm === undefined) return send(process, { type: "InstallSnapshot", term, snapshot: log.snapshot });
  const entries = entriesFrom(upTo(log, endOfBatch(cluster, leader, process)), prevLogIndex + 1);
  const message = { type: "AppendEntries", term, prevLogIndex, prevLogTerm, entries } as const;
  return send(process, { ...message, leaderCommit: commitIndex });
}

/** Figure 2, receiver of AppendEntries: appends new entries if the log has the entry before them. */
export function appendEntries(
  cluster: Cluster<RaftLog>,
  follower: LogFollower,
  message: AppendEntries,
  leader: ProcessId,
): Step<RaftLog> {
  const { term, commitIndex } = follower;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  const success = matches(follower.log, prevLogIndex, prevLogTerm);
  const matchIndex = success ? prevLogIndex + entries.length : 0;
  const hint =
    success || isNearBeginning(cluster, prevLogIndex) ? {} : { lastPossible: describeGap(follower.log, message) };
  const answer = send(leader, { type: "AppendEntriesResponse", term, success, matchIndex, ...hint });
  const log = success ? merged(follower.log, prevLogIndex, entries) : follower.log;
  const committed = Math.max(commitIndex, Math.min(leaderCommit, matchIndex));
  const isNews = log !== follower.log || committed !== commitIndex;
  return [isNews ? { ...follower, log, commitIndex: committed } : follower, answer, setTimer("election")];
}

/** The last entry of a follower's log that may match the leader's, if the entry before the new ones does not. */
function describeGap(log: Log, { prevLogIndex, prevLogTerm }: AppendEntries): LogPosition {
  // The snapshot was committed, so it matches.
  const index = Math.max(
    log.snapshot.lastIncludedIndex,
    findLastPossible(log, { index: prevLogIndex, term: prevLogTerm }),
  );
  return { term: termAt(log, index)!, index };
}

/**
 * Whether a log has an entry of this term at this index. Compacted entries always match: they were
 * committed, so every leader has them.
 */
function matches(log: Log, index: number, term: number): boolean {
  return index <= log.snapshot.lastIncludedIndex || termAt(log, index) === term;
}

/**
 * Figure 2, steps 3 and 4: removes an entry that conflicts with a new one, and all after it. Equal
 * entries are kept.
 */
function merged(log: Log, prevLogIndex: number, entries: readonly Entry[]): Log {
  const first = entries.findIndex(({ term }, i) => !matches(log, prevLogIndex + 1 + i, term));
  return first === -1 ? log : withEntries(upTo(log, prevLogIndex + first), ...entries.slice(first));
}

/**
 * Section 5.3: notes which entries a follower has, and continues from there. If the follower
 * refused, goes back to the last entry that may match, or by one entry if the refusal does not say.
 */
export function learn(
  cluster: Cluster<RaftLog>,
  leader: LogLeader,
  answer: AppendEntriesResponse | InstallSnapshotResponse,
  follower: ProcessId,
): Step<RaftLog> {
  // A leader replicates nothing to itself, and has no index for that.
  if (follower === cluster.self) return [leader];
  const known = leader.matchIndex[follower]!;
  if (answer.type === "AppendEntriesResponse" && !answer.success) {
    const [{ lastPossible }, next] = [answer, leader.nextIndex[follower]!];
    const nextIndex = Math.max(known, lastPossible ? findLastPossible(leader.log, lastPossible) : next - 2) + 1;
    // An older refusal has arrived late.
    if (nextIndex >= next) return [leader];
    const back = { ...leader, nextIndex: { ...leader.nextIndex, [follower]: nextIndex } };
    return [back, replicateTo(cluster, back, follower)];
  }
  // An older response has arrived late.
  if (answer.matchIndex <= known) return [leader];
  const matchIndex = { ...leader.matchIndex, [follower]: answer.matchIndex };
  const nextIndex = { ...leader.nextIndex, [follower]: answer.matchIndex + 1 };
  return proceed(cluster, leader, { ...leader, matchIndex, nextIndex });
}

/**
 * Completes a step of the leader: commits entries, continues a change of voters, and sends each
 * process its batch if that has grown, or if it has completed the one before.
 */
export function proceed(cluster: Cluster<RaftLog>, before: LogLeader, after: LogLeader): Step<RaftLog> {
  const leader = settled(cluster, after);
  const news = receiversOf(cluster.self, leader)
    .filter((process) => endOfBatch(cluster, leader, process) > endOfBatch(cluster, before, process))
    .map((process) => replicateTo(cluster, leader, process));
  if (!isRemoved(cluster.self, leader)) return [leader, ...news];
  const { term, votedFor, log, commitIndex } = leader;
  const deposed: LogFollower = { role: "follower", term, votedFor, leader: null, log, commitIndex };
  return [deposed, ...news, cancelTimer("heartbeat"), setTimer("election")];
}

/**
 * Repeats until nothing changes. If the leader is the only voter, it commits the end of a change as
 * soon as it appends it.
 */
function settled(cluster: Cluster<RaftLog>, leader: LogLeader): LogLeader {
  const next = admit(cluster, concludeChange(commit(cluster.self, leader)));
  return next === leader ? leader : settled(cluster, next);
}
