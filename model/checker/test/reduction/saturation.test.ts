/**
 * Compares merged gaps between epochs with two naive implementations: one widens merged gaps in every way and
 * narrows them again, and the other stores epochs as they are, up to a bound.
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { alwaysEventually, eventually, eventuallyAlways, type LivenessClaim, leadsTo } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { World } from "../../../../spec/world.ts";
import { calmScenario, type ExploreOptions, explore, retake, type Scenario, scheduleOf } from "../../index.ts";
import { isDrifting } from "../../trace/trace.ts";
import {
  arbitraryEpochTable,
  type EpochTable,
  type EpochVocabulary,
  epochModelOf,
} from "../generators/epoch-protocol.ts";
import { judgeNaively } from "../naive/liveness.ts";

const runs = countRuns(500);

/** Protocols that never stop: every answer sets a timer, so epochs rise forever and may drift apart. */
const arbitraryRestless: fc.Arbitrary<EpochTable> = arbitraryEpochTable.map((table) => ({
  ...table,
  answers: table.answers.map((answer) =>
    answer === null ? null : { ...answer, effects: [...answer.effects, { set: "first" } as const] },
  ),
}));

/** The same, but no process learns the epoch of another. */
const arbitraryDeaf: fc.Arbitrary<EpochTable> = arbitraryRestless.map((table) => ({
  ...table,
  answers: table.answers.map((answer) =>
    answer === null ? null : { ...answer, epoch: answer.epoch === "theirs" ? "next" : answer.epoch },
  ),
}));

const arbitraryTable = fc.oneof(arbitraryEpochTable, arbitraryRestless, arbitraryDeaf, arbitraryDeaf);

/** Two processes whose epochs drift apart, because one may crash and return, or not hear the other for a while. */
const arbitraryPair: fc.Arbitrary<Scenario> = fc
  .record({
    timing: fc.constantFrom("timely" as const, "timely" as const, "asynchronous" as const),
    network: fc.constantFrom("fifo" as const, "set" as const, "unordered" as const),
    fault: fc.constantFrom({}, { losses: 1 }, { partitions: 1 }, { crashes: 1, restarts: 1 }),
    inflight: fc.integer({ min: 1, max: 3 }),
  })
  .map(({ fault, inflight, ...some }) => ({ ...calmScenario, ...some, ...fault, nodes: 2, bounds: { inflight } }));

type W = World<EpochVocabulary>;

const isTogether = ({ processes }: W): boolean =>
  new Set(processes.flatMap(({ state }) => (state === undefined ? [] : [state.epoch]))).size <= 1;
const isQuiet = ({ processes }: W): boolean => processes.every(({ inbox }) => inbox.length === 0);
const inMode =
  (mode: number) =>
  (world: W): boolean =>
    world.processes.some(({ state }) => state?.mode === mode);

/** Claims that hold for some of the protocols. */
const claims: readonly LivenessClaim<EpochVocabulary>[] = [
  alwaysEventually("it is quiet again and again", isQuiet),
  alwaysEventually("they come together again and again", isTogether),
  alwaysEventually("one is in mode 0 again and again", inMode(0)),
  eventually("one comes to mode 1", inMode(1)),
  eventuallyAlways("nobody is in mode 2 any more", (world) => !inMode(2)(world)),
  leadsTo("who is apart comes together", (world) => !isTogether(world), isTogether),
];

/** A protocol with two of the claims. */
const arbitraryModel: fc.Arbitrary<Model<EpochVocabulary>> = fc
  .tuple(arbitraryTable, fc.shuffledSubarray([...claims], { minLength: 2, maxLength: 2 }))
  .map(([table, two]) => Object.assign(epochModelOf(table), { claims: two }));

function saturatedAt(saturation: number, more: ExploreOptions = {}): ExploreOptions {
  return { relativeEpochs: true, saturation, ...more };
}

const arbitraryWidth = fc.integer({ min: 2, max: 3 });

