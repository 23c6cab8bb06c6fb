import { describe, expect, test } from "vitest";
import { isBetterVote } from "../../../spec/algorithms/zookeeper/order.ts";
import type {
  Notification,
  Zookeeper,
  ZookeeperLooking,
  ZookeeperState,
  ZookeeperVote,
} from "../../../spec/algorithms/zookeeper/vocabulary.ts";
import { cancelTimer, type Effect, send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { zookeeper } from "./zookeeper.ts";

/** Process 2 of three. */
const cluster = { self: 2, processes: [1, 2, 3], parameters: { log: {} } };

/** A vote for a process whose log ends with the transaction `counter` of epoch 1. */
const vote = (leader: ProcessId, peerEpoch = 1, counter = 1): ZookeeperVote => {
  return { leader, zxid: { epoch: 1, counter }, peerEpoch };
};
const disk = { acceptedEpoch: 1, currentEpoch: 1, zxid: { epoch: 1, counter: 1 } };

/** Process 2 in round 4, by default with its own vote. */
const looking = (known: Partial<ZookeeperLooking> = {}): ZookeeperLooking => {
  return { ...disk, role: "looking", round: 4, vote: vote(2), supporters: [2], settled: [], ...known };
};
const following = (leader: ProcessId, known: Partial<ZookeeperState> = {}): ZookeeperState => {
  return { ...disk, role: "following", round: 4, vote: vote(leader), joined: true, ...known } as ZookeeperState;
};

const notification = (
  state: Notification["state"],
  about: ZookeeperVote,
  round = 4,
): Notification & { readonly type: "notification" } => ({ type: "notification", state, round, vote: about });
const receive = (from: ProcessId, message: Zookeeper["Message"]): Event<Zookeeper> => {
  return { type: "receive", from, message };
};
const toOthers = (message: Zookeeper["Message"]): readonly Effect<Zookeeper>[] => [send(1, message), send(3, message)];
const tell = (state: ZookeeperState, event: Event<Zookeeper>) => zookeeper.step(cluster, state, event);

describe("FastLeaderElection.totalOrderPredicate: a vote is better", () => {
  test.each([
    ["by the epoch first", vote(1, 2, 1), vote(3, 1, 9)],
    ["then by the transaction", vote(1, 1, 2), vote(3, 1, 1)],
    ["then by the number of the process", vote(3), vote(2)],
  ])("%s", (_how, better, worse) => {
    expect(isBetterVote(better, worse)).toBe(true);
    expect(isBetterVote(worse, better)).toBe(false);
    expect(isBetterVote(better, better)).toBe(false);
  });

  test("by the epoch of the transaction before its counter", () => {
    const later = { leader: 1, zxid: { epoch: 2, counter: 1 }, peerEpoch: 2 };
    expect(isBetterVote(later, { leader: 1, zxid: { epoch: 1, counter: 7 }, peerEpoch: 2 })).toBe(true);
  });
});

describe("FastLeaderElection.lookForLeader", () => {
  test("begins a round with the vote of a process for itself", () => {
    const [state, ...effects] = tell(zookeeper.init(cluster, disk), { type: "start" });
    expect(state).toEqual(looking({ round: 1 }));
    expect(effects).toEqual(
      expect.arrayContaining([...toOthers(notification("looking", vote(2), 1)), setTimer("notification")]),
    );
  });

  test("adopts a better vote, tells all others, and waits for a while if a quorum has it", () => {
    const [state, ...effects] = tell(looking(), receive(3, notification("looking", vote(3))));
    expect(state).toEqual(looking({ vote: vote(3), supporters: [2, 3] }));
    expect(effects).toEqual([
      cancelTimer("finalize"),
      ...toOthers(notification("looking", vote(3))),
      setTimer("notification"),
      cancelTimer("notification"),
      setTimer("finalize"),
    ]);
  });

  test("ignores a worse vote", () => {
    const before = looking();
    expect(tell(before, receive(1, notification("looking", vote(1))))).toEqual([before]);
    expect(tell(before, receive(1, notification("looking", vote(1))))[0]).toBe(before);
  });

  test("joins a later round, where its own vote may be the best again", () => {
    const before = looking({ vote: vote(3), supporters: [2, 3] });
    const [state] = tell(before, receive(1, notification("looking", vote(1), 6)));
    expect(state).toEqual(looking({ round: 6 }));
  });

  test("answers a vote of an earlier round, and does not count it", () => {
    const before = looking();
    expect(tell(before, receive(3, notification("looking", vote(3), 3)))).toEqual([
      before,
      send(3, notification("looking", vote(2))),
    ]);
  });

  test("ends the round if no better vote arrives in time", () => {
    const elected = looking({ supporters: [1, 2] });
    expect(tell(elected, { type: "timeout", timer: "finalize" })[0]).toMatchObject({ role: "leading", round: 4 });
    const outvoted = looking({ vote: vote(3), supporters: [2, 3] });
    const [state, ...effects] = tell(outvoted, { type: "timeout", timer: "finalize" });
    expect(state).toEqual(following(3, { joined: false }));
    expect(effects).toContainEqual(send(3, { type: "followerInfo", acceptedEpoch: 1 }));
  });

  test("repeats its vote", () => {
    const before = looking();
    expect(tell(before, { type: "timeout", timer: "notification" })).toEqual([
      before,
      ...toOthers(notification("looking", vote(2))),
      setTimer("notification"),
    ]);
  });
});

describe("FastLeaderElection.checkLeader: a process that looks for a leader", () => {
  const settledBy = (...processes: readonly ProcessId[]): ZookeeperLooking => {
    return looking({ settled: processes.map((process) => ({ process, leader: 3, peerEpoch: 5 })) });
  };

  test("joins a leader that a quorum follows, in that round, even if its own round is later", () => {
    const [state] = tell(settledBy(1), receive(3, notification("leading", vote(3, 5), 2)));
    expect(state).toMatchObject({ role: "following", round: 2, vote: vote(3, 5), joined: false });
  });

  test("joins no process that it has not heard from itself, since that may have crashed", () => {
    const cluster = { self: 2, processes: [1, 2, 3, 4, 5], parameters: { log: {} } };
    const event = receive(5, notification("following", vote(3, 5), 2));
    const [state] = zookeeper.step(cluster, settledBy(1, 4), event);
    expect(state).toEqual(settledBy(1, 4, 5));
  });

  test("requires the same epoch from all, whatever their rounds and transactions (ZOOKEEPER-1732)", () => {
    const [otherEpoch] = tell(settledBy(1), receive(3, notification("leading", vote(3, 6), 2)));
    expect(otherEpoch).toMatchObject({ role: "looking" });
    const [otherZxid] = tell(settledBy(1), receive(3, notification("leading", vote(3, 5, 8), 1)));
    expect(otherZxid).toMatchObject({ role: "following" });
  });

  test("does not lead because of votes from an earlier round (ZOOKEEPER-1514)", () => {
    const settled = [{ process: 1, leader: 2, peerEpoch: 1 }];
    const earlier = receive(3, notification("following", vote(2), 3));
    expect(tell(looking({ settled }), earlier)[0]).toMatchObject({ role: "looking", round: 4 });
    const same = receive(3, notification("following", vote(2), 4));
    expect(tell(looking({ settled }), same)[0]).toMatchObject({ role: "leading", round: 4 });
  });

  test("also counts its own vote if the leader is in the same round", () => {
    const before = looking({ vote: vote(3) });
    expect(tell(before, receive(3, notification("leading", vote(3))))[0]).toMatchObject({ role: "following" });
  });

  test("forgets that a process had a leader as soon as that process looks for one", () => {
    const [state] = tell(settledBy(1, 3), receive(3, notification("looking", vote(1))));
    expect(state).toEqual(settledBy(1));
  });
});

describe("a process that has a leader", () => {
  test("reports its leader to a process that has none", () => {
    const before = following(3);
    expect(tell(before, receive(1, notification("looking", vote(1), 9)))).toEqual([
      before,
      send(1, notification("following", vote(3))),
    ]);
  });

  test("begins the next round after waiting too long", () => {
    const [state] = tell(following(3), { type: "timeout", timer: "patience" });
    expect(state).toEqual(looking({ round: 5 }));
  });
});

test("After a restart, a process has the state on its disk, but not its round", () => {
  expect(zookeeper.init(cluster, zookeeper.durable(following(3)))).toEqual(looking({ round: 0, supporters: [] }));
  expect(zookeeper.init({ ...cluster, parameters: { log: { 2: disk.zxid } } })).toEqual(
    looking({ round: 0, supporters: [] }),
  );
});
