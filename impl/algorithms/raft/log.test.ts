import { expect, test } from "vitest";
import type { LogPosition, RaftState } from "../../../spec/algorithms/raft/vocabulary.ts";
import { raft } from "./raft.ts";

const cluster = { self: 1, processes: [1, 2, 3], parameters: { log: {} } };
const endingAt = (log: LogPosition): RaftState => ({ role: "follower", term: 3, votedFor: 2, leader: 2, log });

/** The state of a process whose log ended at (term 2, index 5), after the host has reported another end. */
function moved(before: RaftState, { term, index }: LogPosition): RaftState {
  const request = { type: "appended", lastLogTerm: term, lastLogIndex: index } as const;
  const [after, ...effects] = raft.step(cluster, before, { type: "request", request });
  expect(effects).toEqual([]);
  return after;
}

test.each([
  ["a later entry of the same term", { term: 2, index: 6 }],
  ["an entry of a later term at the same index", { term: 3, index: 5 }],
  ["an entry of a later term at a lower index", { term: 3, index: 4 }],
])("the log ends where the host says: %s", (_what, log) => {
  expect(moved(endingAt({ term: 2, index: 5 }), log)).toEqual(endingAt(log));
});

test("a log whose end has not changed does not change the state", () => {
  const before = endingAt({ term: 2, index: 5 });
  expect(moved(before, { term: 2, index: 5 })).toBe(before);
});
