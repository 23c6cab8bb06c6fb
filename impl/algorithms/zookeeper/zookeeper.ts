/**
 * **ZooKeeper's fast leader election**: the process with the most recent log is elected. It leads
 * as soon as a quorum has accepted its epoch and has its log.
 *
 * *Idea.* A process without a leader begins a round and votes for itself. A vote is better if the
 * log of the proposed leader is more recent or, for equal logs, if its number is higher. Each
 * process adopts a better vote than its own and sends it on. When a quorum has the same vote and no
 * better one arrives for a while, the round is over. The elected process asks its followers for the
 * latest epoch that they have accepted, proposes a later one, and waits until a quorum has its log
 * (`discovery.ts`).
 *
 * *Premises.* Accepted epoch, current epoch and log survive a crash. Nothing else is needed for one
 * leader per epoch. In particular, it does not depend on the votes.
 *
 * *Source.* Apache ZooKeeper: `FastLeaderElection`, `Leader` and `Learner`; F. Junqueira, B. Reed
 * and M. Serafini, "Zab: High-performance broadcast for primary-backup systems", DSN 2011; A.
 * Medeiros, "ZooKeeper's atomic broadcast protocol: Theory and practice", 2012. Differences: the
 * log is not included. The host keeps it and reports its last transaction. A repeated NEWLEADER
 * replaces UPTODATE and PING. Waiting times do not grow.
 */
import { match, P } from "ts-pattern";
import { isBetterVote, isSameVote } from "../../../spec/algorithms/zookeeper/order.ts";
import {
  type Notification,
  noTransaction,
  type Zookeeper,
  type ZookeeperDurable,
  type ZookeeperLooking,
  type ZookeeperMessage,
  type ZookeeperState,
  type ZookeeperVote,
} from "../../../spec/algorithms/zookeeper/vocabulary.ts";
import { broadcast, cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProtocolWithDefaults, Step } from "../../../spec/protocol.ts";
import { isQuorum } from "../../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { defineAlgorithm } from "../define.ts";
import * as requirements from "../requirements.ts";
import {
  acceptEpoch,
  connect,
  countAccepted,
  countSynchronized,
  follow,
  heartbeat,
  join,
  lead,
  log,
} from "./discovery.ts";

/** The parameters with which it runs and is checked, unless you give others. */
export const zookeeperDefaults: Zookeeper["Parameters"] = { log: {} };

/** ZooKeeper's fast leader election as a pure reducer. */
export const zookeeper: ProtocolWithDefaults<Zookeeper> = defineAlgorithm<Zookeeper>({
  name: "zookeeper",
  init(cluster, durable) {
    const zxid = cluster.parameters.log[cluster.self] ?? noTransaction;
    const known = durable ?? { acceptedEpoch: zxid.epoch, currentEpoch: zxid.epoch, zxid };
    return { role: "looking", round: 0, vote: ownVote(cluster, known), supporters: [], settled: [], ...known };
  },
  step,
  durable: ({ acceptedEpoch, currentEpoch, zxid }) => ({ acceptedEpoch, currentEpoch, zxid }),
  leadership({ self }, state) {
    if (state.role === "leading") return { leader: state.phase === "established" ? self : null, epoch: state.epoch };
    const leader = state.role === "following" && state.joined ? state.vote.leader : null;
    return { leader, epoch: state.acceptedEpoch };
  },
  timers: () => ({ notification: 3, finalize: 1, heartbeat: 1, patience: 3 }),
  hostRequirements: requirements.zookeeper,
  usesList: ["majorities"],
  namesInParameters: { log: "keys" },
  defaults: zookeeperDefaults,
});

