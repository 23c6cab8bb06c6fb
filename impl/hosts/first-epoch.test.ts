import { describe, expect, onTestFinished, test, vi } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { epochAt, raised } from "./first-epoch.ts";
import { createMemoryCluster } from "./memory/index.ts";

test("epochs of the clock grow by four a second, and fit into 32 bits until 2037", () => {
  expect(epochAt(Date.UTC(2020, 0, 1, 0, 0, 1))).toBe(4);
  expect(epochAt(Date.UTC(2037, 0, 1))).toBeLessThan(2 ** 31);
  expect(epochAt(0)).toBe(0);
});

const algorithms = ["raft", "raft-production", "raft-log", "paxos", "zookeeper", "token-ring", "lease", "stoller"];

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

  test.each(Object.keys(registry))("is never silently ignored by %s", (name) => {
    const warnings: string[] = [];
    const onWarning = ({ message }: Error): unknown => warnings.push(message);
    const cluster = createMemoryCluster({
      algorithm: registry[name]!.model,
      size: 3,
      seed: 1,
      firstEpoch: 1_000_001,
      onWarning,
    });
    cluster.advance(50);
    expect(cluster.leaders).toHaveLength(1);
    const epoch = cluster.leaders[0]!.reign!.epoch ?? null;
    expect(epoch !== null).toBe(
      [...algorithms, "invitation", "record-lease", "omni-paxos", "viewstamped"].includes(name),
    );
    const isIgnored = epoch !== null && epoch < 1_000_001;
    expect(isIgnored).toBe(["omni-paxos", "viewstamped"].includes(name));
    const about = warnings.filter((warning) =>
      warning.includes(`ignores firstEpoch, because ${name} cannot begin at 1000001`),
    );
    expect(about).toHaveLength(isIgnored ? 1 : 0);
  });

  test("is ignored with one warning if the algorithm does not say where its epochs are", () => {
    const { protocol, parameters } = registry["raft"]!.model;
    const options = { algorithm: { protocol, parameters }, size: 3, firstEpoch: 5 };
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    onTestFinished(() => warn.mockRestore());
    const cluster = createMemoryCluster(options);
    cluster.advance(50);
    expect(cluster.leaders).toHaveLength(1);
    expect(warn.mock.calls).toEqual([[expect.stringContaining("ignores firstEpoch, because algorithm has no epochs")]]);
  });

  test("is set for the grantor of a lease, but not for a candidate, which may start much later", () => {
    const raise = (self: number): unknown =>
      raised(registry["lease"]!.model, { self, processes: [1, 2], parameters: null }, undefined, 9);
    expect([raise(1), raise(2)]).toEqual([{ epoch: 9, holder: null }, undefined]);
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
