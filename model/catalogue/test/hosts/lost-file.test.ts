// @module-tag long
import { expect, test } from "vitest";
import { findFailover } from "../../../checker/decide/failover.ts";
import { finish } from "../../../checker/explore/explore.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { refuteBeyondBounds } from "../../../checker/test/support/refute.ts";
import { makeLostFileModel } from "./lost-file.ts";

const wiped = (bounds: Scenario["bounds"]): Scenario => ({ ...calmScenario, crashes: 1, amnesia: 1, bounds });
const options = { symmetry: true, traces: false };

test("a clock that is ahead of every term keeps one leader per term", () => {
  const model = makeLostFileModel(1_000);
  // All runs that are a little longer than the counterexample below, and all longer ones with few messages in flight.
  const [short, quiet] = [wiped({ elections: 2, depth: 17 }), wiped({ elections: 2, inflight: 4 })];
  for (const scenario of [short, quiet]) {
    expect(explore(model, scenario, options).verdicts[0]!.verdict).toBe("holds within bounds");
  }
  expect(finish(findFailover(model, quiet, { symmetry: true, maxStates: 500_000 }))).toBe("had");
  expect(finish(refuteBeyondBounds(model, quiet, { symmetry: true }))).toEqual([]);
});

test.each([0, 1])("a clock that gives term %i after a vote in term 1 allows two leaders in that term", (clock) => {
  const { verdicts } = explore(makeLostFileModel(clock), wiped({ elections: 1, depth: 15 }), options);
  expect(verdicts[0]).toMatchObject({ claim: "one leader per epoch", verdict: "violated", steps: 15 });
});
