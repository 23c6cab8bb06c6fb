import { describe, expect, test } from "vitest";
import { always, type Model, oneLeadsForGood } from "../../../spec/index.ts";
import { calmScenario, explore, type Scenario } from "../index.ts";
import { type Beating, heartbeats } from "../test/support/heartbeats.ts";

const two: Scenario = { ...calmScenario, nodes: 2 };
const waiting: Scenario = { ...two, partitions: 1, cutMessages: "wait" };
const safe: Model<Beating> = { ...heartbeats, claims: [always("good", () => true)] };
const live = { ...heartbeats, claims: [oneLeadsForGood()] } as Model<Beating>;

describe("Diagrams", { tags: "long" }, () => {
  test.each([
    ["a liveness claim, on a cut link", live, waiting, true],
    ["a safety claim, on a cut link", safe, { ...waiting, nodes: 3 }, true],
    ["a safety claim, on a slow network", safe, { ...calmScenario, timing: "asynchronous" }, false],
  ] as const)("stop by themselves if messages pile up: %s", (_, model, scenario, rounds) => {
    expect(explore(model, scenario, { strategy: "diagrams", rounds })).toMatchObject({
      stopped: "states",
      piledUp: true,
      growth: { field: null, bound: "inflight" },
      verdicts: [{ verdict: "undecided" }],
    });
  });

  test("go on if a pile has an end, although it is as long as one at which they stop", () => {
    // Process 1 stops after 500 heartbeats.
    const step: Model<Beating>["protocol"]["step"] = (cluster, sent, event) => {
      const [, ...effects] = heartbeats.protocol.step(cluster, sent, event);
      return effects.length === 0 || sent === 500 ? [sent] : [sent + 1, ...effects];
    };
    const model = { ...safe, protocol: { ...safe.protocol, step } };
    expect(explore(model, waiting, { strategy: "diagrams", rounds: true }).verdicts).toMatchObject([
      { verdict: "holds" },
    ]);
  });
});
