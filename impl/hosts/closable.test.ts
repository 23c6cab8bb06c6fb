import { expect, expectTypeOf, test } from "vitest";
import { raftModel } from "../algorithms/raft/model.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { createElector, overPorts } from "./portable/index.ts";
import { createStoreElector, createStoreObserver } from "./store/index.ts";
import { Memory } from "./test/stores/servers/memory.ts";

test("await using waits for the work, and gives the lease back, also if the block throws", async () => {
  const store = new Memory();
  const log: string[] = [];
  const block = async (): Promise<void> => {
    await using elector = await createStoreElector({ store, name: "cron" });
    void elector.lead(async ({ epoch, signal }) => {
      expectTypeOf(epoch).toEqualTypeOf<number>();
      await new Promise((resolve) => signal.addEventListener("abort", () => setTimeout(resolve, 10)));
      log.push("stopped");
    });
    await elector.whenLeader();
    throw new Error("left");
  };
  await expect(block()).rejects.toThrow("left");
  expect(log).toEqual(["stopped"]);
  expect(store.record?.holder).toBeNull();
});

test("await using closes an elector between processes", { tags: ["long", "gate"] }, async () => {
  const storage = { load: (): null => null, save: (): void => {} };
  let signal: AbortSignal;
  {
    await using elector = await createElector({ id: "a", processes: ["a"], transport: overPorts({}), storage });
    const reign = (await elector.whenLeader())!;
    expectTypeOf(reign.epoch).toEqualTypeOf<number>();
    expect(reign.epoch).toBeGreaterThan(0);
    signal = reign.signal;
    expect(signal.aborted).toBe(false);
  }
  expect(signal.aborted).toBe(true);
});

test("await using closes an observer, and a process in memory", async () => {
  const cluster = createMemoryCluster({ algorithm: raftModel, size: 3 });
  let led: Promise<unknown>;
  {
    await using observer = await createStoreObserver({ store: new Memory(), name: "cron" });
    await using process = cluster.processes[0]!;
    led = observer.whenLed();
    expect(process.isUp).toBe(true);
  }
  expect(await led).toBeNull();
  expect(cluster.processes[0]!.isUp).toBe(false);
});