function step(cluster: Cluster<Zookeeper>, state: ZookeeperState, event: Event<Zookeeper>): Step<Zookeeper> {
  const looking = { role: "looking" } as const;
  const following = { role: "following" } as const;
  const leading = { role: "leading" } as const;
  const fromLooking = { type: "receive", message: { type: "notification", state: "looking" } } as const;

  return (
    match<[ZookeeperState, Event<Zookeeper>], Step<Zookeeper>>([state, event])
      .with([P._, { type: "start" }], () => look(cluster, state))
      .with([P._, { type: "request" }], ([, { request }]) => log(state, request))
      .with([P._, timeout("patience")], () => look(cluster, state))

      .with([looking, fromLooking], ([elector, { from, message }]) =>
        compare(cluster, withoutSettled(elector, from), from, message),
      )
      .with([looking, receive("notification")], ([elector, { from, message }]) =>
        hearOfLeader(cluster, elector, from, message),
      )
      .with([looking, timeout("notification")], ([elector]) => [elector, ...notify(cluster, elector)])
      .with([looking, timeout("finalize")], ([elector]) => settle(cluster, elector))
      .with([P._, fromLooking], ([, { from }]) => [state, send(from, notificationOf(state))])

      .with([following, receive("leaderInfo")], ([follower, { from, message }]) =>
        message.epoch < follower.acceptedEpoch && from === follower.vote.leader
          ? look(cluster, follower)
          : acceptEpoch(follower, from, message.epoch),
      )
      .with([following, receive("newLeader")], ([follower, { from, message }]) => join(follower, from, message))
      .with([following, { type: "receive", message: { state: "leading" } }], ([follower, { from }]) =>
        from === follower.vote.leader && !follower.joined ? follow(follower) : [follower],
      )

      .with([leading, receive("followerInfo")], ([leader, { from, message }]) =>
        connect(cluster, leader, from, message.acceptedEpoch),
      )
      .with([leading, receive("ackEpoch")], ([leader, { from, message }]) =>
        countAccepted(cluster, leader, from, message),
      )
      .with([leading, receive("ack")], ([leader, { from, message }]) =>
        countSynchronized(cluster, leader, from, message.epoch),
      )
      .with([leading, timeout("heartbeat")], ([leader]) => heartbeat(cluster, leader))

      // Ignored: messages and timers for a previous role of the process.
      .with([P._, P.union({ type: "timeout" }, { type: "receive" })], () => [state])
      .exhaustive()
  );
}

/** Begins the next round, and votes for itself. */
function look(cluster: Cluster<Zookeeper>, state: ZookeeperState): Step<Zookeeper> {
  const { acceptedEpoch, currentEpoch, zxid, round } = state;
  const known = { acceptedEpoch, currentEpoch, zxid };
  const looking = { role: "looking", round: round + 1, supporters: [], settled: [], ...known } as const;
  const [next, ...effects] = propose(cluster, { ...looking, vote: ownVote(cluster, known) }, []);
  return [next, cancelTimer("patience"), cancelTimer("heartbeat"), ...effects];
}

/** Sends a new vote to all others, and counts the processes that already have it. */
function propose(
  cluster: Cluster<Zookeeper>,
  looking: ZookeeperLooking,
  others: readonly ProcessId[],
): Step<Zookeeper> {
  const [next, ...effects] = count(cluster, { ...looking, supporters: [] }, [cluster.self, ...others]);
  return [next, cancelTimer("finalize"), ...notify(cluster, looking), ...effects];
}

/** Repeats the vote, since others may have missed it. */
function notify(cluster: Cluster<Zookeeper>, looking: ZookeeperLooking): readonly Effect<Zookeeper>[] {
  const others = cluster.processes.filter((process) => process !== cluster.self);
  return [...broadcast(others, notificationOf(looking)), setTimer("notification")];
}

/** Answers a vote of an earlier round, enters a later round, and adopts a better vote. */
function compare(
  cluster: Cluster<Zookeeper>,
  looking: ZookeeperLooking,
  from: ProcessId,
  { round, vote }: Notification,
): Step<Zookeeper> {
  if (round < looking.round) return [looking, send(from, notificationOf(looking))];
  const isLater = round > looking.round;
  const known = isLater ? ownVote(cluster, looking) : looking.vote;
  const isBetter = isBetterVote(vote, known);
  const voters = isBetter || isSameVote(vote, known) ? [from] : [];
  if (isLater || isBetter) return propose(cluster, { ...looking, round, vote: isBetter ? vote : known }, voters);
  return count(cluster, looking, voters);
}

