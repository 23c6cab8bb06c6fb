/** The number of messages does not depend on the number of workers. */

import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { calmScenario, explore, exploring, type Scenario } from "../../index.ts";
import { arbitraryEpochTable, epochModelOf } from "../generators/epoch-protocol.ts";
import { arbitraryReignTable, reignModelOf } from "../generators/reign-protocol.ts";
import { Interleaved } from "../support/interleaved.ts";

const runs = Math.ceil(countRuns(500) / 5);

const arbitraryPair: fc.Arbitrary<Scenario> = fc
  .record({ network: fc.constantFrom("set" as const, "fifo" as const), requests: fc.nat({ max: 1 }) })
  .map((some) => ({ ...calmScenario, ...some, nodes: 2, bounds: { spread: 1, inflight: 2 } }));

/** Expects that two workers count as many messages as one. */
function expectSameCount<V extends Vocabulary>(arbitraryModel: fc.Arbitrary<Model<V>>): void {
  fc.assert(
    fc.property(arbitraryModel, arbitraryPair, fc.boolean(), fc.nat(), (model, scenario, toTheEnd, seed) => {
      const options = { relativeEpochs: true, symmetry: model.symmetry !== undefined, toTheEnd };
      const alone = explore(model, scenario, { ...options, maxStates: 300 });
      fc.pre(alone.stopped !== "states");
      const crew = new Interleaved(model, 2, seed);
      const { messages, reducerCalls } = crew.run(exploring(model, scenario, { ...options, crew }));
      expect({ messages, reducerCalls }).toEqual({ messages: alone.messages, reducerCalls: alone.reducerCalls });
    }),
    { numRuns: runs },
  );
}

test("with relative epochs, several workers count as many messages as one", { tags: "long" }, () => {
  expectSameCount(arbitraryEpochTable.map((table) => epochModelOf(table)));
});

test("with relative epochs and symmetry, several workers count as many messages as one", { tags: "long" }, () => {
  expectSameCount(arbitraryReignTable.map((table) => reignModelOf(table)));
});
