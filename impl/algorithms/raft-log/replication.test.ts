/** Compares a follower's log with a simple implementation of the steps in figure 2. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { endOf, entryAt, termAt } from "../../../spec/algorithms/raft-log/log.ts";
import type { Entry, Log, LogFollower, LogLeader } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import { appendEntries, learn } from "./replication.ts";
import { compact, installSnapshot } from "./snapshot.ts";

const cluster = {
  ...{ self: 1, processes: [1, 2, 3] },
  parameters: { voters: null, membership: "fixed", emptyEntry: true, logs: {} },
} as const;
const written = (terms: readonly number[]): readonly Entry[] =>
  terms.map((term) => ({ type: "command", term, command: "x" }));
const ascending = fc
  .array(fc.integer({ min: 1, max: 4 }), { maxLength: 5 })
  .map((terms) => terms.sort((a, b) => a - b));
/** How many entries of the first term come before the generated ones. */
const earlier = fc.oneof(
  { weight: 7, arbitrary: fc.constant(0) },
  { weight: 1, arbitrary: fc.constantFrom(62, 254, 998, 1022, 2046) },
);
const putAfter = (count: number, terms: readonly number[]): readonly number[] => [
  ...Array<number>(count).fill(1),
  ...terms,
];
const log = (entries: readonly Entry[]): Log => ({
  snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, voters: { current: [1, 2, 3], next: null }, data: "" },
  entries,
});

/** The steps of figure 2 on a list of terms; `null` if the entries are refused. */
function byFigure2(
  mine: readonly number[],
  prevLogIndex: number,
  prevLogTerm: number,
  theirs: readonly number[],
): readonly number[] | null {
  if (prevLogIndex > 0 && mine[prevLogIndex - 1] !== prevLogTerm) return null;
  const result = [...mine];
  theirs.forEach((term, i) => {
    const place = prevLogIndex + i;
    if (result[place] !== undefined && result[place] !== term) result.length = place;
    if (result[place] === undefined) result[place] = term;
  });
  return result;
}

test("figure 2, receiver of AppendEntries: the log and the answer are the same as by the steps of the figure", () => {
  fc.assert(
    fc.property(ascending, ascending, fc.nat(5), earlier, (myEnd, leadersEnd, from, count) => {
      const mine = putAfter(count, myEnd);
      const leaders = putAfter(count, leadersEnd);
      const prevLogIndex = Math.min(count + from, leaders.length);
      const prevLogTerm = leaders[prevLogIndex - 1] ?? 0;
      const theirs = leaders.slice(prevLogIndex);
      const before: LogFollower = {
        role: "follower",
        term: 4,
        votedFor: null,
        leader: 2,
        commitIndex: 0,
        log: log(written(mine)),
      };
      const message = { type: "AppendEntries", term: 4, prevLogIndex, prevLogTerm, leaderCommit: 0 } as const;
      const [after, answer] = appendEntries(cluster, before, { ...message, entries: written(theirs) }, 2);
      const expected = byFigure2(mine, prevLogIndex, prevLogTerm, theirs);
      expect(after.log.entries.map(({ term }) => term)).toEqual(expected ?? mine);
      const matchIndex = expected === null ? 0 : leaders.length;
      expect(answer).toMatchObject({ message: { success: expected !== null, matchIndex } });
    }),
    { numRuns: 350 },
  );
});

test("section 7: compaction changes neither the end of a log nor the entries after the snapshot, and includes only committed entries", () => {
  fc.assert(
    fc.property(ascending, fc.nat(5), fc.nat(6), earlier, (end, committed, included, count) => {
      const terms = putAfter(count, end);
      const lastIncludedIndex = count + included;
      const commitIndex = Math.min(count + committed, terms.length);
      const before: LogFollower = {
        role: "follower",
        term: 4,
        votedFor: null,
        leader: 2,
        commitIndex,
        log: log(written(terms)),
      };
      const after = compact(before, { type: "compact", lastIncludedIndex, data: "state" });
      expect(after !== before).toBe(lastIncludedIndex > 0 && lastIncludedIndex <= commitIndex);
      expect(endOf(after.log)).toEqual(endOf(before.log));
      const first = after.log.snapshot.lastIncludedIndex;
      const indices = Array.from({ length: terms.length - first + 1 }, (_, i) => first + i);
      const readTerms = (from: Log): readonly unknown[] => indices.map((index) => termAt(from, index));
      const readEntries = (from: Log): readonly unknown[] => indices.slice(1).map((index) => entryAt(from, index));
      expect(readTerms(after.log)).toEqual(readTerms(before.log));
      expect(readEntries(after.log)).toEqual(readEntries(before.log));
      expect(entryAt(after.log, first)).toBeUndefined();
    }),
    { numRuns: 350 },
  );
});

test("section 5.3: an answer without news does not change the leader's state", () => {
  const leader: LogLeader = {
    ...{ role: "leader", term: 4, votedFor: 1, commitIndex: 1, log: log(written([4, 4])) },
    ...{ nextIndex: { 2: 2, 3: 1 }, matchIndex: { 2: 1, 3: 0 } },
  };
  const answer = { type: "AppendEntriesResponse", term: 4, success: true, matchIndex: 1 } as const;
  const [after, ...effects] = learn(cluster, leader, answer, 2);
  expect(after).toBe(leader);
  expect(effects).toEqual([]);
});

test("section 7: a snapshot of entries that are already committed changes nothing", () => {
  const before: LogFollower = {
    ...{ role: "follower", term: 4, votedFor: null, leader: 2, commitIndex: 2, log: log(written([1, 1, 2])) },
  };
  const snapshot = { lastIncludedIndex: 2, lastIncludedTerm: 1, voters: log([]).snapshot.voters, data: "state" };
  expect(installSnapshot(before, { type: "InstallSnapshot", term: 4, snapshot }, 2)[0]).toBe(before);
});
