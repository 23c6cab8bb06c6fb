/**
 * Compares the engine with the naive explorer on random protocols in random scenarios.
 *
 * Both were written independently from docs/reference/semantics.md. The naive explorer stores states as JSON in a Set,
 * the engine as vectors of numbers. They must agree on every count, every verdict, and the length of every
 * counterexample.
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { changRobertsModel } from "../../../../impl/algorithms/chang-roberts/model.ts";
import { calmScenario, type Exploration, type ExploreOptions, explore, type Scenario } from "../../index.ts";
import { arbitraryRace } from "../generators/racing-protocol.ts";
import { arbitraryModel, arbitrarySensibleScenario, arbitrarySlowScenario } from "../generators/random-protocol.ts";
import { exploreNaively, type NaiveResult } from "../naive/explore.ts";
import { expectWalk } from "../support/expect-walk.ts";

const runs = countRuns(500);

/** With compiled code, and without. */
const modes: readonly ExploreOptions[] = [{ generate: true }, { generate: false }];

test("with and without compiled code, every count, verdict and length of trace is that of the naive explorer", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, (model, scenario) => {
      const naive = exploreNaively(model, scenario, { limit: 1000 });
      fc.pre(naive !== null);
      for (const mode of modes) {
        const found = explore(model, scenario, { ...mode, toTheEnd: true, examples: true });
        expect(comparable(found)).toEqual(comparableTwin(naive));
        for (const { trace, steps } of found.verdicts)
          if (trace !== undefined) expect(trace.steps).toHaveLength(steps!);
      }
    }),
    { numRuns: runs },
  );
});

test("they agree if messages are late or wait out a partition, which is rare in random scenarios", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(arbitraryRace, arbitrarySlowScenario, (model, scenario) => {
      const naive = exploreNaively(model, scenario, { limit: 1000 });
      fc.pre(naive !== null);
      for (const mode of modes) {
        const found = explore(model, scenario, { ...mode, toTheEnd: true, examples: true });
        expect(comparable(found)).toEqual(comparableTwin(naive));
        for (const { trace } of found.verdicts) if (trace !== undefined) expectWalk(model, scenario, trace);
      }
    }),
    { numRuns: Math.ceil(runs / 2) },
  );
});

test("they agree if the last return is torn and no process can return again, which is rare in random scenarios", {
  tags: ["long", "gate"],
}, () => {
  const scenario: Scenario = { ...calmScenario, crashes: 3, restarts: 1, tornSteps: 1, bounds: { depth: 7 } };
  const naive = exploreNaively(changRobertsModel, scenario, { limit: 2000 })!;
  expect(naive.states).toBe(1_060);
  expect(comparable(explore(changRobertsModel, scenario, { toTheEnd: true, examples: true }))).toEqual(
    comparableTwin(naive),
  );
});

test("every trace is a run of the naive explorer, and its end decides the claim", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, (model, scenario) => {
      const found = explore(model, scenario, { maxStates: 3000, examples: true });
      for (const { trace } of found.verdicts) if (trace !== undefined) expectWalk(model, scenario, trace);
    }),
    { numRuns: Math.ceil(runs / 4) },
  );
});

function comparable({ states, initial, transitions, generated, depth, cut, terminal, verdicts }: Exploration): unknown {
  const told = verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();
  return { states, initial, transitions, generated, depth, cut, terminal, verdicts: told };
}

function comparableTwin({ taken: _, ...naive }: NaiveResult): unknown {
  const told = naive.verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();
  return { ...naive, verdicts: told };
}
