/**
 * The tables that tell compiled code how a cell changes when messages arrive. If a table has no room for an
 * entry, the entry must be missing, and no other one may be read instead.
 */

import { afterEach, describe, expect, test, vi } from "vitest";
import { paxosModel } from "../../../../impl/algorithms/paxos/model.ts";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { InfluenceRows } from "../../explicit/expansion/influence-rows.ts";
import { calmScenario, type Exploration, type ExploreOptions, explore } from "../../index.ts";

afterEach(() => {
  vi.restoreAllMocks();
});

const searches: Readonly<Record<string, (options: ExploreOptions) => Exploration>> = {
  "with sleep sets": (options) =>
    explore({ ...raftModel, claims: [] }, { ...calmScenario, losses: 1, bounds: { term: 2 } }, options),
  "with history variables": (options) =>
    explore(paxosModel, { ...calmScenario, partitions: 1, bounds: { depth: 25 } }, options),
};

describe.each(Object.entries(searches))("a search %s", (_, search) => {
  const measured = (generate: boolean, most: number): { counts: readonly number[]; longest: number } => {
    vi.spyOn(InfluenceRows, "mostIntegers", "get").mockReturnValue(most);
    const calls = vi.spyOn(InfluenceRows.prototype, "numberOf").mockClear();
    const { states, transitions, cut, depth } = search({ generate, toTheEnd: true });
    const tables = [...new Set(calls.mock.contexts as InfluenceRows[])];
    return {
      counts: [states, transitions, cut, depth],
      longest: Math.max(...tables.map(({ table }) => table.values.length)),
    };
  };

  test.each([1 << 9, 1 << 12])("counts the same if its tables are full with %i integers", { tags: "long" }, (most) => {
    const [interpreted, whole, full] = [measured(false, 0), measured(true, 1 << 24), measured(true, most)];
    expect(whole.counts).toEqual(interpreted.counts);
    expect(full.counts).toEqual(interpreted.counts);
    expect(whole.longest).toBeGreaterThan(most);
    expect(full.longest).toBeLessThanOrEqual(most);
  });
});
