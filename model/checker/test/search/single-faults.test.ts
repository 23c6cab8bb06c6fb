/**
 * Compares every strategy and every reduction with the plain search, with one kind of fault at a time. With
 * several kinds at once few transitions are silent, and a reduction that ignores one fault would go
 * unnoticed.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import { calmScenario, type Exploration, type ExploreOptions, explore, exploring, type Scenario } from "../../index.ts";
import type { Budgets } from "../../semantics/scenario.ts";
import { arbitraryRace, type RacingVocabulary } from "../generators/racing-protocol.ts";
import type { NaiveScenario, SlowMessages } from "../naive/scenario.ts";
import { diamondsOf } from "../support/diamonds.ts";
import { Interleaved } from "../support/interleaved.ts";

/** How many random protocols are tried with each fault. */
const runs = Math.ceil(countRuns(500) / 20);

/** Each kind of fault, with the crashes and restarts that it needs. */
const faults: Readonly<Record<keyof Budgets | keyof SlowMessages | "failingLinks", Partial<NaiveScenario>>> = {
  crashes: { crashes: 1 },
  restarts: { crashes: 1, restarts: 1 },
  amnesia: { crashes: 1, amnesia: 1 },
  losses: { losses: 1 },
  duplicates: { duplicates: 1 },
  partitions: { partitions: 1 },
  requests: { requests: 1 },
  missedTicks: { missedTicks: 1 },
  extraTicks: { extraTicks: 1 },
  tornSteps: { crashes: 1, tornSteps: 1 },
  lostWrites: { crashes: 1, restarts: 1, lostWrites: 1 },
  lateTicks: { lateTicks: 1 },
  cutMessages: { partitions: 1, cutMessages: "wait" },
  failingLinks: { partitions: 1, failingLinks: true },
};

const arbitraryCalm: fc.Arbitrary<Scenario> = fc
  .record({
    nodes: fc.constantFrom(2, 2, 2, 3),
    network: fc.constantFrom("fifo" as const, "set" as const, "unordered" as const),
    start: fc.constantFrom("together" as const, "together" as const, "staggered" as const),
  })
  .map((some) => ({ ...calmScenario, ...some }));

/** Scenarios with one kind of fault. Some have no clocks, and some use the network that loses and repeats messages. */
function arbitraryWith(budgets: Partial<NaiveScenario>): fc.Arbitrary<Scenario> {
  const { losses = 0, duplicates = 0, missedTicks = 0, extraTicks = 0, lateTicks = 0, cutMessages = "lost" } = budgets;
  const needsClocks = missedTicks + extraTicks + lateTicks > 0 || cutMessages === "wait";
  const timeless: Partial<Scenario>[] = needsClocks ? [] : [{ timing: "asynchronous" }];
  const repeating: Partial<Scenario>[] =
    timeless.length === 0 || losses + duplicates > 0 ? [] : [{ timing: "asynchronous", network: "duplicating" }];
  return fc
    .tuple(arbitraryCalm, fc.constantFrom<Partial<Scenario>>({}, {}, {}, ...timeless, ...repeating))
    .map(([calm, other]) => ({ ...calm, ...other, ...budgets }));
}

/** A way to explore a model, and whether it decides everything that the plain search decides. */
interface Way {
  readonly options: ExploreOptions;
  readonly isWhole: boolean;
}

const whole = (options: ExploreOptions): Way => ({ options, isWhole: true });
const partly = (options: ExploreOptions): Way => ({ options, isWhole: false });

/** The ways to explore a model in a scenario, other than the plain search. */
function waysFor({ epochs, symmetry, claims }: Model<RacingVocabulary>, scenario: Scenario): readonly Way[] {
  // If a step can be torn, the order of sending distinguishes the receivers.
  const isSymmetric = symmetry !== undefined && scenario.tornSteps === 0;
  const isRelative = epochs !== undefined && scenario.amnesia === 0;
  const onStates = claims
    .filter(({ kind, history }) => kind !== "everyStep" && kind !== "monotone" && history === undefined)
    .map(({ name }) => name);
  return [
    whole({ strategy: "depth" }),
    whole({ strategy: "diagrams" }),
    partly({ strategy: "walk", walks: 10, steps: 40 }),
    ...(epochs === undefined ? [whole({ reduction: true })] : []),
    ...(isSymmetric ? [whole({ symmetry: true })] : []),
    ...(isRelative ? [whole({ relativeEpochs: true })] : []),
    ...(isSymmetric && isRelative ? [whole({ symmetry: true, relativeEpochs: true })] : []),
    ...(isRelative ? [partly({ relativeEpochs: true, saturation: 2, claims: onStates })] : []),
  ];
}

/** Whether a way stores every state, as the plain search does. */
const isEveryState = ({ strategy, reduction, symmetry, relativeEpochs }: ExploreOptions): boolean =>
  strategy !== "walk" && !reduction && !symmetry && !relativeEpochs;

/** Whether several workers can explore in this way. */
const isShared = ({ strategy, reduction, saturation }: ExploreOptions): boolean =>
  strategy === undefined && reduction === undefined && saturation === undefined;

describe("every strategy and every reduction decides what the plain search decides", () => {
  test.each(Object.entries(faults))("with %s", (_, budgets) => {
    let smaller = 0;
    fc.assert(
      fc.property(arbitraryRace, arbitraryWith(budgets), fc.nat(), (model, scenario, seed) => {
        const plain = explore(model, scenario, { toTheEnd: true, maxStates: 400 });
        fc.pre(plain.stopped === null);
        const expected = new Map(plain.verdicts.map(({ claim, verdict }) => [claim, verdict]));
        const expectSame = (found: Exploration, { options, isWhole }: Way): void => {
          const decided = found.verdicts.filter(({ verdict }) => isWhole || verdict !== "undecided");
          const told = decided.map(({ claim, verdict }) => [claim, verdict] as const);
          expect({ options, told }).toEqual({ options, told: told.map(([claim]) => [claim, expected.get(claim)]) });
          if (isEveryState(options))
            expect({ options, states: found.states }).toEqual({ options, states: plain.states });
          if (found.reduction) expect(found.terminal).toBe(plain.terminal);
          if (found.reduction && found.states < plain.states) smaller++;
        };
        for (const way of waysFor(model, scenario)) {
          const options = { generate: true, ...way.options, toTheEnd: true };
          expectSame(explore(model, scenario, options), way);
          if (!isShared(way.options)) continue;
          const crew = new Interleaved(model, 2, seed);
          expectSame(crew.run(exploring(model, scenario, { ...options, crew })), way);
        }
      }),
      { numRuns: runs },
    );
    expect(smaller, tooFew()).toBeGreaterThan(runs / 10);
  });
});

test("every silent transition commutes with all that can happen before it, with each kind of fault", () => {
  let tried = 0;
  const arbitraryScenario = fc.oneof(...Object.values(faults).map(arbitraryWith));
  fc.assert(
    fc.property(
      arbitraryRace,
      arbitraryScenario,
      fc.constantFrom("projections", "observations"),
      (model, scenario, depth) => {
        fc.pre(model.epochs === undefined);
        const names = model.claims.map(({ name }) => name);
        const found = diamondsOf(model, scenario, names, depth, 400);
        fc.pre(found !== null);
        tried += found.tried;
        expect([...found.flaws]).toEqual([]);
      },
    ),
    { numRuns: 4 * runs },
  );
  expect(tried, tooFew()).toBeGreaterThan(20 * runs);
});
