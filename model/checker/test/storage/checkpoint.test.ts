/** Compares explorations that are resumed from a checkpoint with uninterrupted ones, and with the naive explorer. */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { calmScenario, type ExploreOptions, explore, InputError, type Scenario } from "../../index.ts";
import {
  arbitraryModel,
  arbitrarySensibleScenario,
  arbitrarySymmetricScenario,
} from "../generators/random-protocol.ts";
import { arbitraryReignTable, reignModelOf } from "../generators/reign-protocol.ts";
import { arbitrarySymmetricModel } from "../generators/symmetric-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { breakOff, inChunks, inPieces, joined, numbersOf } from "../support/broken-off.ts";
import { expectWalk } from "../support/expect-walk.ts";

const runs = Math.ceil(countRuns(500) / 5);

/** The number of checks of the limits before each interruption. Small models check them at the end of each level. */
const arbitraryPieces = fc.array(fc.integer({ min: 0, max: 12 }), { minLength: 1, maxLength: 3 });

/** To the end, until all claims are decided, and without compiled code. */
const modes: readonly ExploreOptions[] = [
  { generate: true, toTheEnd: true, examples: true, profile: true },
  { examples: true },
  { generate: false, toTheEnd: true },
];

test("an exploration in pieces finds the same as an unbroken one and the naive explorer", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, arbitraryPieces, (model, scenario, pieces) => {
      const naive = exploreNaively(model, scenario, { limit: 1000 });
      fc.pre(naive !== null);
      for (const mode of modes) {
        const found = inPieces(model, scenario, mode, pieces);
        expect(numbersOf(found)).toEqual(numbersOf(explore(model, scenario, mode)));
        if (mode.toTheEnd === true) {
          const { states, transitions, depth, cut, terminal } = naive;
          expect(found).toMatchObject({ states, transitions, depth, cut, terminal });
        }
        for (const { trace } of found.verdicts) if (trace !== undefined) expectWalk(model, scenario, trace);
      }
    }),
    { numRuns: runs },
  );
});

test("an exploration in pieces with symmetry finds the same as an uninterrupted one", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitrarySymmetricModel, arbitrarySensibleScenario, arbitraryPieces, (model, scenario, pieces) => {
      const options = { symmetry: true, toTheEnd: true, examples: true, maxStates: 1000 };
      let unbroken: ReturnType<typeof explore>;
      try {
        unbroken = explore(model, scenario, options);
      } catch (error) {
        // A model that is not symmetric after all is refused, so there is nothing to compare.
        if (error instanceof InputError && error.code.startsWith("symmetry-")) return fc.pre(false);
        throw error;
      }
      fc.pre(unbroken.stopped === null);
      expect(numbersOf(inPieces(model, scenario, options, pieces))).toEqual(numbersOf(unbroken));
    }),
    { numRuns: runs },
  );
});

test.each([
  ["by the differences of epochs", { relativeEpochs: true }],
  ["by the differences of epochs and without names", { relativeEpochs: true, symmetry: true }],
])(
  "%s, an exploration in pieces finds the same as an uninterrupted one",
  { tags: ["random", "long"] },
  (_name, quotient) => {
    fc.assert(
      fc.property(arbitraryReignTable, arbitrarySymmetricScenario, arbitraryPieces, (table, wish, pieces) => {
        const crashes = Math.min(wish.crashes, wish.nodes + wish.restarts);
        const scenario = { ...wish, amnesia: 0, crashes, bounds: { spread: 2, inflight: 4 } };
        const options = { ...quotient, toTheEnd: true, examples: true, maxStates: 1000 };
        const model = reignModelOf(table);
        const unbroken = explore(model, scenario, options);
        fc.pre(unbroken.stopped === null);
        const found = inPieces(model, scenario, options, pieces);
        // A checkpoint has no answers for steps that change nothing. Testing them again renames or shifts further cells.
        const cells = Math.max(found.cells, unbroken.cells);
        const localStates = Math.max(found.localStates, unbroken.localStates);
        expect(numbersOf(found)).toEqual(numbersOf({ ...unbroken, cells, localStates }));
      }),
      { numRuns: Math.ceil(runs / 2) },
    );
  },
);

test("an exploration that is resumed from the end of any level finds the same", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, (model, scenario) => {
      const kept: Uint8Array[] = [];
      const options = { toTheEnd: true, maxStates: 1000 };
      const checkpoints = { isDue: () => true, keep: (chunks: Iterable<Uint8Array>) => void kept.push(joined(chunks)) };
      const unbroken = explore(model, scenario, { ...options, checkpoints });
      fc.pre(unbroken.stopped === null);
      // There is one for the end of each level.
      expect(kept).toHaveLength(unbroken.levels);
      for (const checkpoint of kept) {
        const found = explore(model, scenario, { ...options, resume: inChunks(checkpoint, 50_000) });
        expect(numbersOf(found)).toEqual(numbersOf(unbroken));
      }
    }),
    { numRuns: Math.ceil(runs / 10) },
  );
});

describe("Raft's election, interrupted in the middle of levels", () => {
  const election: Scenario = { ...calmScenario, network: "set", timing: "asynchronous", bounds: { term: 1 } };

  test("has the same counts", { tags: "long" }, () => {
    const scenario = { ...election, nodes: 4 };
    const options = { generate: true, toTheEnd: true };
    const found = inPieces(raftElection, scenario, options, [40, 37, 60]);
    expect(found).toMatchObject({ stopped: null, depth: 28 });
    expect(numbersOf(found)).toEqual(numbersOf(explore(raftElection, scenario, options)));
  });

  test("has the same counts with symmetry", { tags: "long" }, () => {
    const scenario = { ...election, nodes: 4 };
    const options = { generate: true, toTheEnd: true, symmetry: true };
    const found = inPieces(raftElection, scenario, options, [20, 11]);
    // The number of orbits is pinned in symmetry.test.ts, where two methods agree on it.
    expect(found).toMatchObject({ stopped: null, states: 30_026, depth: 28 });
    expect(numbersOf(found)).toEqual(numbersOf(explore(raftElection, scenario, options)));
  });
});

test("an interruption in the middle of a level loses that level only", { tags: "long" }, () => {
  const scenario: Scenario = { ...calmScenario, nodes: 4, network: "set", timing: "asynchronous", bounds: { term: 1 } };
  const { result, checkpoint } = breakOff(raftElection, scenario, {}, 40);
  const depths: number[] = [];
  const again = breakOff(raftElection, scenario, { resume: inChunks(checkpoint!, 4096) }, 0);
  depths.push(result.depth, again.result.depth);
  expect(depths[1]).toBeGreaterThanOrEqual(depths[0]! - 1);
});
