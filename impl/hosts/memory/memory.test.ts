import { describe, expect, test } from "vitest";
import { send } from "../../../spec/effect.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { bullyModel } from "../../algorithms/bully/model.ts";
import { changRobertsModel } from "../../algorithms/chang-roberts/model.ts";
import { raftModel } from "../../algorithms/raft/model.ts";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { raftProductionModel } from "../../algorithms/raft-production/model.ts";
import { recordLeaseModel } from "../../algorithms/record-lease/model.ts";
import { tokenRingModel } from "../../algorithms/token-ring/model.ts";
import { createMemoryCluster, type MemoryCluster } from "./index.ts";

const leadersOf = (cluster: MemoryCluster): readonly number[] => cluster.leaders.map(({ id }) => id);

describe("a cluster in memory", () => {
  test("runs in the same way with the same seed, and in another way with another seed", () => {
    const run = (seed: number): readonly string[] => {
      const cluster = createMemoryCluster({ algorithm: raftModel, size: 5, seed, lossPercent: 10 });
      cluster.advance(60);
      return cluster.processes.flatMap(({ logs }) => logs);
    };
    expect(run(1)).toEqual(run(1));
    expect(run(1)).not.toEqual(run(2));
  });

  test.each([
    ["raft", createMemoryCluster({ algorithm: raftModel, size: 5 })],
    ["bully", createMemoryCluster({ algorithm: bullyModel, size: 5 })],
    ["token ring", createMemoryCluster({ algorithm: tokenRingModel, size: 5 })],
  ])("%s elects another leader where the leader crashes, is cut off or resigns", (_, cluster) => {
    for (const crisis of ["crash", "cut", "resign"] as const) {
      cluster.advance(40);
      const [leader, ...more] = cluster.leaders;
      expect(more).toEqual([]);
      const { signal } = leader!.reign!;
      if (crisis === "cut")
        cluster.cut(
          [leader!.id],
          cluster.processes.map(({ id }) => id).filter((id) => id !== leader!.id),
        );
      else leader![crisis]();
      // Long enough to elect another leader, and too short for the process that resigned to return.
      cluster.advance(8);
      expect(leadersOf(cluster).filter((id) => id !== leader!.id)).toHaveLength(1);
      expect(signal.aborted).toBe(crisis !== "cut");
      cluster.heal();
      if (crisis === "crash") leader!.restart();
    }
    cluster.advance(60);
    expect(cluster.leaders).toHaveLength(1);
  });

  test("lets a listener resign at once, and reports nothing after the loss", () => {
    const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 2 });
    const heard: string[] = [];
    let isFirst = true;
    for (const process of cluster.processes) {
      process.on("lost", () => heard.push(`${process.id} lost`));
      process.on("leader", () => {
        heard.push(`${process.id} leads`);
        if (isFirst) process.resign();
        isFirst = false;
      });
    }
    cluster.advance(12);
    const [first, second, third] = heard;
    expect(second).toBe(first!.replace("leads", "lost"));
    expect(third).toMatch(/leads/);
    expect(third).not.toBe(first);
  });

  test("closes a process normally: its log has an end", () => {
    const cluster = createMemoryCluster({ algorithm: raftModel, size: 1 });
    cluster.advance(5);
    cluster.process(1).close();
    expect(cluster.process(1).logs.at(-1)).toMatch(/\n\{"type":"end"[^\n]*\n$/);
    expect(cluster.leaders).toEqual([]);
  });

  test("of Chang and Roberts elects the highest, along the ring", () => {
    const cluster = createMemoryCluster({ algorithm: changRobertsModel, size: 4 });
    cluster.advance(5);
    expect(leadersOf(cluster)).toEqual([4]);
    expect(cluster.processes.map(({ leadership }) => leadership.leader)).toEqual([4, 4, 4, 4]);
  });

  test("reports the beginning and the end of each reign, with its epoch, and aborts the signal before that", () => {
    const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 3 });
    const heard: unknown[] = [];
    for (const process of cluster.processes) {
      process.on("leader", ({ epoch, signal }) => heard.push([process.id, "leader", epoch, signal.aborted]));
      process.on("lost", ({ epoch }) => heard.push([process.id, "lost", epoch]));
      process.on("follower", ({ leader, epoch }) => heard.push([process.id, "follower", leader, epoch]));
    }
    cluster.advance(8);
    const [leader] = cluster.leaders;
    const others = [1, 2, 3].filter((id) => id !== leader!.id);
    expect(heard[0]).toEqual([leader!.id, "leader", 1, false]);
    expect(heard.slice(1)).toEqual(expect.arrayContaining(others.map((id) => [id, "follower", leader!.id, 1])));
    leader!.crash();
    expect(heard.at(-1)).toEqual([leader!.id, "lost", 1]);
  });

  test("a paused leader continues to lead until it hears of the next one, with the older epoch", () => {
    const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 5 });
    cluster.advance(10);
    const [old] = cluster.leaders;
    const { epoch: before } = old!.reign!;
    old!.pause();
    cluster.advance(20);
    const [next] = cluster.leaders.filter((process) => process !== old);
    expect(next!.reign!.epoch).toBeGreaterThan(before!);
    old!.resume();
    cluster.advance(3);
    expect(leadersOf(cluster)).toEqual([next!.id]);
  });

  test("loses no message that is sent after a restart", () => {
    const arrived: unknown[] = [];
    const protocol: Protocol = {
      ...{
        name: "notes",
        init: () => null,
        durable: () => null,
        leadership: () => ({ leader: null }),
        timers: () => ({}),
      },
      step({ self }, state, event) {
        if (event.type === "receive") arrived.push(event.message);
        return event.type === "request" ? [state, send(3 - self, event.request)] : [state];
      },
    };
    const cluster = createMemoryCluster({ algorithm: { protocol }, size: 2 });
    cluster.process(2).ask("hello");
    cluster.advance(1);
    cluster.process(2).restart();
    cluster.process(1).ask("at once");
    cluster.advance(1);
    expect(arrived).toEqual(["hello", "at once"]);
  });

  test("the others know the new incarnation of a restarted process before it would stand for election", () => {
    const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 8 });
    cluster.advance(10);
    const [leader] = cluster.leaders;
    const follower = cluster.processes.find((process) => process !== leader)!;
    follower.restart();
    cluster.advance(10);
    expect(leadersOf(cluster)).toEqual([leader!.id]);
    expect(follower.refused).toBe(0);
    expect(follower.leadership.leader).toBe(leader!.id);
  });

  test.each([
    [{ size: 0 }, /size is 0: give a whole number/],
    [{ size: 3, seed: -1 }, /seed is -1/],
    [{ size: 3, latencyTicks: [0, 1] as const }, /latencyTicks is \[0, 1\]/],
    [{ size: 3, lossPercent: 101 }, /lossPercent is 101/],
    [{ size: 3, diskTicks: Number.NaN }, /diskTicks is NaN/],
  ])("refuses what makes no sense: %j", (options, message) => {
    expect(() => createMemoryCluster({ algorithm: raftModel, ...options })).toThrow(message);
  });

  test("throws for an unknown process", () => {
    expect(() => createMemoryCluster({ algorithm: raftModel, size: 2 }).process(3)).toThrow(/no process 3.*1, 2/);
  });
});

