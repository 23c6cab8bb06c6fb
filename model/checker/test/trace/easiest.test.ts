/**
 * Checks that a counterexample is the easiest to follow of all shortest ones, by trying all runs of that
 * length naively.
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import { anyModel } from "../../../catalogue/registry.ts";
import { type Action, canonical, explore, type Scenario, type Trace } from "../../index.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { isBeyondBounds, isDecidedByState, settingOf } from "../naive/explore.ts";
import type { NaiveState } from "../naive/state.ts";
import { initialStates, successors } from "../naive/successors.ts";

const numRuns = countRuns(500);

/** How hard a run is to follow: how many processes take part, and how often the next step is another process's. */
type Effort = readonly [involved: number, switches: number];

function effortOf(actors: readonly (number | null)[]): Effort {
  const steps = actors.filter((actor) => actor !== null);
  return [new Set(steps).size, steps.filter((actor, i) => i > 0 && actor !== steps[i - 1]).length];
}

function effortOfTrace({ steps }: Trace): Effort {
  return effortOf(steps.map(({ action }) => actorOf(action)));
}

/** The process whose step an action is; `null` for faults of clocks and for messages that are lost or dropped. */
function actorOf(action: Action): number | null {
  if (!("process" in action)) return null;
  return ["missedTick", "extraTick", "drop"].includes(action.type) ? null : action.process;
}

const easierFirst = (a: Effort, b: Effort): number => a[0] - b[0] || a[1] - b[1];

/**
 * The least effort of all runs of `length` steps to a state that decides a claim; `null` if there are too
 * many runs.
 */
function leastEffort(model: Model, scenario: Scenario, claim: string, length: number): Effort | null {
  const setting = settingOf(model, scenario, undefined);
  interface Way {
    readonly state: NaiveState;
    readonly actors: readonly (number | null)[];
  }
  let ways: readonly Way[] = initialStates(setting).map((state) => ({ state, actors: [] }));
  for (let step = 0; step < length; step++) {
    const next = new Map<string, Way>();
    for (const { state, actors } of ways) {
      for (const { actor, after } of successors(setting, state)) {
        if (isBeyondBounds(setting, after)) continue;
        const way = { state: after, actors: [...actors, actor] };
        // Runs to the same state with the same processes in the same order need the same effort.
        next.set(canonical([after, way.actors]), way);
      }
      if (next.size > 3000) return null;
    }
    ways = [...next.values()];
  }
  const wanted = setting.claims.find(({ name }) => name === claim)!;
  const efforts = ways
    .filter(({ state }) => isDecidedByState(setting, wanted, state))
    .map(({ actors }) => effortOf(actors));
  return efforts.sort(easierFirst)[0]!;
}

test("no other shortest run has fewer processes, or as many with fewer switches between them", {
  tags: ["random", "long"],
}, () => {
  let compared = 0;
  let chosen = 0;
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, (random, scenario) => {
      const model = anyModel(random);
      const { verdicts } = explore(model, scenario, { maxStates: 1000, examples: true });
      for (const { claim, kind, trace } of verdicts) {
        if (trace === undefined || kind === "everyStep" || kind === "monotone" || trace.steps.length > 6) continue;
        const least = leastEffort(model, scenario, claim, trace.steps.length);
        if (least === null) continue;
        expect(effortOfTrace(trace)).toEqual(least);
        compared++;
        if (trace.steps.length > 1) chosen++;
      }
    }),
    { numRuns },
  );
  expect(compared, tooFew()).toBeGreaterThan(0);
  expect(chosen, tooFew()).toBeGreaterThan(0);
});

test("the same exploration chooses the same trace", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, (model, scenario) => {
      const traces = (): unknown => explore(model, scenario, { maxStates: 500, examples: true }).verdicts;
      expect(traces()).toEqual(traces());
    }),
    { numRuns: Math.ceil(numRuns / 5) },
  );
});
