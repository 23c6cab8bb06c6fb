/**
 * Discovery and synchronization: an elected process gets a new epoch accepted, and leads once a
 * quorum has its log.
 *
 * A process accepts each epoch only once, so two leaders can never get the same epoch accepted by a
 * quorum.
 */

import { isLater, isMoreRecent, isSameZxid } from "../../../spec/algorithms/zookeeper/order.ts";
import type {
  AckEpoch,
  Logged,
  NewLeader,
  Zookeeper,
  ZookeeperFollowing,
  ZookeeperLeading,
  ZookeeperState,
} from "../../../spec/algorithms/zookeeper/vocabulary.ts";
import { broadcast, send, setTimer } from "../../../spec/effect.ts";
import type { Step } from "../../../spec/protocol.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";

/** An elected process waits for a quorum to connect, and counts itself first. */
export function lead(
  cluster: Cluster<Zookeeper>,
  elector: Pick<ZookeeperLeading, "acceptedEpoch" | "currentEpoch" | "zxid" | "round" | "vote">,
): Step<Zookeeper> {
  const { acceptedEpoch } = elector;
  const leader = { ...elector, role: "leading", phase: "connecting", epoch: acceptedEpoch + 1, followers: [] } as const;
  return connect(cluster, leader, cluster.self, acceptedEpoch);
}

/** Once a quorum has connected, the leader proposes an epoch later than all that they have accepted. */
export function connect(
  cluster: Cluster<Zookeeper>,
  leader: ZookeeperLeading,
  from: ProcessId,
  acceptedEpoch: number,
): Step<Zookeeper> {
  if (leader.phase !== "connecting") return [leader, send(from, { type: "leaderInfo", epoch: leader.epoch })];
  if (leader.followers.includes(from)) return [leader];
  const epoch = Math.max(leader.epoch, acceptedEpoch + 1);
  const followers = withProcess(leader.followers, from);
  if (!isQuorum(cluster.processes, followers)) return [{ ...leader, epoch, followers }];
  const others = followers.filter((process) => process !== cluster.self);
  // The leader accepts the epoch itself before it proposes it to others.
  const proposing = { ...leader, phase: "proposing", epoch, acceptedEpoch: epoch, followers: [] } as const;
  const [next, ...effects] = acknowledge(cluster, proposing, cluster.self);
  return [next, setTimer("patience"), ...broadcast(others, { type: "leaderInfo", epoch }), ...effects];
}

/** Counts a follower that accepts the epoch, unless its log is more recent than the leader's. */
export function countAccepted(
  cluster: Cluster<Zookeeper>,
  leader: ZookeeperLeading,
  from: ProcessId,
  follower: AckEpoch,
): Step<Zookeeper> {
  const isNew = leader.phase === "proposing" && follower.epoch === leader.epoch;
  return isNew && !isMoreRecent(follower, leader) ? acknowledge(cluster, leader, from) : [leader];
}

/** Counts a follower that has the leader's log. */
export function countSynchronized(
  cluster: Cluster<Zookeeper>,
  leader: ZookeeperLeading,
  from: ProcessId,
  epoch: number,
): Step<Zookeeper> {
  const isAsked = leader.phase === "synchronizing" || leader.phase === "established";
  return isAsked && epoch === leader.epoch ? acknowledge(cluster, leader, from) : [leader];
}

/** Counts an answer. With a quorum, the leader enters the next phase, or continues to lead. */
function acknowledge(cluster: Cluster<Zookeeper>, leader: ZookeeperLeading, from: ProcessId): Step<Zookeeper> {
  if (leader.followers.includes(from) || isQuorum(cluster.processes, leader.followers)) return [leader];
  const next = { ...leader, followers: withProcess(leader.followers, from) };
  if (!isQuorum(cluster.processes, next.followers)) return [next];
  if (leader.phase !== "proposing") return [{ ...next, phase: "established" }, setTimer("patience")];
  const { epoch, zxid, vote } = leader;
  const synchronizing = { ...next, phase: "synchronizing", currentEpoch: epoch } as const;
  const [after, ...effects] = heartbeat(cluster, { ...synchronizing, vote: { ...vote, zxid, peerEpoch: epoch } });
  return [after, setTimer("patience"), ...effects];
}

/** Sends a heartbeat, and counts the answers to it. */
export function heartbeat(cluster: Cluster<Zookeeper>, leader: ZookeeperLeading): Step<Zookeeper> {
  const { epoch, vote } = leader;
  const others = cluster.processes.filter((process) => process !== cluster.self);
  const [next, ...effects] = acknowledge(cluster, { ...leader, followers: [] }, cluster.self);
  return [next, ...broadcast(others, { type: "newLeader", epoch, zxid: vote.zxid }), setTimer("heartbeat"), ...effects];
}

/** Connects to the leader. The process repeats this until the leader is ready. */
export function follow(follower: ZookeeperFollowing): Step<Zookeeper> {
  const { vote, acceptedEpoch } = follower;
  return [follower, send(vote.leader, { type: "followerInfo", acceptedEpoch })];
}

/** Accepts an epoch later than any before, and reports how recent its log is. */
export function acceptEpoch(follower: ZookeeperFollowing, from: ProcessId, epoch: number): Step<Zookeeper> {
  if (from !== follower.vote.leader || epoch <= follower.acceptedEpoch) return [follower];
  const { currentEpoch, zxid } = follower;
  return [
    // No leader of this epoch is known yet.
    { ...follower, acceptedEpoch: epoch, joined: false },
    setTimer("patience"),
    send(from, { type: "ackEpoch", epoch, currentEpoch, zxid }),
  ];
}

/** Joins the leader, and answers once this process has the leader's log. */
export function join(follower: ZookeeperFollowing, from: ProcessId, { epoch, zxid }: NewLeader): Step<Zookeeper> {
  if (from !== follower.vote.leader || epoch !== follower.acceptedEpoch) return [follower];
  const currentEpoch = isSameZxid(zxid, follower.zxid) ? epoch : follower.currentEpoch;
  const vote = { ...follower.vote, zxid, peerEpoch: epoch };
  const isKnown = follower.joined && currentEpoch === follower.currentEpoch;
  const next = isKnown ? follower : { ...follower, joined: true, currentEpoch, vote };
  return [next, setTimer("patience"), ...(currentEpoch === epoch ? [send(from, { type: "ack", epoch } as const)] : [])];
}

/**
 * The host reports the last transaction. A follower has the leader's log once it has logged all
 * that the leader began with.
 */
export function log(state: ZookeeperState, { zxid }: Logged): Step<Zookeeper> {
  if (isSameZxid(state.zxid, zxid)) return [state];
  const isSynchronized = state.role === "following" && state.joined && !isLater(state.vote.zxid, zxid);
  return [{ ...state, zxid, ...(isSynchronized ? { currentEpoch: state.acceptedEpoch } : {}) }];
}

function withProcess(processes: readonly ProcessId[], process: ProcessId): readonly ProcessId[] {
  return [...processes, process].sort((a, b) => a - b);
}