test.each([false, true])("A transfer waits for the work, and the lead is given up (heir down: %s)", async (isDown) => {
  const cluster = createMemoryCluster({ algorithm: raftProductionModel, parameters: hostParameters, size: 5 });
  cluster.advance(10);
  const leader = cluster.leaders[0]!;
  const heir = cluster.process((leader.id % 5) + 1);
  let finish = (): void => {};
  void leader.lead(() => new Promise<void>((resolve) => (finish = resolve)));
  if (isDown) heir.crash();
  leader.ask({ type: "transfer", to: heir.id });
  cluster.advance(1);
  expect(leadersOf(cluster)).toEqual([]);
  finish();
  await new Promise((resolve) => setTimeout(resolve));
  cluster.advance(isDown ? 12 : 1);
  expect(leadersOf(cluster)).toEqual([isDown ? expect.any(Number) : heir.id]);
  expect(leader.reign).toBeNull();
});

test("A parameter that is left out has its value in the model, as with check --set", () => {
  const cluster = createMemoryCluster({ algorithm: raftProductionModel, size: 1, parameters: { leaderLease: true } });
  cluster.advance(1);
  const { parameters } = JSON.parse(cluster.processes[0]!.logs[0]!.split("\n")[0]!);
  expect(parameters).toEqual({ ...raftProductionModel.parameters, transfer: false, leaderLease: true });
});

test("So has a parameter without a default", () => {
  const algorithm = { ...recordLeaseModel, parameters: { versions: 9, disconnects: true } };
  const cluster = createMemoryCluster({ algorithm, size: 2, parameters: { versions: 5 } });
  cluster.advance(1);
  const { parameters } = JSON.parse(cluster.processes[0]!.logs[0]!.split("\n")[0]!);
  expect(parameters).toEqual({ versions: 5, disconnects: true });
});
