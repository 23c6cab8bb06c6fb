/** Compares Raft with every option off to plain Raft: the states and effects must be the same, step by step. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { tooFew } from "../../../.config/runs.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { raft } from "../../../impl/algorithms/raft/raft.ts";
import { plainParameters } from "../../../impl/algorithms/raft-production/cluster.ts";
import { raftProduction } from "../../../impl/algorithms/raft-production/production.ts";
import type { Raft, RaftState } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { ProductionState, RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Event } from "../../../spec/event.ts";
import type { Model } from "../../../spec/model.ts";
import { arbitraryEvents } from "../test/reached.ts";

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

/** A request appends an entry, so that logs differ. */
const model: Model<Raft> = {
  ...raftModel,
  claims: [],
  requests: () => [0, 1].map((lastLogTerm) => ({ type: "appended", lastLogTerm, lastLogIndex: 1 })),
};
const faults = { timing: "asynchronous", network: "unordered", duplicates: 3, requests: 3 } as const;

test("with every option off, every step is the same as in Raft, with the same effects in the same order", {
  tags: "long",
}, () => {
  let led = 0;
  fc.assert(
    fc.property(arbitraryEvents(model, { nodes: 3, faults, steps: 60 }), ({ cluster: own, events }) => {
      const other = { ...own, parameters: plainParameters };
      let [state] = raft.step(own, raft.init(own), { type: "start" });
      let [twin] = raftProduction.step(other, raftProduction.init(other), { type: "start" });
      for (const event of events) {
        const [next, ...effects] = raft.step(own, state, event);
        const [twinNext, ...twinEffects] = raftProduction.step(other, twin, event as Event<RaftProduction>);
        // The one difference takes a forgotten vote: a leader hears another leader of its own term.
        const isRival =
          event.type === "receive" && event.message.type === "AppendEntries" && event.message.term === state.term;
        if (isRival && state.role === "leader") {
          expect([next.role, twinNext.role]).toEqual(["leader", "follower"]);
          continue;
        }
        expect(withoutOptions(twinNext)).toEqual(next);
        expect(twinEffects).toEqual(effects);
        if (next === state) expect(twinNext).toBe(twin);
        [state, twin] = [next, twinNext];
        if (next.role === "leader") led += 1;
      }
    }),
    { numRuns: 1000 },
  );
  expect(led, tooFew()).toBeGreaterThan(50);
});
