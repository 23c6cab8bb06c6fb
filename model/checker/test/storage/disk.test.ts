// @module-tag long
/** Compares explorations that keep their states on a disk with those in memory, and with the naive explorer. */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { calmScenario, type ExploreOptions, explore, type Scenario } from "../../index.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { inPieces, numbersOf } from "../support/broken-off.ts";
import { expectWalk } from "../support/expect-walk.ts";
import { memoryDisk } from "../support/memory-disk.ts";

const runs = Math.ceil(countRuns(500) / 10);

/** With compiled code, and without. */
const modes: readonly ExploreOptions[] = [
  { generate: true, toTheEnd: true, examples: true, profile: true },
  { generate: false, toTheEnd: true, examples: true },
];

test("with all states on a disk the counts are the same as in memory, and as those of the naive explorer", {
  tags: "random",
}, () => {
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, (model, scenario) => {
      const naive = exploreNaively(model, scenario, { limit: 1000 });
      fc.pre(naive !== null);
      for (const mode of modes) {
        const disk = memoryDisk(0);
        const found = explore(model, scenario, { ...mode, disk });
        expect(disk.written).toBeGreaterThanOrEqual(4 * naive.states);
        expect(found).toEqual(explore(model, scenario, mode));
        const { states, transitions, depth, cut, terminal } = naive;
        expect(found).toMatchObject({ states, transitions, depth, cut, terminal });
        for (const { trace } of found.verdicts) if (trace !== undefined) expectWalk(model, scenario, trace);
      }
    }),
    { numRuns: runs },
  );
});

describe("Raft's election of four, in many partitions", () => {
  const scenario: Scenario = { ...calmScenario, nodes: 4, network: "set", timing: "asynchronous", bounds: { term: 1 } };
  // Up to this depth there are less than half of all states, and enough partitions of them.
  const partly: Scenario = { ...scenario, bounds: { term: 1, depth: 14 } };
  const options = { toTheEnd: true, profile: true };
  const inMemory = explore(raftElection, partly, options);

  test.each<[string, number, (write: number) => boolean]>([
    ["with nothing in memory", 0, () => false],
    ["with some in memory", 1_000_000, () => false],
    ["with a disk that is full now and then", 0, (write) => write % 3 === 1],
    ["with a disk that is full from some moment on", 500_000, (write) => write > 200],
  ])("has the same result as in memory: %s", (_, room, isFull) => {
    const disk = memoryDisk(room, isFull);
    expect(explore(raftElection, partly, { ...options, disk })).toEqual(inMemory);
    expect(inMemory.states).toBeGreaterThan(250_000);
    expect(disk.written).toBeGreaterThan(250_000);
    expect(disk.readBack).toBeGreaterThan(0);
  });

  test("has the same result as in memory, with symmetry", () => {
    const disk = memoryDisk(0);
    // The number of orbits is pinned in symmetry.test.ts, where two methods agree on it.
    const found = explore(raftElection, scenario, { toTheEnd: true, symmetry: true, disk });
    expect(found).toMatchObject({ states: 30_026, depth: 28, stopped: null });
    expect(disk.readBack).toBeGreaterThan(0);
  });

  test("has the same result as in memory if it is interrupted and resumed, from disk to disk", () => {
    const disks = { ...options, disk: memoryDisk(0) };
    expect(numbersOf(inPieces(raftElection, partly, disks, [30, 20]))).toEqual(numbersOf(inMemory));
  });
});

test.each(["depth", "walk"] as const)("the strategy %s refuses a disk", (strategy) => {
  expect(() => explore(raftElection, calmScenario, { strategy, disk: memoryDisk(0) })).toThrow(
    `a disk and the strategy ${strategy} do not go together`,
  );
});
