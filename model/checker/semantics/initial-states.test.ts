import { describe, expect, test } from "vitest";
import { always, sometimes } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { calmScenario, explore, retake, type Scenario, scheduleOf } from "../index.ts";

interface Sums extends Vocabulary {
  readonly State: number;
  readonly Message: never;
  readonly Timer: never;
  readonly Parameters: null;
}

const model: Model<Sums> = {
  protocol: {
    name: "sums",
    init: () => 0,
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({}),
    step: (_cluster, state, { type }) => [type === "request" ? state + 1 : state],
  },
  requests: () => [null],
  initialStates: () => [
    [1, 2],
    [5, 0],
  ],
  claims: [
    always<Sums>("none is six", ({ processes }) => processes.every(({ state }) => state !== 6)),
    sometimes<Sums>("two is reached", ({ processes }) => processes.some(({ state }) => state === 2)),
  ],
};
const scenario: Scenario = { ...calmScenario, nodes: 2, requests: 1 };

describe("a model with several initial states of one configuration", () => {
  test.each(["together", "staggered"] as const)("is explored from each of them, started %s", (start) => {
    const { initial, verdicts } = explore(model, { ...scenario, start });
    expect([initial, verdicts[0]?.verdict]).toEqual([2, "violated"]);
  });

  test("has traces that begin in the right one when they are taken again", () => {
    const trace = explore(model, scenario).verdicts[0]!.trace!;
    expect(trace.initial.processes.map(({ state }) => state)).toEqual([5, 0]);
    expect(retake(model, scenario, scheduleOf(trace)).decided).toContainEqual({ claim: "none is six", step: 1 });
  });

  test("boots by init after a crash", () => {
    const [found] = explore(
      {
        ...model,
        claims: [sometimes<Sums>("zero twice", ({ processes }) => processes.every(({ state }) => state === 0))],
      },
      { ...scenario, requests: 0, crashes: 1, restarts: 1 },
    ).verdicts;
    expect(found).toMatchObject({ verdict: "holds", steps: 1 });
  });

  test.each<[string, unknown]>([
    ["gave []", []],
    ["gave [[1]]", [[1]]],
    ["not plain data", [[1, () => 1]]],
  ])("is refused if it %s", (message, given) => {
    const initialStates = (): readonly number[][] => given as number[][];
    expect(() => explore({ ...model, initialStates }, scenario)).toThrow(message);
  });
});
