/** The type of the states in a run. `npm run check:types` decides these tests. */
import fc from "fast-check";
import { expectTypeOf, test } from "vitest";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { arbitraryRuns, type RunArbitrary, typedRuns } from "../index.ts";

function drawState<State>(runs: RunArbitrary<State>): State | undefined {
  return fc.sample(runs, 1)[0]!.trace.initial.processes[0]!.state;
}

test("With typedRuns, a field has its type, a role narrows the state, and a misspelt field is an error", () => {
  const state = drawState(typedRuns(raftModel, { steps: 1 }))!;
  expectTypeOf(state.term).toEqualTypeOf<number>();
  // @ts-expect-error: no state has this field.
  state.trem;
  // @ts-expect-error: only a candidate has this field.
  state.votes;
  if (state.role === "candidate") expectTypeOf(state.votes).toEqualTypeOf<number[]>();
  else if (state.role !== "leader" && state.role !== "follower") state satisfies never;
});

test("With arbitraryRuns, a state is unknown", () => {
  expectTypeOf(drawState(arbitraryRuns(raftModel, { steps: 1 }))).toBeUnknown();
});