test("random protocols have the same states and verdicts as in the naive implementation that widens and narrows gaps", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitraryPair, arbitraryWidth, (model, scenario, saturation) => {
      const found = explore(model, scenario, saturatedAt(saturation, { maxStates: 500 }));
      // The naive implementation is slow.
      fc.pre(found.states <= 80);
      let counts = {};
      const onGraph = (graph: object): void => {
        counts = graph;
      };
      const naive = judgeNaively(model, scenario, { limit: 100, saturation, onGraph })!;
      expect(found).toMatchObject({ ...counts, relativeEpochs: true, saturation });
      expect(found.verdicts.map(({ verdict, liveness }) => [verdict, liveness!.almostSurely])).toEqual(
        naive.map(({ verdict, almostSurely }) =>
          verdict === "holds" ? ["holds", almostSurely] : [expect.toBeOneOf([verdict, "undecided"]), false],
        ),
      );
    }),
    { numRuns: Math.ceil(runs / 12) },
  );
});

test("some of them have infinitely many states without saturation, and some of their claims hold", {
  tags: "long",
}, () => {
  const sample = fc.sample(fc.tuple(arbitraryModel, arbitraryPair), { numRuns: 20, seed: 1 });
  const endless = sample.filter(([model, scenario]) => {
    return explore(model, scenario, { relativeEpochs: true, maxStates: 300 }).stopped === "states";
  });
  const ended = endless
    .map(([model, scenario]) => explore(model, scenario, saturatedAt(2, { maxStates: 300 })))
    .filter(({ states }) => states <= 80);
  expect(ended.length).toBeGreaterThan(1);
  const verdicts = ended.flatMap((found) => found.verdicts.map(({ verdict }) => verdict));
  expect(new Set(verdicts)).toEqual(new Set(["holds", "violated"]));
});

test("no claim holds that a naive exploration with the real epochs violates", {
  tags: "long",
}, () => {
  const seen = { holds: 0, violated: 0 };
  fc.assert(
    fc.property(arbitraryModel, arbitraryPair, arbitraryWidth, (model, scenario, saturation) => {
      const found = explore(model, scenario, saturatedAt(saturation, { maxStates: 400 }));
      fc.pre(found.stopped === null);
      const { bounds } = scenario;
      const apart: Scenario = { ...scenario, bounds: { ...bounds, spread: 5 } };
      const near = explore(model, apart, { relativeEpochs: true, maxStates: 1_000, lassos: false });
      const bounded: Model<EpochVocabulary> = { ...model, bounds: { epoch: ({ epoch }) => epoch } };
      const naive = judgeNaively(bounded, { ...scenario, bounds: { ...bounds, epoch: 5 } }, { limit: 120 }) ?? [];
      for (const { claim, verdict } of found.verdicts) {
        if (verdict === "holds") seen.holds++;
        if (![...near.verdicts, ...naive].some((other) => other.claim === claim && other.verdict === "violated"))
          continue;
        seen.violated++;
        expect(verdict).not.toBe("holds");
      }
    }),
    { numRuns: Math.ceil(runs / 4) },
  );
  // Without both answers, the comparison could not fail.
  expect(Math.min(...Object.values(seen)), tooFew()).toBeGreaterThanOrEqual(Math.floor(runs / 25));
});

test("a violation is a fair run with the real epochs, and no finer search contradicts it", { tags: "long" }, () => {
  let drifting = 0;
  fc.assert(
    fc.property(arbitraryModel, arbitraryPair, (model, scenario) => {
      const found = explore(model, scenario, saturatedAt(2, { maxStates: 400 }));
      const finer = explore(model, scenario, saturatedAt(5, { maxStates: 2_000, traces: false }));
      for (const [i, { claim, verdict, trace }] of found.verdicts.entries()) {
        if (verdict !== "violated") continue;
        if (isDrifting(trace!)) drifting++;
        expect(finer.verdicts[i]!.verdict).not.toBe("holds");
        const endless = { claim, repeatsFrom: trace!.repeatsFrom!, saturation: 2 };
        expect(retake(model, scenario, scheduleOf(trace!), { endless })).toMatchObject({ refused: null, doubt: null });
      }
    }),
    { numRuns: 15 },
  );
  expect(drifting, tooFew()).toBeGreaterThan(0);
});
