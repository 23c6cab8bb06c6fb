/** A label is not an identity: a dead predecessor has the same one, and so may a live process. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import { identityOf } from "./identity.ts";
import { askToResign, createStoreElector } from "./index.ts";
import { nodeNaming } from "./node-naming.ts";

const common = { name: "api", tickMs: 100 };
const pass = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * common.tickMs);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("A process does not name its dead predecessor, even after a late write and a request to resign", async () => {
  const store = new Memory();
  store.record = { epoch: 5, holder: identityOf("here", nodeNaming), leaseMs: 600, version: "first" };
  const elector = await createStoreElector({ ...common, store, label: "here", firstEpoch: 1 });
  const call = elector.withLeader((leader) => leader);
  store.record = { ...store.record, version: "late" };
  for (let tick = 0; elector.reign === null && tick < 20; tick++) {
    expect(elector.leaderName).toBeNull();
    if (tick === 2) await askToResign({ store, name: common.name });
    await pass(1);
  }
  expect(await call).toMatchObject({ name: "here", epoch: 6, isSelf: true });
});

test.each([{ label: "shared" }, {}])("A process names a live leader with its own label: %j", async (options) => {
  const store = new Memory();
  const first = await createStoreElector({ ...common, store, ...options });
  await pass(0.5);
  const second = await createStoreElector({ ...common, store, ...options });
  // Programs that run twice on one machine read the default label right after their start.
  expect(second.leaderName).toBe("label" in options ? null : first.leaderName);
  const call = vi.fn();
  void second.withLeader(call);
  await pass(1.5);
  expect(call).not.toHaveBeenCalled();
  await pass(1);
  expect(call.mock.calls).toMatchObject([[{ name: first.leaderName, isSelf: false }]]);
  expect(second.leaderName).toBe(first.leaderName);
});

test("A new process calls no leader that died before, and is not ready", async () => {
  const store = new Memory();
  store.record = { epoch: 5, holder: identityOf("dead", nodeNaming), leaseMs: 600, version: "first" };
  const elector = await createStoreElector({ ...common, store, label: "new", mayLead: false, onError() {} });
  const call = elector.withLeader(({ name }) => name);
  expect(elector.isReady).toBe(false);
  await pass(10);
  await askToResign({ store, name: common.name });
  await pass(2);
  elector.mayLead = true;
  await pass(8);
  expect(await call).toBe("new");
});

test("A follower forgets its leader in an outage, and does not call one that has died in it", async () => {
  const store = new Memory();
  store.record = { epoch: 5, holder: identityOf("old", nodeNaming), leaseMs: 600, version: "first" };
  const elector = await createStoreElector({ ...common, store, label: "new", onError() {} });
  store.record = { ...store.record, version: "renewed" };
  await pass(1.5);
  expect(await elector.withLeader(({ name }) => name)).toBe("old");
  store.deliver = () => Promise.reject(new Error("down"));
  store.record = { ...store.record, version: "last" };
  await pass(20);
  expect(elector.leaderName).toBeNull();
  const call = elector.withLeader(({ name }) => name);
  store.deliver = async (act) => act();
  await pass(9);
  expect(await call).toBe("new");
});

test("After a pause, a call waits until the leader was seen alive again", async () => {
  const store = new Memory();
  await createStoreElector({ ...common, store, label: "leader" });
  await pass(0.5);
  const elector = await createStoreElector({ ...common, store, label: "paused" });
  await pass(2);
  const call = vi.fn();
  const clock = vi.spyOn(performance, "now").mockReturnValue(performance.now() + 20 * common.tickMs);
  void elector.withLeader(call);
  clock.mockRestore();
  expect(call).not.toHaveBeenCalled();
  await pass(2);
  expect(call.mock.calls).toMatchObject([[{ name: "leader" }]]);
});
