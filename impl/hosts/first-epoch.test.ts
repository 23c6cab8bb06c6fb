import { describe, expect, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { epochAt, raised } from "./first-epoch.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { findStoredEpochs } from "./stored-epochs.ts";

test("epochs of the clock grow by four a second, and fit into 32 bits until 2037", () => {
  expect(epochAt(Date.UTC(2020, 0, 1, 0, 0, 1))).toBe(4);
  expect(epochAt(Date.UTC(2037, 0, 1))).toBeLessThan(2 ** 31);
  expect(epochAt(0)).toBe(0);
});

const algorithms = [
  "raft",
  "raft-production",
  "raft-log",
  "paxos",
  "zookeeper",
  "token-ring",
  "lease",
  "stoller",
  "invitation",
  "record-lease",
  "omni-paxos",
  "viewstamped",
];

describe("a first epoch", () => {
  test.each(algorithms)("is the lowest epoch of a leader of %s", (name) => {
    const { model } = registry[name]!;
    const cluster = createMemoryCluster({ algorithm: model, size: 3, seed: 1, firstEpoch: 1_000_001 });
    cluster.advance(50);
    expect(cluster.leaders).toHaveLength(1);
    const epoch = cluster.leaders[0]!.reign!.epoch;
    expect(epoch).toBeGreaterThanOrEqual(1_000_001);
    expect(epoch).toBeLessThan(1_000_100);
  });

  test.each(Object.keys(registry).filter((name) => !algorithms.includes(name)))(
    "does not disturb %s, which has no epochs",
    (name) => {
      const algorithm = registry[name]!.model;
      const cluster = createMemoryCluster({ algorithm, size: 3, seed: 1, firstEpoch: 1_000_001, onWarning() {} });
      cluster.advance(50);
      expect(cluster.leaders.map(({ reign }) => reign!.epoch ?? null)).toEqual([null]);
    },
  );

  test("is the lowest view of a single process of viewstamped", () => {
    const cluster = createMemoryCluster({
      algorithm: registry["viewstamped"]!.model,
      size: 1,
      firstEpoch: 9,
      onWarning() {},
    });
    cluster.advance(1);
    expect(cluster.leaders.map(({ reign }) => reign!.epoch)).toEqual([9]);
  });

  test.each(algorithms)("is the same for %s with its model and without", (name) => {
    const { model } = registry[name]!;
    const { protocol, parameters = null } = model;
    for (const self of [1, 2]) {
      const cluster = { self, processes: [1, 2, 3], parameters };
      const epochs = findStoredEpochs({ protocol }, cluster);
      for (const stored of [undefined, raised(model, cluster, undefined, 10)]) {
        expect(raised({ protocol, epochs }, cluster, stored, 100)).toEqual(raised(model, cluster, stored, 100));
      }
    }
  });

  test.each(["raft", "stoller"])("is refused if a protocol like %s does not say where its epochs are", (name) => {
    const { protocol, parameters } = registry[name]!.model;
    const options = { algorithm: { protocol: { ...protocol, name: "mine" }, parameters }, size: 3 };
    expect(() => createMemoryCluster({ ...options, firstEpoch: 5 })).toThrow(/cannot begin with 5.*\n.*hostEpochs/);
    expect(createMemoryCluster({ ...options, firstEpoch: 0 }).processes).toHaveLength(3);
  });

  test("is set for the grantor of a lease, but not for a candidate, which may start much later", () => {
    const raise = (self: number): unknown =>
      raised(registry["lease"]!.model, { self, processes: [1, 2], parameters: null }, undefined, 9);
    expect([raise(1), raise(2)]).toEqual([{ epoch: 9, holder: null }, undefined]);
  });

  test("does not let the log of zookeeper seem more recent", () => {
    const { model } = registry["zookeeper"]!;
    const cluster = { self: 1, processes: [1, 2, 3], parameters: model.parameters };
    const stored = { acceptedEpoch: 3, currentEpoch: 2, zxid: { epoch: 2, counter: 7 } };
    expect(raised(model, cluster, stored, 100)).toEqual({ ...stored, acceptedEpoch: 100 });
    expect(raised(model, cluster, undefined, 100)).toMatchObject({ acceptedEpoch: 100, currentEpoch: 0 });
  });

  test("changes nothing if the disk has a later one", () => {
    const { model } = registry["raft"]!;
    const cluster = { self: 1, processes: [1, 2, 3], parameters: model.parameters };
    const durable = { term: 9, votedFor: 2, log: { term: 0, index: 0 } };
    expect(raised(model, cluster, durable, 9)).toBe(durable);
    expect(raised(model, cluster, durable, 11)).toEqual({ ...durable, term: 11 });
    expect(raised(model, cluster, undefined, 0)).toBeUndefined();
  });
});
