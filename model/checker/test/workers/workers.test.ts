/**
 * Compares searches by several workers with a single search and with the naive explorer. The order in which
 * the workers take turns is random, and the counts must not depend on it.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { catalogue, pinOf } from "../../../catalogue/index.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { pinned } from "../../../catalogue/pins.ts";
import { calmScenario, type Exploration, type ExploreOptions, explore, exploring, type Scenario } from "../../index.ts";
import {
  arbitraryModel,
  arbitrarySensibleScenario,
  arbitrarySymmetricScenario,
} from "../generators/random-protocol.ts";
import { arbitraryReignTable, reignModelOf } from "../generators/reign-protocol.ts";
import { arbitrarySymmetricModel } from "../generators/symmetric-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { orbitsNaively } from "../naive/orbits.ts";
import { Interleaved } from "../support/interleaved.ts";

const asynchronous: Scenario = { ...calmScenario, network: "set", timing: "asynchronous" };

const runs = Math.ceil(countRuns(500) / 4);

/** With compiled code, without it, and until all claims are decided. */
const modes: readonly ExploreOptions[] = [
  { generate: true, toTheEnd: true, examples: true },
  { toTheEnd: true, examples: true, generate: false },
  { examples: true },
];

test("two or three workers have the same counts, verdicts and traces as one", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(
      arbitraryModel,
      arbitrarySensibleScenario,
      fc.integer({ min: 2, max: 3 }),
      fc.nat(),
      (model, scenario, members, seed) => {
        const naive = exploreNaively(model, scenario, { limit: 1000 });
        fc.pre(naive !== null);
        for (const options of modes) {
          const alone = explore(model, scenario, options);
          const crew = new Interleaved(model, members, seed);
          const together = crew.run(exploring(model, scenario, { ...options, crew }));
          if (together.depth > 0) expect(together.workers).toBe(members);
          expect(counted(together)).toEqual(counted(alone));
          if (options.toTheEnd === true) expect(together.states).toBe(naive.states);
        }
      },
    ),
    { numRuns: runs },
  );
});

test("with relative epochs, several workers have the same counts and verdicts as one and as the naive explorer", {
  tags: ["random", "long"],
}, () => {
  fc.assert(
    fc.property(
      arbitraryReignTable,
      arbitrarySensibleScenario,
      fc.integer({ min: 2, max: 3 }),
      fc.nat(),
      (table, wish, members, seed) => {
        const model = reignModelOf(table);
        const crashes = Math.min(wish.crashes, wish.nodes + wish.restarts);
        const scenario = { ...wish, amnesia: 0, crashes, bounds: { spread: 1, inflight: 3 } };
        const naive = exploreNaively(model, scenario, { limit: 500, relativeEpochs: true });
        fc.pre(naive !== null);
        const options = { generate: true, toTheEnd: true, examples: true, relativeEpochs: true };
        const crew = new Interleaved(model, members, seed);
        const together = crew.run(exploring(model, scenario, { ...options, crew }));
        if (together.depth > 0) expect(together.workers).toBe(members);
        // Trying claims with higher epochs also creates cells and states. Each worker does this for the
        // states that it finds first.
        const { cells, localStates } = together;
        const alone = { ...explore(model, scenario, options), cells, localStates };
        expect(counted(together)).toEqual(counted(alone));
        expect(together).toMatchObject({ relativeEpochs: true, states: naive.states, transitions: naive.transitions });
      },
    ),
    { numRuns: Math.ceil(runs / 3) },
  );
});

test("with symmetry, several workers count the same orbits as one and as the naive explorer", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(
      arbitrarySymmetricModel,
      arbitrarySymmetricScenario,
      fc.integer({ min: 2, max: 3 }),
      fc.nat(),
      (model, scenario, members, seed) => {
        const naive = orbitsNaively(model, scenario, { limit: 1000 });
        fc.pre(naive !== null);
        const options = { generate: true, toTheEnd: true, examples: true, symmetry: true };
        const crew = new Interleaved(model, members, seed);
        const together = crew.run(exploring(model, scenario, { ...options, crew }));
        if (together.depth > 0) expect(together.workers).toBe(members);
        // Each worker tries renamings for the states that it finds first.
        const { cells, localStates } = together;
        expect(counted(together)).toEqual(counted({ ...explore(model, scenario, options), cells, localStates }));
        expect(together).toMatchObject({ symmetry: true, states: naive.orbits, transitions: naive.transitions });
      },
    ),
    { numRuns: Math.ceil(runs / 2) },
  );
});

function expectSameOrbits<V extends Vocabulary>(model: Model<V>, scenario: Scenario, relativeEpochs = false): void {
  const options = { toTheEnd: true, symmetry: true, relativeEpochs };
  const crew = new Interleaved(model, 3, 1);
  const together = crew.run(exploring(model, scenario, { ...options, crew }));
  expect(together.workers).toBe(3);
  expect(pinOf(together)).toEqual(pinOf(explore(model, scenario, options)));
}

describe("three workers find the same orbits as one", () => {
  test.each([
    [3, 1],
    [4, 1],
  ])("of the election of %i processes in term %i", { tags: "long" }, (nodes, term) => {
    expectSameOrbits(raftElection, { ...asynchronous, nodes, bounds: { term } });
  });

  test("of Raft with a crash, in all terms", { tags: "long" }, () => {
    expectSameOrbits(raftModel, { ...calmScenario, crashes: 1 }, true);
  });
});

/**
 * Entries with up to this many states are explored by several workers, too. The limit is higher for relative
 * epochs, because few of these entries are small.
 */
const mostStates = { usually: 1_000, relative: 6_000 };

describe("several workers find the pinned results", { tags: "long" }, () => {
  const small = catalogue.filter(({ id, relativeEpochs = false }) => {
    return pinned[id]!.states <= (relativeEpochs ? mostStates.relative : mostStates.usually);
  });
  test("including some with relative epochs", () => {
    expect(small.filter(({ relativeEpochs }) => relativeEpochs).length).toBeGreaterThan(1);
  });
  test.each(small.map((entry, i) => [entry.id, entry, i] as const))("%s", (id, entry, i) => {
    const { model, scenario, parameters, relativeEpochs = false } = entry;
    const crew = new Interleaved(model, 2 + (i % 3), i);
    const common = { toTheEnd: true, crew, relativeEpochs, ...(parameters === undefined ? {} : { parameters }) };
    const exploration = crew.run(exploring(model, scenario, common));
    expect(exploration.workers).toBe(crew.members);
    expect(pinOf(exploration)).toEqual(pinned[id]);
  });
});

/** Leaves out what depends on the workers. Compiled code also numbers cells that are in no state, in an order of its own. */
function counted({ workers: _, leaderless: __, cells: ___, ...rest }: Exploration): unknown {
  return rest;
}
