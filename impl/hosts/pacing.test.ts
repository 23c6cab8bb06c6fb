import { expect, test } from "vitest";
import type { RaftProduction } from "../../spec/algorithms/raft-production/vocabulary.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { electionTicks, hostParameters } from "../algorithms/raft-production/cluster.ts";
import { raftProductionModelWith } from "../algorithms/raft-production/model.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { listEarlyTimers, Pacing } from "./pacing.ts";
import { simulateFailovers } from "./test/failovers.ts";

// The limits are those of etcd's raft, and on a local network those of timeouts that are drawn at random.
test.each([
  [80, 3, 1, 1_599, 4_784],
  [80, 5, 1, 1_423, 3_113],
  [80, 5, 2, 2_145, 5_481],
  [0.5, 3, 1, 713, 938],
])(
  "at %d ms, with %i processes of which %i stop, the median failover is below %i ms, and the longest below %i ms",
  { tags: ["long", "gate"] },
  (latencyMs, size, down, median, most) => {
    const times = simulateFailovers({ latencyMs, size, down }, 24).toSorted((a, b) => a - b);
    expect(times[12]).toBeLessThan(median);
    expect(times.at(-1)).toBeLessThan(most);
  },
);

test.each([{}, { 2: 1 }])(
  "each election timeout is one that the checker explores: priorities %j",
  { tags: ["long", "gate"] },
  (priority) => {
    const model = raftProductionModelWith({ ...hostParameters, priority });
    const [setAt, shares] = [new Map<number, number>(), [] as number[]];
    let now = (): number => 0;
    const step: Protocol<RaftProduction>["step"] = (cluster, state, event) => {
      if (event.type === "timeout" && event.timer === "election") {
        shares.push(now() - setAt.get(cluster.self)! - [electionTicks(cluster)].flat()[0]!);
      }
      const [next, ...effects] = model.protocol.step(cluster, state, event);
      if (effects.some((one) => one.type === "setTimer" && one.timer === "election")) setAt.set(cluster.self, now());
      return [next, ...effects];
    };
    const algorithm = { ...model, protocol: { ...model.protocol, step } };
    const cluster = createMemoryCluster({ algorithm, size: 5, latencyTicks: [0.5, 0.7], diskTicks: 0 });
    now = () => cluster.now;
    for (let round = 0; round < 25; round++) {
      cluster.advance(15);
      const stopped = [...cluster.leaders, cluster.processes[round % 5]!];
      for (const process of stopped) process.crash();
      cluster.advance(15);
      for (const process of stopped) process.restart();
    }
    expect(shares.length).toBeGreaterThan(50);
    expect(shares.filter((share) => share < -1e-9 || share > 1 + 1e-9)).toEqual([]);
  },
);

const log = { term: 0, index: 0 };
const follower = { role: "follower", term: 1, votedFor: null, leader: 2, heard: true, log } as const;
const cell = (self: number, options: object = {}) => ({
  self,
  processes: [1, 2, 3, 4],
  parameters: { ...hostParameters, ...options },
});

test("any timeout stays possible, so a run that recovers only by chance still does", () => {
  expect(new Pacing(cell(3), () => 0.5).chooseShare(follower)).toEqual([0.05, 0.1]);
  expect(new Pacing(cell(3), () => 0).chooseShare(follower)).toEqual([0, 1]);
});

test.each([
  [{}, [3, 4, 1]],
  [{ priority: { 1: 1 } }, [1, 3, 4]],
])("followers of a leader whose port is closed stand one after the other: %j", (options, order) => {
  const refusals = { refusing: [2], connected: [1, 3, 4], roundTripTicks: 0 };
  const waitOf = (self: number): number =>
    new Map(listEarlyTimers(cell(self, options), follower, refusals)).get("election")!;
  expect([4, 3, 1].sort((a, b) => waitOf(a) - waitOf(b))).toEqual(order);
});
