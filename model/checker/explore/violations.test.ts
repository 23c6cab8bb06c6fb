/** What is known of violations while an exploration goes on. */
import { describe, expect, test } from "vitest";
import { always, sometimes } from "../../../spec/claim.ts";
import { setTimer } from "../../../spec/effect.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { calmScenario, type ExploreOptions, explore, exploring, type Progress } from "../index.ts";

interface Count extends Vocabulary {
  readonly State: number;
  readonly Message: never;
  readonly Timer: "beat";
}

const isBelow = (most: number): ((world: { processes: readonly { state?: number }[] }) => boolean) => {
  return ({ processes }) => processes.every(({ state = 0 }) => state < most);
};

/** It counts without end. */
const counting: Model<Count> = {
  protocol: {
    name: "count",
    init: () => 0,
    durable: () => null,
    timers: () => ({ beat: 1 }),
    leadership: () => ({ leader: null }),
    step: (_cluster, state, event) => [event.type === "timeout" ? state + 1 : state, setTimer("beat")],
  },
  claims: [
    always("below two", isBelow(2), { under: [] }),
    always("below three", isBelow(3)),
    always("below a million", isBelow(1_000_000)),
    sometimes("one is reached", ({ processes }) => processes.some(({ state }) => state === 1)),
  ],
};
const scenario = { ...calmScenario, nodes: 2 };

function progressOf(options: ExploreOptions): readonly Progress[] {
  return [...exploring(counting, scenario, { maxStates: 20_000, ...options })];
}

describe.each(["breadth", "depth", "diagrams"] as const)("%s", (strategy) => {
  test("names what is violated while it goes on, and whether it is claimed", { tags: "long" }, () => {
    const last = progressOf({ strategy, maxStates: 2_000 }).at(-1)!.violations!;
    expect(last.map(({ claim, claimed }) => [claim, claimed])).toEqual([
      ["below two", false],
      ["below three", true],
    ]);
  });
});

test("breadth first, the trace can be had at once, and is that of the end", { tags: "long" }, () => {
  const run = exploring(counting, scenario, { maxStates: 20_000 });
  for (;;) {
    const { done, value } = run.next();
    if (done === true) throw new Error("nothing was violated on the way");
    const found = value.violations?.find(({ claim }) => claim === "below three");
    if (found === undefined) continue;
    const { verdicts } = explore(counting, scenario, { maxStates: 20_000 });
    const verdict = verdicts.find(({ claim }) => claim === "below three")!;
    expect(found.steps).toBe(verdict.steps);
    expect(found.trace()).toEqual(verdict.trace);
    return;
  }
});

describe("endAtViolation", () => {
  test.each(["breadth", "depth", "walk", "diagrams"] as const)("%s ends at the first claimed one", (strategy) => {
    const { stopped, states, verdicts } = explore(counting, scenario, { strategy, endAtViolation: true });
    expect(stopped).toBe("violated");
    expect(states).toBeLessThan(strategy === "walk" ? 3_000 : 50);
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["violated", "violated", "undecided", "holds"]);
  });

  test("sees everything where nothing claimed is violated", () => {
    const { exhaustive, stopped } = explore(
      { ...counting, claims: [counting.claims[0]!] },
      { ...scenario, bounds: { depth: 20 } },
      { endAtViolation: true, claims: ["below two"] },
    );
    expect({ exhaustive, stopped }).toEqual({ exhaustive: false, stopped: "decided" });
  });

  test("does not go with toTheEnd", () => {
    expect(() => explore(counting, scenario, { endAtViolation: true, toTheEnd: true })).toThrow(
      /Leave one of them out/,
    );
  });
});
