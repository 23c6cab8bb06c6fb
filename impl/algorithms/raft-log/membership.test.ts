/** Changes of the voters (section 6 of the paper, sections 4.1 and 4.2 of Ongaro's thesis), and invalid parameters. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { votersOf, withEntries } from "../../../spec/algorithms/raft-log/log.ts";
import type {
  Entry,
  Log,
  LogLeader,
  RaftLog,
  RaftLogParameters,
  Voters,
} from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { mayStand, reconfigure } from "./membership.ts";
import { raftLog } from "./raft-log.ts";

const processes = [1, 2, 3, 4, 5];
const voting = (current: readonly ProcessId[], next: readonly ProcessId[] | null = null): Voters => ({ current, next });
const change = (term: number, voters: Voters): Entry => ({ type: "configuration", term, voters });
const empty = (term: number): Entry => ({ type: "empty", term });
const log = (...entries: readonly Entry[]): Log => ({
  snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, voters: voting([1, 2, 3]), data: "" },
  entries,
});
const cluster = (membership: RaftLogParameters["membership"], self: ProcessId = 1): Cluster<RaftLog> => ({
  self,
  processes,
  parameters: { voters: [1, 2, 3], membership, emptyEntry: true, logs: {} },
});
/** Process 1 as the leader of term 2, with this commit index, and this `matchIndex` for the others. */
const leader = (commitIndex: number, of: Log, match: Readonly<Record<ProcessId, number>> = {}): LogLeader => {
  const matchIndex = { 2: 0, 3: 0, 4: 0, 5: 0, ...match };
  const nextIndex = Object.fromEntries(Object.entries(matchIndex).map(([process, known]) => [process, known + 1]));
  return { role: "leader", term: 2, votedFor: 1, commitIndex, log: of, nextIndex, matchIndex };
};
/** All processes have the leader's log, including 4 and 5, which do not vote. */
const settled = leader(1, log(empty(2)), { 2: 1, 3: 1, 4: 1, 5: 1 });
const asked = (voters: readonly ProcessId[]) => ({ type: "reconfigure", voters }) as const;

describe("a request for other voters", () => {
  const joint = log(empty(2), change(2, voting([1, 2, 3], [3, 4, 5])));
  test.each([
    [
      "section 6: with joint consensus, both configurations decide from now on",
      "joint",
      settled,
      [3, 4, 5],
      voting([1, 2, 3], [3, 4, 5]),
    ],
    ["thesis, 4.1: one process more, at once", "single", settled, [1, 2, 3, 4], voting([1, 2, 3, 4])],
    ["thesis, 4.1: one process less, at once", "single", settled, [3, 2], voting([2, 3])],
    ["thesis, 4.1: two at a time are refused", "single", settled, [1, 2, 3, 4, 5], null],
    ["thesis, 4.1: replacing one by another is two changes, and refused", "single", settled, [1, 2, 4], null],
    ["fixed membership does not change", "fixed", settled, [1, 2], null],
    ["the current configuration is no change", "joint", settled, [3, 1, 2], null],
    ["an empty configuration is refused", "joint", settled, [], null],
    ["a process outside the cluster is refused", "joint", settled, [1, 2, 9], null],
    ["one change at a time", "joint", leader(1, joint), [1, 2], null],
    [
      "raft-dev 2015: no single change before an entry of the own term is committed",
      "single",
      leader(0, log(empty(1), empty(2))),
      [1, 2],
      null,
    ],
    [
      "raft-dev 2015: an entry of an earlier term is not enough",
      "single",
      leader(1, log(empty(1), empty(2))),
      [1, 2],
      null,
    ],
  ] as const)("%s", (_name, membership, before, voters, after) => {
    const next = reconfigure(cluster(membership), before, asked(voters));
    if (after === null) expect(next).toBe(before);
    else expect(next).toEqual({ ...before, log: withEntries(before.log, change(2, after)) });
  });

  test("a process that does not lead ignores the request", () => {
    const follower = raftLog.init(cluster("joint"));
    const event = { type: "request", request: asked([1, 2]) } as const;
    expect(raftLog.step(cluster("joint"), follower, event)).toEqual([follower]);
  });
});