/** A process that looks for a leader does not follow or lead any more, so it is removed from `settled`. */
function withoutSettled(looking: ZookeeperLooking, from: ProcessId): ZookeeperLooking {
  const settled = looking.settled.filter(({ process }) => process !== from);
  return settled.length === looking.settled.length ? looking : { ...looking, settled };
}

/** Counts votes. The vote of a quorum is final, unless a better one arrives in time. */
function count(cluster: Cluster<Zookeeper>, looking: ZookeeperLooking, voters: readonly ProcessId[]): Step<Zookeeper> {
  const more = voters.filter((voter) => !looking.supporters.includes(voter));
  if (more.length === 0) return [looking];
  const supporters = [...looking.supporters, ...more].sort((a, b) => a - b);
  const next = { ...looking, supporters };
  return isQuorum(cluster.processes, supporters) ? [next, cancelTimer("notification"), setTimer("finalize")] : [next];
}

/**
 * Joins a leader that a quorum follows, in any round, if the leader itself says that it leads.
 *
 * @remarks
 * Without this condition, processes could elect a crashed leader again and again. If the others
 * name this process itself, they must be in the same round.
 */
function hearOfLeader(
  cluster: Cluster<Zookeeper>,
  looking: ZookeeperLooking,
  from: ProcessId,
  { round, vote }: Notification,
): Step<Zookeeper> {
  const { leader, peerEpoch } = vote;
  const others = looking.settled.filter(({ process }) => process !== from);
  const settled = [...others, { process: from, leader, peerEpoch }].sort((a, b) => a.process - b.process);
  const agreeing = settled.filter((other) => other.leader === leader && other.peerEpoch === peerEpoch);
  const voters = agreeing.map(({ process }) => process);
  const isLed = leader === cluster.self ? round === looking.round : voters.includes(leader);
  if (round === looking.round && isSameVote(vote, looking.vote)) voters.push(...looking.supporters);
  if (isLed && isQuorum(cluster.processes, voters)) return settle(cluster, { ...looking, round, vote });
  const known = looking.settled.find(({ process }) => process === from);
  const isKnown = known?.leader === leader && known.peerEpoch === peerEpoch;
  return [isKnown ? looking : { ...looking, settled }];
}

/** The round is over, so the process leads or follows. */
function settle(cluster: Cluster<Zookeeper>, looking: ZookeeperLooking): Step<Zookeeper> {
  const { supporters: _, settled: __, ...elector } = looking;
  const [next, ...effects] =
    looking.vote.leader === cluster.self
      ? announce(cluster, lead(cluster, elector))
      : follow({ ...elector, role: "following", joined: false });
  return [next, cancelTimer("notification"), cancelTimer("finalize"), setTimer("patience"), ...effects];
}

/** An elected process tells the others, since they may have tried to connect before it was ready. */
function announce({ processes, self }: Cluster<Zookeeper>, [leader, ...effects]: Step<Zookeeper>): Step<Zookeeper> {
  const others = processes.filter((process) => process !== self);
  return [leader, ...broadcast(others, notificationOf(leader)), ...effects];
}

/** The vote of a process for itself. */
function ownVote({ self }: Cluster<Zookeeper>, { currentEpoch, zxid }: ZookeeperDurable): ZookeeperVote {
  return { leader: self, zxid, peerEpoch: currentEpoch };
}

function notificationOf({ role, round, vote }: ZookeeperState): Notification {
  return { type: "notification", state: role, round, vote };
}

/** The pattern of a message of type `type`. */
function receive<const T extends ZookeeperMessage["type"]>(
  type: T,
): { readonly type: "receive"; readonly message: { readonly type: T } } {
  return { type: "receive", message: { type } };
}

/** The pattern of a timer that runs out. */
function timeout<const T extends Zookeeper["Timer"]>(timer: T): { readonly type: "timeout"; readonly timer: T } {
  return { type: "timeout", timer };
}
