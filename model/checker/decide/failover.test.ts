import { describe, expect, test } from "vitest";
import { changRobertsModel } from "../../../impl/algorithms/chang-roberts/model.ts";
import { leaseModel } from "../../../impl/algorithms/lease/model.ts";
import { raftModel } from "../../../impl/algorithms/raft/model.ts";
import { explore, finish } from "../explore/explore.ts";
import { calmScenario } from "../semantics/scenario.ts";
import { refuteBeyondBounds } from "../test/support/refute.ts";
import { findFailover, raiseBounds, raiseBoundsUntilFailover } from "./failover.ts";

const claims = ["at most one leads"];
const firstTerm = { ...calmScenario, partitions: 1, bounds: { term: 1 } };

describe("the chance of a fault", () => {
  test("is missing if the bound allows no second leader, and then the bound rises", { tags: ["long", "gate"] }, () => {
    const options = { maxStates: 2_000 };
    expect(finish(findFailover(raftModel, firstTerm, options))).toBe("missing");
    expect(finish(raiseBoundsUntilFailover(raftModel, firstTerm, options))).toEqual({
      scenario: { ...firstTerm, bounds: { term: 2 } },
      chance: "had",
    });
  });

  test("is impossible only if all states were seen", () => {
    const crash = { ...calmScenario, crashes: 1 };
    expect(finish(findFailover(changRobertsModel, crash))).toBe("impossible");
    expect(finish(findFailover(changRobertsModel, { ...crash, bounds: { depth: 3 } }))).toBe("missing");
  });
});

test("a bound rises by a third, and by at least 1", () => {
  const scenario = { ...calmScenario, bounds: { log: 0, term: 2, inflight: 12 } };
  expect(raiseBounds(scenario).bounds).toEqual({ log: 1, term: 3, inflight: 16 });
  expect(raiseBounds(scenario, ["term"]).bounds).toEqual({ log: 0, term: 3, inflight: 12 });
});

describe("an attempt to refute", () => {
  test("finds the second leader of a later term, in a scenario in which a full search finds it too", () => {
    const [found] = finish(refuteBeyondBounds(raftModel, firstTerm, { claims, walks: 40 }));
    expect(found!.strategy).toBe("walk");
    expect(found!.scenario.bounds["term"]).toBeGreaterThan(1);
    const { verdicts } = explore(raftModel, found!.scenario, { claims, symmetry: true, traces: false });
    expect(verdicts.find(({ claim }) => claim === claims[0])!.verdict).toBe("violated");
  });

  test("gives all ticks of a pause to the leader, and finds nothing if the pause is too short", () => {
    const pause = (missedTicks: number): number => {
      const scenario = { ...calmScenario, missedTicks, bounds: { epoch: 1 } };
      return finish(refuteBeyondBounds(leaseModel, scenario, { claims, walks: 40, maxStates: 1 })).length;
    };
    expect([pause(4), pause(6)]).toEqual([0, 1]);
  });
});
