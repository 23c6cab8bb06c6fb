/** Which processes vote, and how that changes: section 6 of the paper, and sections 4.1 to 4.2 of Ongaro's thesis. */
import { endOf, everybodyIn, termAt, votersOf, withEntries } from "../../../spec/algorithms/raft-log/log.ts";
import type {
  LogLeader,
  RaftLog,
  RaftLogCommon,
  Reconfigure,
  Voters,
} from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

/**
 * Whether a process may stand for election: it votes now, or it did before a change that is not
 * committed as far as it knows.
 *
 * @remarks
 * Thesis, section 4.2.2: a process that is being removed may still be needed as the leader. A
 * process that waits to be added, or knows that it was removed, does not stand, so it does not
 * disturb the others.
 */
export function mayStand(self: ProcessId, { log, commitIndex }: RaftLogCommon): boolean {
  return [votersOf(log), votersOf(log, commitIndex)].some((voters) => everybodyIn(voters).includes(self));
}

/** The minimum election timeout, in heartbeats. */
const electionTimeout = 3;

/** Section 6, and thesis, section 4.2.1: begins a change of voters, or refuses it. New voters get the log first. */
export function reconfigure(cluster: Cluster<RaftLog>, leader: LogLeader, { voters }: Reconfigure): LogLeader {
  const { membership } = cluster.parameters;
  const wanted = inOrder(voters);
  const change = difference(votersOf(leader.log).current, wanted);
  if (change === 0) return withoutWaiting(leader);
  if (!isPossible(cluster, wanted) || !isSettled(leader) || membership === "fixed") return leader;
  if (membership === "single" && (change > 1 || !hasCommittedOfItsTerm(leader))) return leader;
  if (leader.catchingUp !== undefined && difference(leader.catchingUp.voters, wanted) === 0) return leader;
  return admit(cluster, { ...leader, catchingUp: { voters: wanted, upTo: endOf(leader.log).index, heartbeats: 0 } });
}

/**
 * Thesis, section 4.2.1: appends the new configuration once all new voters have caught up. It
 * applies at once. If the round took too long, begins another one, since the log has grown in the
 * meantime.
 */
export function admit(cluster: Cluster<RaftLog>, leader: LogLeader): LogLeader {
  const { catchingUp, log, matchIndex } = leader;
  if (catchingUp === undefined) return leader;
  const { voters, upTo, heartbeats } = catchingUp;
  const { current } = votersOf(log);
  const joining = voters.filter((process) => process !== cluster.self && !current.includes(process));
  if (joining.some((process) => matchIndex[process]! < upTo)) return leader;
  if (joining.length > 0 && heartbeats >= electionTimeout)
    return admit(cluster, { ...leader, catchingUp: { voters, upTo: endOf(log).index, heartbeats: 0 } });
  const isJoint = cluster.parameters.membership === "joint";
  return changedTo(withoutWaiting(leader), isJoint ? { current, next: voters } : { current: voters, next: null });
}

/** Thesis, section 4.2.1: counts the heartbeats in a round, to measure its duration. */
export function countHeartbeat(leader: LogLeader): LogLeader {
  const { catchingUp } = leader;
  if (catchingUp === undefined || catchingUp.heartbeats === electionTimeout) return leader;
  return { ...leader, catchingUp: { ...catchingUp, heartbeats: catchingUp.heartbeats + 1 } };
}

/** The processes that receive the leader's log: all voters, and those that will vote once they have caught up. */
export function receiversOf(self: ProcessId, { log, catchingUp }: LogLeader): readonly ProcessId[] {
  const all = [...everybodyIn(votersOf(log)), ...(catchingUp?.voters ?? [])];
  return inOrder(all).filter((process) => process !== self);
}

/** The leader without a change that waits for new voters. */
function withoutWaiting(leader: LogLeader): LogLeader {
  if (leader.catchingUp === undefined) return leader;
  const { catchingUp: _, ...others } = leader;
  return others;
}

/** Section 6: appends the new configuration alone as soon as the joint one is committed. */
export function concludeChange(leader: LogLeader): LogLeader {
  const { next } = votersOf(leader.log);
  if (next === null || !isSettled(leader)) return leader;
  return changedTo(leader, { current: next, next: null });
}

/** Section 6: a leader that is removed leads until the change is committed. */
export function isRemoved(self: ProcessId, leader: LogLeader): boolean {
  return isSettled(leader) && !everybodyIn(votersOf(leader.log)).includes(self);
}

/** Whether the current configuration is committed as far as the leader knows. Only then may the next change begin. */
function isSettled({ log, commitIndex }: LogLeader): boolean {
  return votersOf(log) === votersOf(log, commitIndex);
}

/**
 * Ongaro's correction (raft-dev, July 2015): once an entry of its own term is committed, changes by
 * earlier leaders are committed or gone.
 */
function hasCommittedOfItsTerm({ log, commitIndex, term }: LogLeader): boolean {
  return termAt(log, commitIndex) === term;
}

/** Whether a configuration has at least one process, and only processes of the cluster. */
function isPossible({ processes }: Cluster<RaftLog>, voters: readonly ProcessId[]): boolean {
  return voters.length > 0 && voters.every((process) => processes.includes(process));
}

/** The number of processes that are in only one of two configurations. */
function difference(one: readonly ProcessId[], other: readonly ProcessId[]): number {
  return everybodyIn({ current: one, next: other }).filter((p) => one.includes(p) !== other.includes(p)).length;
}

function changedTo(leader: LogLeader, voters: Voters): LogLeader {
  return { ...leader, log: withEntries(leader.log, { type: "configuration", term: leader.term, voters }) };
}

function inOrder(processes: readonly ProcessId[]): readonly ProcessId[] {
  return [...new Set(processes)].sort((a, b) => a - b);
}
