/** Compares Raft with an empty log to Raft without a log: the elections must be the same, step by step. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { tooFew } from "../../../.config/runs.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { raft } from "../../../impl/algorithms/raft/raft.ts";
import { raftLog } from "../../../impl/algorithms/raft-log/raft-log.ts";
import type { Raft, RaftMessage, RaftState } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { RaftLog, RaftLogMessage, RaftLogState } from "../../../spec/algorithms/raft-log/vocabulary.ts";
import type { Effect } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import { arbitraryEvents } from "../test/reached.ts";

/** The corresponding state of Raft without a log. */
function withoutLog(state: RaftLogState): RaftState {
  const { term, votedFor } = state;
  expect(state).toMatchObject({ commitIndex: 0, log: { entries: [] } });
  const common = { term, votedFor, log: { term: 0, index: 0 } };
  if (state.role === "leader") return { role: "leader", ...common };
  if (state.role === "candidate") return { role: "candidate", votes: state.votes, ...common } as RaftState;
  return { role: "follower", leader: state.leader, ...common };
}

/** The corresponding message of Raft with its log, if the log is empty. */
function withLog(message: RaftMessage): RaftLogMessage {
  if (message.type === "AppendEntries")
    return { ...message, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  if (message.type === "AppendEntriesResponse") return { ...message, success: true, matchIndex: 0 };
  return message;
}

/** The effects in sorted order, and responses without `success`, which Raft without a log does not have. */
function compared(effects: readonly (Effect<Raft> | Effect<RaftLog>)[]): readonly string[] {
  return effects
    .map((effect) => {
      if (effect.type !== "send") return JSON.stringify(effect);
      const message = "success" in effect.message ? { ...effect.message, success: true } : effect.message;
      return JSON.stringify({ to: effect.to, message: withLog(message as RaftMessage) });
    })
    .sort();
}

const faults = { timing: "asynchronous", network: "unordered", duplicates: 3, partitions: 1 } as const;

test("if nothing is written, every step is the same as in Raft, with the same effects", { tags: "long" }, () => {
  let led = 0;
  fc.assert(
    fc.property(
      arbitraryEvents({ ...raftModel, claims: [], requests: () => [] }, { nodes: [3, 5], faults, steps: 80 }),
      ({ cluster: plain, events }) => {
        const logging = {
          ...plain,
          parameters: { voters: null, membership: "fixed", emptyEntry: false, logs: {} },
        } as const;
        let [state] = raft.step(plain, raft.init(plain), { type: "start" });
        let [twin] = raftLog.step(logging, raftLog.init(logging), { type: "start" });
        for (const one of events) {
          const same = one.type === "receive" ? { ...one, message: withLog(one.message) } : one;
          const [next, ...effects] = raft.step(plain, state, one);
          const [twinNext, ...twinEffects] = raftLog.step(logging, twin, same as Event<RaftLog>);
          expect(withoutLog(twinNext)).toEqual(next);
          expect(raftLog.leadership(logging, twinNext)).toEqual(raft.leadership(plain, next));
          expect(compared(twinEffects)).toEqual(compared(effects));
          if (next === state) expect(twinNext).toBe(twin);
          [state, twin] = [next, twinNext];
          if (next.role === "leader") led += 1;
        }
      },
    ),
    { numRuns: 100 },
  );
  expect(led, tooFew()).toBeGreaterThan(50);
});