describe("thesis, section 4.2.1: new voters catch up before they vote", () => {
  const behind = leader(1, log(empty(2)), { 2: 1, 3: 1 });
  const waiting = (upTo: number, heartbeats: number): LogLeader => ({
    ...behind,
    catchingUp: { voters: [1, 2, 3, 4], upTo, heartbeats },
  });
  const step = (state: LogLeader, event: Event<RaftLog>) => raftLog.step(cluster("single"), state, event);
  const answerOf4 = (matchIndex: number): Event<RaftLog> => ({
    ...{ type: "receive", from: 4 },
    message: { type: "AppendEntriesResponse", term: 2, success: true, matchIndex },
  });
  const heartbeat = { type: "timeout", timer: "heartbeat" } as const;
  const add4 = { type: "request", request: asked([1, 2, 3, 4]) } as const;

  test("the log does not change yet if the new process lacks entries", () => {
    expect(step(behind, add4)).toEqual([waiting(1, 0)]);
  });

  test("a process that waits to vote gets the log with each heartbeat, and the heartbeats of a round are counted", () => {
    const [next, ...effects] = step(waiting(1, 2), heartbeat);
    expect(next).toEqual(waiting(1, 3));
    expect(effects.map((effect) => (effect.type === "send" ? effect.to : effect.type))).toEqual([2, 3, 4, "setTimer"]);
    expect(step(next as LogLeader, heartbeat)[0]).toBe(next);
  });

  test("it gets a vote once it has the entries that the leader had when the round began", () => {
    const [next] = step(waiting(1, 2), answerOf4(1));
    expect(next.log).toEqual(log(empty(2), change(2, voting([1, 2, 3, 4]))));
    expect(next).not.toHaveProperty("catchingUp");
  });

  test("a round that took an election timeout is followed by another one, if the log has grown", () => {
    const grown = { ...waiting(1, 3), log: log(empty(2), empty(2)) };
    const [next] = step(grown, answerOf4(1));
    expect(next).toMatchObject({ log: grown.log, catchingUp: { upTo: 2, heartbeats: 0 } });
    expect(step(waiting(1, 3), answerOf4(1))[0].log.entries).toHaveLength(2);
  });

  test("a different request replaces the waiting one, the same one does not, and one for the current voters cancels it", () => {
    const before = waiting(1, 2);
    expect(step(before, add4)[0]).toBe(before);
    expect(step(before, { type: "request", request: asked([1, 2, 3, 5]) })[0]).toMatchObject({
      catchingUp: { voters: [1, 2, 3, 5], heartbeats: 0 },
    });
    expect(step(before, { type: "request", request: asked([1, 2, 3]) })).toEqual([behind]);
    expect(step(before, { type: "request", request: asked([1, 2]) })[0].log.entries.at(-1)).toEqual(
      change(2, voting([1, 2])),
    );
  });
});

describe("section 6: a change applies as soon as it is in the log", () => {
  const joint = change(2, voting([1, 2, 3], [3, 4, 5]));
  const during = log(empty(2), joint);
  const answer = (from: ProcessId, matchIndex: number) =>
    ({
      type: "receive",
      from,
      message: { type: "AppendEntriesResponse", term: 2, success: true, matchIndex },
    }) as const;

  test("a majority of one configuration commits nothing", () => {
    const [next] = raftLog.step(cluster("joint"), leader(1, during), answer(2, 2));
    expect(next.commitIndex).toBe(1);
  });

  test("a majority of each commits, and the leader appends and sends the new configuration alone", () => {
    const [next, ...effects] = raftLog.step(cluster("joint"), leader(1, during, { 2: 2, 4: 2 }), answer(3, 2));
    expect(next).toMatchObject({
      role: "leader",
      commitIndex: 2,
      log: { entries: [empty(2), joint, change(2, voting([3, 4, 5]))] },
    });
    expect(effects.map((effect) => (effect.type === "send" ? effect.to : effect.type))).toEqual([3, 4, 5]);
  });

  test("a leader that is removed leads until the change is committed, and does not count itself", () => {
    const after = log(empty(2), joint, change(2, voting([3, 4, 5])));
    const [still] = raftLog.step(cluster("joint"), leader(2, after), answer(3, 3));
    expect(still).toMatchObject({ role: "leader", commitIndex: 2 });
    const [next, ...effects] = raftLog.step(cluster("joint"), still, answer(4, 3));
    expect(next).toMatchObject({ role: "follower", leader: null, commitIndex: 3 });
    expect(effects).toEqual([
      { type: "cancelTimer", timer: "heartbeat" },
      { type: "setTimer", timer: "election" },
    ]);
  });

  test("a candidate needs a majority of its current configuration, or of both in a joint consensus", () => {
    const votes = (from: ProcessId) =>
      ({ type: "receive", from, message: { type: "RequestVoteResponse", term: 2, voteGranted: true } }) as const;
    const before = {
      role: "candidate",
      term: 2,
      votedFor: 3,
      votes: [3, 4, 5],
      commitIndex: 0,
      log: log(joint),
    } as const;
    const [other] = raftLog.step(cluster("joint", 3), { ...before, votes: [3, 4] }, votes(5));
    expect(other).toMatchObject({ role: "candidate", votes: [3, 4, 5] });
    const [elected] = raftLog.step(cluster("joint", 3), before, votes(2));
    expect(elected.role).toBe("leader");
  });
});

