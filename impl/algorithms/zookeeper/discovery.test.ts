import { describe, expect, test } from "vitest";
import type { Zookeeper, ZookeeperFollowing, ZookeeperLeading } from "../../../spec/algorithms/zookeeper/vocabulary.ts";
import { send, setTimer } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { zookeeper } from "./zookeeper.ts";

/** Process 3 leads or was elected, and process 1 follows it. */
const cluster = (self: ProcessId, size = 3) => {
  return { self, processes: Array.from({ length: size }, (_, i) => i + 1), parameters: { log: {} } };
};
const zxid = { epoch: 4, counter: 2 };
const known = { acceptedEpoch: 5, currentEpoch: 4, zxid, round: 2, vote: { leader: 3, zxid, peerEpoch: 4 } };
const leading = (changes: Partial<ZookeeperLeading> = {}): ZookeeperLeading => {
  return { ...known, role: "leading", phase: "connecting", epoch: 6, followers: [3], ...changes };
};
const proposing = leading({ phase: "proposing", acceptedEpoch: 6 });
const synchronizing = leading({
  phase: "synchronizing",
  acceptedEpoch: 6,
  currentEpoch: 6,
  vote: { ...known.vote, peerEpoch: 6 },
});
const established = { ...synchronizing, phase: "established" } as const;
const following = (changes: Partial<ZookeeperFollowing> = {}): ZookeeperFollowing => {
  return { ...known, role: "following", joined: false, ...changes };
};
const receive = (from: ProcessId, message: Zookeeper["Message"]): Event<Zookeeper> => {
  return { type: "receive", from, message };
};
const newLeader = { type: "newLeader", epoch: 6, zxid } as const;

describe("Leader.getEpochToPropose", () => {
  test("proposes an epoch later than any that a quorum has accepted, and accepts it first", () => {
    const [state, ...effects] = zookeeper.step(
      cluster(3),
      leading(),
      receive(1, { type: "followerInfo", acceptedEpoch: 8 }),
    );
    expect(state).toEqual(leading({ phase: "proposing", acceptedEpoch: 9, epoch: 9 }));
    expect(effects).toEqual([setTimer("patience"), send(1, { type: "leaderInfo", epoch: 9 })]);
  });

  test("waits for a quorum, in which each follower counts once", () => {
    const event = receive(1, { type: "followerInfo", acceptedEpoch: 5 });
    const [waiting] = zookeeper.step(cluster(3, 5), leading(), event);
    expect(waiting).toEqual(leading({ followers: [1, 3] }));
    expect(zookeeper.step(cluster(3, 5), waiting, event)).toEqual([waiting]);
  });

  test("does not change the epoch for processes that connect later", () => {
    expect(zookeeper.step(cluster(3), proposing, receive(2, { type: "followerInfo", acceptedEpoch: 8 }))).toEqual([
      proposing,
      send(2, { type: "leaderInfo", epoch: 6 }),
    ]);
  });
});

describe("Learner.registerWithLeader", () => {
  const accepted = following({ acceptedEpoch: 6 });

  test("accepts a later epoch, and says how recent the log is", () => {
    expect(zookeeper.step(cluster(1), following(), receive(3, { type: "leaderInfo", epoch: 6 }))).toEqual([
      accepted,
      setTimer("patience"),
      send(3, { type: "ackEpoch", epoch: 6, currentEpoch: 4, zxid }),
    ]);
  });

  test("accepts no epoch twice", () => {
    expect(zookeeper.step(cluster(1), accepted, receive(3, { type: "leaderInfo", epoch: 6 }))).toEqual([accepted]);
  });

  test("leaves a leader whose epoch is earlier than the accepted one", () => {
    const [state] = zookeeper.step(cluster(1), accepted, receive(3, { type: "leaderInfo", epoch: 5 }));
    expect(state).toMatchObject({ role: "looking", round: 3, acceptedEpoch: 6 });
  });

  test("accepts epochs only from its leader", () => {
    const before = following();
    expect(zookeeper.step(cluster(1), before, receive(2, { type: "leaderInfo", epoch: 6 }))).toEqual([before]);
    expect(zookeeper.step(cluster(1), accepted, receive(2, newLeader))).toEqual([accepted]);
  });
});

describe("Leader.waitForEpochAck", () => {
  const ack = { type: "ackEpoch", epoch: 6, currentEpoch: 4, zxid } as const;

  test("when a quorum has accepted its epoch, the leader reports the end of its log", () => {
    const [state, ...effects] = zookeeper.step(cluster(3), proposing, receive(1, ack));
    expect(state).toEqual(synchronizing);
    expect(effects).toEqual([setTimer("patience"), send(1, newLeader), send(2, newLeader), setTimer("heartbeat")]);
  });

  test.each([
    ["whose current epoch is later", { ...ack, currentEpoch: 5 }],
    ["with a later transaction", { ...ack, zxid: { epoch: 4, counter: 3 } }],
    ["of another epoch", { ...ack, epoch: 5 }],
  ])("a follower %s does not count", (_which, message) => {
    expect(zookeeper.step(cluster(3), proposing, receive(1, message))).toEqual([proposing]);
  });
});

