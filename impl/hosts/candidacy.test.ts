/** `mayLead` and observers with each algorithm. */
import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { raftModel } from "../algorithms/raft/model.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { createElector, overPorts } from "./portable/index.ts";
import { createMemoryStorage } from "./test/bus.ts";

const onWarning = (): void => {};

describe.each(Object.entries(registry))("%s", (name, { model: algorithm, isMessage }) => {
  if (name === "raft" || name === "raft-production") {
    test("elects the only one of five that may lead, also after all have restarted", () => {
      for (let seed = 0; seed < 5; seed++) {
        const cluster = createMemoryCluster({ algorithm, size: 5, seed, mayLead: false });
        cluster.process(seed + 1).mayLead = true;
        for (const epoch of [1, 2]) {
          cluster.advance(6);
          expect(cluster.leaders.map(({ leadership }) => leadership)).toEqual([{ leader: seed + 1, epoch }]);
          for (const process of cluster.processes) void process.close();
          for (const process of cluster.processes) process.restart();
        }
      }
    });
  } else {
    test("refuses mayLead = false", async () => {
      const refusal = new RegExp(`^mayLead cannot be false with ${name}.*\nUse raft`);
      const process = createMemoryCluster({ algorithm, size: 3, onWarning }).process(1);
      expect(() => (process.mayLead = false)).toThrow(refusal);
      expect(process.mayLead).toBe(true);
      expect(() => createMemoryCluster({ algorithm, size: 3, onWarning, mayLead: false })).toThrow(refusal);
      if (isMessage === null) return;
      const given = { id: 1, processes: [1, 2, 3], transport: overPorts({}), storage: createMemoryStorage() };
      await expect(createElector({ ...given, algorithm, isMessage, mayLead: false })).rejects.toThrow(refusal);
    });
  }

  test("has no observer that names a crashed leader", () => {
    const cluster = createMemoryCluster({ algorithm, size: 3, onWarning });
    while (cluster.leaders.length === 0) cluster.advance(20);
    const leader = cluster.leaders[0]!;
    leader.crash();
    expect(cluster.observe().leaderName).not.toBe(String(leader.id));
  });
});

test("A follower that may not lead forgets a silent leader, and knows it again in the same epoch", () => {
  const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, mayLead: false });
  cluster.process(1).mayLead = true;
  cluster.advance(10);
  cluster.cut([1, 2], [3]);
  cluster.advance(5);
  expect(cluster.process(3).leadership).toEqual({ leader: null, epoch: 1 });
  cluster.heal();
  cluster.advance(2);
  expect(cluster.process(3).leadership).toEqual({ leader: 1, epoch: 1 });
});
