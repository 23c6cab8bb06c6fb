import { anySteps, type Call, isUnled, type Steps, sends, when } from "../../claims/steps.ts";
import { isQuorum } from "../../quorum.ts";
import { isEqual } from "../../values.ts";
import type { Zookeeper } from "./vocabulary.ts";

/** The checked steps of the reasons in `reasons.ts`. */
export const zookeeperSteps: Steps = anySteps<Zookeeper>({
  "A process accepts an epoch only if it is later than `acceptedEpoch`": (call) =>
    when(sends(call, "ackEpoch"), call.is.acceptedEpoch > call.was.acceptedEpoch),
  "A follower names a leader only after a `newLeader` message with the epoch that it has accepted": ({
    was,
    is,
    got,
  }) =>
    when(
      is.role === "following" && is.joined && !(was.role === "following" && was.joined),
      got?.type === "newLeader" && got.epoch === was.acceptedEpoch,
    ),
  "That message is sent only after a quorum has accepted the epoch from its sender": (call) =>
    when(
      sends(call, "newLeader"),
      isAccepted(call.is) && (!hasQuorumNow(call) || isQuorum(call.processes, listFollowers(call))),
    ),
  "a leader proposes one that is later than its own": ({ was, is }) =>
    is.role === "leading"
      ? when(
          is.phase === "proposing" && !(was.role === "leading" && was.phase === "proposing"),
          is.epoch > was.acceptedEpoch,
        )
      : null,
  "It is on the disk": { onDisk: ({ acceptedEpoch }) => acceptedEpoch },
  "A leader sends a heartbeat every tick": (call) =>
    when(call.timer === "heartbeat", call.set["heartbeat"] === 1 && sends(call, "newLeader")),
  "only after three ticks without one": ({ was, is, got, from, set }) =>
    when(
      was.role === "following" &&
        got?.type === "newLeader" &&
        from === was.vote.leader &&
        got.epoch === is.acceptedEpoch,
      set["patience"] === 3,
    ),
  "no quorum accepts a later epoch while the leader is up": (call) => when(hasQuorumNow(call), isUnled(call)),
  "set `currentEpoch` only to the epoch that they have already accepted": ({ was, is }) =>
    when(is.currentEpoch !== was.currentEpoch, is.currentEpoch === is.acceptedEpoch),
  "Both numbers are in one durable value": {
    onDisk: ({ acceptedEpoch, currentEpoch }) => [acceptedEpoch, currentEpoch],
  },
  "A follower that accepts an epoch reports its current epoch and last transaction": ({ is, sent: [one] }) =>
    one?.type === "ackEpoch" ? one.currentEpoch === is.currentEpoch && isEqual(one.zxid, is.zxid) : null,
  "A process leads only when a quorum, including itself, has acknowledged its `newLeader`": ({
    was,
    is,
    processes,
    self,
  }) =>
    is.role === "leading"
      ? when(
          is.phase === "established" && !(was.role === "leading" && was.phase === "established"),
          is.followers.includes(self) && isQuorum(processes, is.followers),
        )
      : null,
  "has made the epoch its current one": ({ is, sent: [one] }) =>
    one?.type === "ack" ? one.epoch === is.currentEpoch : null,
  "never decreases": ({ was, is }) => when(is.currentEpoch !== was.currentEpoch, is.currentEpoch > was.currentEpoch),
  "every process that follows or leads answers with its leader": ({ was, got, sent: [one] }) =>
    when(
      was.role !== "looking" && got?.type === "notification" && got.state === "looking",
      one?.type === "notification" && one.vote.leader === was.vote.leader,
    ),
});

function isAccepted(state: Zookeeper["State"]): boolean {
  return state.role === "leading" && (state.phase === "synchronizing" || state.phase === "established");
}

function hasQuorumNow({ was, is }: Call<Zookeeper>): boolean {
  return isAccepted(is) && !isAccepted(was);
}

function listFollowers({ was, got, from, self }: Call<Zookeeper>): readonly number[] {
  return was.role === "leading" && got?.type === "ackEpoch" ? [...was.followers, from] : [self];
}
