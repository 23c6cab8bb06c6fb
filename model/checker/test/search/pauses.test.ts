/** Limits and Ctrl-C are noticed only when a search yields. So no search may do much work between two yields. */
import { expect, test, vi } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import { calmScenario, explore } from "../../index.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import { Relations } from "../../symbolic/relations.ts";
import { RoundSearch } from "../../symbolic/rounds.ts";

const hello: Model = {
  protocol: {
    name: "hello",
    init: () => "silent",
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ wait: 2 }),
    step: ({ self }, state, { type }) => {
      if (type === "start") return self === 3 ? [state, setTimer("wait")] : [state];
      return type === "timeout" ? ["spoke", send(1, "hello")] : ["heard"];
    },
  },
  claims: [],
};

test.each([false, true])(
  "diagrams make the relations of late ticks once for all partitions; rounds: %s",
  { tags: ["long", "gate"] },
  (rounds) => {
    const scenario = { ...calmScenario, nodes: 7, partitions: 1, lateTicks: 1 };
    const chain = vi.spyOn(Relations.prototype, "chain");
    const { states, transitions } = explore(hello, scenario, { strategy: "diagrams", rounds });
    const chains = chain.mock.calls.length;
    chain.mockRestore();
    expect(explore(hello, scenario)).toMatchObject({ states, transitions });
    // There are 63 partitions, and a late tick has 343 chains.
    expect(chains).toBeLessThan(1_000);
  },
);

test("a round of billions of states pauses", () => {
  const processes = [1, 2, 3, 4, 5];
  const scenario = { ...calmScenario, nodes: 5, bounds: { term: 1 } };
  const space = new StateSpace(raftModel, [{ processes, parameters: { log: {} } }], scenario, []);
  const search = new RoundSearch(space, [], { workAtOnce: 5_000 });
  const { cache } = search.sets.diagrams;
  let before = 0;
  for (const _ of search.run()) {
    expect(cache.work - before).toBeLessThan(15_000);
    before = cache.work;
    if (before > 100_000) break;
  }
  expect(before).toBeGreaterThan(100_000);
});

test("a round without end obeys a limit", () => {
  const counting: Model = {
    protocol: { ...hello.protocol, init: () => 0, step: (_, state) => [(state as number) + 1, setTimer("wait")] },
    claims: [],
  };
  const scenario = { ...calmScenario, nodes: 1, timing: "asynchronous" } as const;
  const { stopped } = explore(counting, scenario, { strategy: "diagrams", rounds: true, maxCells: 500 });
  expect(stopped).toBe("cells");
});