describe("thesis, section 4.2.2: which processes may stand for election", () => {
  const without1 = change(1, voting([2, 3]));
  const follower = { role: "follower", term: 1, votedFor: null, leader: null } as const;
  test.each([
    ["a voter", 1, { ...follower, commitIndex: 0, log: log() }, true],
    ["one that waits to be added", 4, { ...follower, commitIndex: 0, log: log() }, false],
    ["one that is being removed", 1, { ...follower, commitIndex: 0, log: log(without1) }, true],
    ["one that knows that it was removed", 1, { ...follower, commitIndex: 1, log: log(without1) }, false],
  ] as const)("%s", (_name, self, state, may) => {
    expect(mayStand(self, state)).toBe(may);
    const [next, ...effects] = raftLog.step(cluster("single", self), state, { type: "timeout", timer: "election" });
    expect(next.role).toBe(may ? "candidate" : "follower");
    expect(effects.at(-1)).toEqual({ type: "setTimer", timer: "election" });
  });
});

test("whichever changes a leader allows one after the other, majorities before and after overlap", () => {
  const some = fc.subarray(processes, { minLength: 1 });
  const majorities = (voters: readonly ProcessId[]) => {
    const sets = Array.from({ length: 2 ** processes.length }, (_, bits) =>
      processes.filter((_, i) => (bits >> i) & 1),
    );
    return sets.filter((set) => voters.filter((voter) => set.includes(voter)).length * 2 > voters.length);
  };
  fc.assert(
    fc.property(some, some, (current, wanted) => {
      const before = leader(2, log(empty(2), change(2, voting(current))));
      const after = reconfigure(cluster("single"), before, asked(wanted));
      if (after === before) return;
      const { current: next } = votersOf(after.log);
      for (const one of majorities(current)) {
        for (const other of majorities(next)) expect(one.some((process) => other.includes(process))).toBe(true);
      }
    }),
    { numRuns: 200 },
  );
});

describe("parameters that are refused", () => {
  const correct: RaftLogParameters = { voters: null, membership: "fixed", emptyEntry: true, logs: {} };
  test.each<readonly [string, Partial<RaftLogParameters>, RegExp]>([
    [
      "a voter that is not a process of the cluster",
      { voters: [1, 9] },
      /voters 9 are no processes of the cluster; name some of 1, 2, 3, 4, 5/,
    ],
    ["no voters", { voters: [] }, /voters \[\]; name at least one, each once, or give null/],
    ["a voter twice", { voters: [1, 1] }, /voters \[1, 1\]; name at least one, each once/],
    [
      "an unknown type of membership",
      { membership: "any" as "fixed" },
      /membership “any”; choose “fixed”, “joint” or “single”/,
    ],
    [
      "a log of a process outside the cluster",
      { logs: { 9: [empty(1)] } },
      /a log for 9, which is no process of the cluster/,
    ],
    [
      "terms that decrease",
      { logs: { 2: [empty(2), empty(1)] } },
      /the log of 2 has the terms 2, 1; give integers from 1/,
    ],
    ["a process outside the cluster in a log", { logs: { 2: [change(1, voting([7]))] } }, /voters 7 are no processes/],
  ])("%s", (_name, wrong, message) => {
    const parameters = { ...correct, ...wrong };
    expect(() => raftLog.init({ self: 1, processes, parameters })).toThrow(message);
  });

  test("correct parameters are accepted, and all processes have seen the last term in any log", () => {
    const parameters = { ...correct, logs: { 2: [empty(1), empty(3)] } };
    expect(raftLog.init({ self: 1, processes, parameters })).toMatchObject({
      term: 3,
      votedFor: null,
      log: { entries: [] },
    });
  });
});