describe("Leader.waitForNewLeaderAck", () => {
  const ack = { type: "ack", epoch: 6 } as const;

  test("a leader leads as soon as a quorum has its log", () => {
    expect(zookeeper.leadership(cluster(3), synchronizing)).toEqual({ leader: null, epoch: 6 });
    const [state, ...effects] = zookeeper.step(cluster(3), synchronizing, receive(1, ack));
    expect(state).toEqual({ ...established, followers: [1, 3] });
    expect(effects).toEqual([setTimer("patience")]);
    expect(zookeeper.leadership(cluster(3), state)).toEqual({ leader: 3, epoch: 6 });
  });

  test.each([
    ["for another epoch", synchronizing, { ...ack, epoch: 5 }],
    ["before a quorum has accepted the epoch", proposing, ack],
  ])("an answer %s does not count", (_which, before, message) => {
    expect(zookeeper.step(cluster(3), before, receive(1, message))).toEqual([before]);
  });
});

describe("a follower", () => {
  const accepted = following({ acceptedEpoch: 6 });
  const joined = { joined: true, vote: { ...known.vote, peerEpoch: 6 } };

  test("joins its leader, and has its epoch if both logs have the same end", () => {
    const [state, ...effects] = zookeeper.step(cluster(1), accepted, receive(3, newLeader));
    expect(state).toEqual(following({ acceptedEpoch: 6, currentEpoch: 6, ...joined }));
    expect(effects).toEqual([setTimer("patience"), send(3, { type: "ack", epoch: 6 })]);
    expect(zookeeper.leadership(cluster(1), state)).toEqual({ leader: 3, epoch: 6 });
    expect(zookeeper.step(cluster(1), state, receive(3, newLeader))[0]).toBe(state);
  });

  test("that lacks transactions has the epoch, and answers, once its host has reported them all", () => {
    const ahead = receive(3, { ...newLeader, zxid: { epoch: 4, counter: 7 } });
    const logged = (counter: number): Event<Zookeeper> => {
      return { type: "request", request: { type: "logged", zxid: { epoch: 4, counter } } };
    };
    const [behind, ...effects] = zookeeper.step(cluster(1), accepted, ahead);
    expect(behind).toMatchObject({ joined: true, currentEpoch: 4 });
    expect(effects).toEqual([setTimer("patience")]);
    expect(zookeeper.step(cluster(1), behind, logged(6))[0]).toMatchObject({ currentEpoch: 4 });
    const [level] = zookeeper.step(cluster(1), behind, logged(7));
    expect(level).toEqual({ ...behind, currentEpoch: 6, zxid: { epoch: 4, counter: 7 } });
    expect(zookeeper.step(cluster(1), level, logged(7))[0]).toBe(level);
    expect(zookeeper.step(cluster(1), level, ahead)).toContainEqual(send(3, { type: "ack", epoch: 6 }));
  });

  test("keeps answering while it logs later transactions", () => {
    const [state] = zookeeper.step(cluster(1), accepted, receive(3, newLeader));
    const request = { type: "logged", zxid: { epoch: 6, counter: 1 } } as const;
    const [later] = zookeeper.step(cluster(1), state, { type: "request", request });
    expect(later).toEqual({ ...state, zxid: request.zxid });
    expect(zookeeper.step(cluster(1), later, receive(3, newLeader))).toEqual([
      later,
      setTimer("patience"),
      send(3, { type: "ack", epoch: 6 }),
    ]);
  });

  test("that has not joined yet gets no epoch by logging", () => {
    const request = { type: "logged", zxid: { epoch: 4, counter: 7 } } as const;
    const [state] = zookeeper.step(cluster(1), accepted, { type: "request", request });
    expect(state).toEqual({ ...accepted, zxid: request.zxid });
  });
});

describe("Leader.lead: an established leader", () => {
  test("continues to lead as long as a quorum answers its heartbeats", () => {
    const [state, ...effects] = zookeeper.step(cluster(3), established, receive(1, { type: "ack", epoch: 6 }));
    expect(state).toEqual({ ...established, followers: [1, 3] });
    expect(effects).toEqual([setTimer("patience")]);
    const [next] = zookeeper.step(cluster(3), state, { type: "timeout", timer: "heartbeat" });
    expect(next).toEqual(established);
  });

  test("looks for a leader when a quorum no longer answers", () => {
    const [state] = zookeeper.step(cluster(3), established, { type: "timeout", timer: "patience" });
    expect(state).toMatchObject({ role: "looking", round: 3, acceptedEpoch: 6, currentEpoch: 6 });
  });
});

test("A single process elects itself, and its epochs increase even after crashes", () => {
  const alone = cluster(1, 1);
  const lead = (disk?: Zookeeper["Durable"]) => {
    const [looking] = zookeeper.step(alone, zookeeper.init(alone, disk), { type: "start" });
    return zookeeper.step(alone, looking, { type: "timeout", timer: "finalize" })[0];
  };
  const first = lead();
  expect(zookeeper.leadership(alone, first)).toEqual({ leader: 1, epoch: 1 });
  expect(zookeeper.leadership(alone, lead(zookeeper.durable(first)))).toEqual({ leader: 1, epoch: 2 });
});
