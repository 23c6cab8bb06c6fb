/** The steps of a leader: heartbeats, the check of its quorum, its lease, and stepping down. */

import type { RaftCandidate, RaftDurable } from "../../../spec/algorithms/raft/vocabulary.ts";
import type {
  ProductionFollower,
  ProductionLeader,
  RaftProduction,
} from "../../../spec/algorithms/raft-production/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { isVoter, others, votersOf } from "./cluster.ts";

/**
 * Section 5.2: a candidate with the votes of a majority leads. It sends heartbeats at once to
 * prevent new elections.
 */
export function lead(cluster: Cluster<RaftProduction>, { term, votedFor, log }: RaftCandidate): Step<RaftProduction> {
  const leader: ProductionLeader = {
    role: "leader",
    term,
    votedFor,
    log,
    acknowledged: [],
    lease: "lapsed",
    transferee: null,
  };
  const [next, ...effects] = heartbeat(cluster, leader);
  const watched = cluster.parameters.checkQuorum ? [setTimer("quorum")] : [];
  return [next, cancelTimer("election"), ...watched, ...effects];
}

/**
 * Sections 5.2 and 6.4.1: sends a heartbeat and counts the answers to it. Until a majority has
 * answered there is no lease.
 */
export function heartbeat(cluster: Cluster<RaftProduction>, leader: ProductionLeader): Step<RaftProduction> {
  const { term } = leader;
  const lease = leader.lease === "held" ? "lapsed" : leader.lease;
  const round = { ...leader, acknowledged: [], lease };
  const [next, ...renewed] = cluster.parameters.checkQuorum ? acknowledge(cluster, round, cluster.self) : [leader];
  return [next, ...broadcast(others(cluster), { type: "AppendEntries", term }), setTimer("heartbeat"), ...renewed];
}

/**
 * Sections 6.2 and 6.4.1: counts an answer. With a majority of the voters, the leader may continue,
 * and holds its lease until the next heartbeat.
 *
 * @remarks
 * The lease ends one tick after the heartbeat was sent, even if the answers were late. An answer
 * does not say which heartbeat it belongs to, so it may belong to the previous one. This is safe:
 * voters stay with their leader for 3 ticks after the previous heartbeat arrived, and the lease
 * ends 2 ticks after that heartbeat was sent.
 */
export function acknowledge(
  cluster: Cluster<RaftProduction>,
  leader: ProductionLeader,
  from: ProcessId,
): Step<RaftProduction> {
  const { checkQuorum, leaderLease } = cluster.parameters;
  const voters = votersOf(cluster);
  const isKnown = leader.acknowledged.includes(from) || isQuorum(voters, leader.acknowledged);
  if (!checkQuorum || isKnown || !isVoter(cluster, from)) return [leader];
  const acknowledged = [...leader.acknowledged, from].sort((a, b) => a - b);
  if (!isQuorum(voters, acknowledged)) return [{ ...leader, acknowledged }];
  const lease = leaderLease && leader.lease !== "given up" ? "held" : leader.lease;
  return [{ ...leader, acknowledged, lease }, setTimer("quorum")];
}

/**
 * Sections 6.2 and 3.10: a leader that reaches no majority, is asked to resign, or hears another
 * leader of its term, becomes a follower in the same term.
 */
export function stepDown(cluster: Cluster<RaftProduction>, leader: ProductionLeader): Step<RaftProduction> {
  return [following(leader), ...atRest(cluster, leader), setTimer("election")];
}

/** This process as a follower in the same term. By default it knows no leader. */
export function following(
  { term, votedFor, log }: RaftDurable,
  leader: ProcessId | null = null,
  heard = false,
): ProductionFollower {
  return { role: "follower", term, votedFor, leader, heard, log };
}

/** Cancels the timers that only a leader has. */
export function atRest(
  { parameters }: Cluster<RaftProduction>,
  { transferee }: ProductionLeader,
): readonly Effect<RaftProduction>[] {
  return [
    cancelTimer("heartbeat"),
    ...(parameters.checkQuorum ? [cancelTimer("quorum")] : []),
    ...(transferee === null ? [] : [cancelTimer("transfer")]),
  ];
}
