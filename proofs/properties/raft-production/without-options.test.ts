/** Compares Raft with every option off to plain Raft: the states and effects must be the same, step by step. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { raft } from "../../../impl/algorithms/raft/raft.ts";
import { plainParameters } from "../../../impl/algorithms/raft-production/cluster.ts";
import { raftProduction } from "../../../impl/algorithms/raft-production/production.ts";
import type { Raft, RaftMessage, RaftState } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { ProductionState, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";

/** The corresponding state of plain Raft. */
function withoutOptions(state: ProductionState): RaftState {
  const { term, votedFor, log } = state;
  switch (state.role) {
    case "follower":
      expect(state.heard).toBe(false);
      return { role: "follower", term, votedFor, leader: state.leader, log };
    case "leader":
      expect(state).toMatchObject({ acknowledged: [], lease: "lapsed", transferee: null });
      return { role: "leader", term, votedFor, log };
    case "candidate":
      return state;
    case "preCandidate":
      throw new Error("nobody asks in advance where pre-votes are off");
  }
}

const term = fc.integer({ min: 0, max: 3 });
const arbitraryMessage: fc.Arbitrary<RaftMessage> = fc.oneof(
  fc.record({
    type: fc.constant("RequestVote" as const),
    term,
    lastLogTerm: fc.nat({ max: 1 }),
    lastLogIndex: fc.nat({ max: 1 }),
  }),
  fc.record({ type: fc.constant("RequestVoteResponse" as const), term, voteGranted: fc.boolean() }),
  fc.record({ type: fc.constantFrom("AppendEntries" as const, "AppendEntriesResponse" as const), term }),
);
const arbitraryEvent: fc.Arbitrary<Event<Raft>> = fc.oneof(
  // Without many votes, a process would hardly ever be elected.
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constant("receive" as const),
      from: fc.constantFrom(2, 3),
      message: fc.record({
        type: fc.constant("RequestVoteResponse" as const),
        term: fc.constantFrom(1, 2),
        voteGranted: fc.constant(true),
      }),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.constantFrom<Event<Raft>>(
      { type: "timeout", timer: "election" },
      { type: "timeout", timer: "heartbeat" },
    ),
  },
  {
    weight: 1,
    arbitrary: fc.constant<Event<Raft>>({
      type: "request",
      request: { type: "appended", lastLogTerm: 0, lastLogIndex: 1 },
    }),
  },
  {
    weight: 6,
    arbitrary: fc.record({
      type: fc.constant("receive" as const),
      from: fc.integer({ min: 2, max: 3 }),
      message: arbitraryMessage,
    }),
  },
);

test("with every option off, every step is the same as in Raft, with the same effects in the same order", () => {
  const own = { self: 1, processes: [1, 2, 3], parameters: { log: {} } };
  const other = { ...own, parameters: plainParameters };
  let led = 0;
  fc.assert(
    fc.property(fc.array(arbitraryEvent, { maxLength: 40 }), (events) => {
      let [state] = raft.step(own, raft.init(own), { type: "start" });
      let [twin] = raftProduction.step(other, raftProduction.init(other), { type: "start" });
      for (const event of events) {
        const [next, ...effects] = raft.step(own, state, event);
        const [twinNext, ...twinEffects] = raftProduction.step(other, twin, event as Event<RaftProduction>);
        expect(withoutOptions(twinNext)).toEqual(next);
        expect(twinEffects).toEqual(effects);
        if (next === state) expect(twinNext).toBe(twin);
        [state, twin] = [next, twinNext];
        if (next.role === "leader") led += 1;
      }
    }),
    { numRuns: 1000 },
  );
  expect(led).toBeGreaterThan(50);
});
