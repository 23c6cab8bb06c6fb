/** Electors over stores in memory that break their promises or are slow, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import {
  createStoreElector,
  gatherRequests,
  type Store,
  type StoreElector,
  type StoreElectorOptions,
} from "./index.ts";

const tickMs = 100;
const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const pass = (ticks: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ticks * tickMs);

let electors: StoreElector[] = [];
let errors: string[] = [];

async function join(store: Store, options: Partial<StoreElectorOptions> = {}): Promise<StoreElector> {
  const onError = (error: unknown): void => void errors.push(String(error));
  let elector: StoreElector | undefined;
  void createStoreElector({ store, name: "cron", tickMs, onError, ...options }).then((made) => {
    elector = made;
  });
  while (elector === undefined) await pass(0.02);
  electors.push(elector);
  return elector;
}

/** The numbers of leaders that occur within some ticks. */
async function countLeaders(ticks: number): Promise<readonly number[]> {
  const counts = new Set<number>();
  for (let step = 0; step < 5 * ticks; step++) {
    await pass(0.2);
    counts.add(electors.filter(({ reign }) => reign !== null).length);
  }
  return [...counts].sort();
}

/** The same store, for a process that can be cut off. */
function connect(memory: Memory): Store & { isCut: boolean } {
  const fail = (): Promise<never> => Promise.reject(new Error("cut off"));
  const way: Store & { isCut: boolean } = {
    isCut: false,
    read: () => (way.isCut ? fail() : memory.read()),
    write: (name, record, over) => (way.isCut ? fail() : memory.write(name, record, over)),
  };
  return way;
}

beforeEach(() => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
  [electors, errors] = [[], []];
});
afterEach(async () => {
  await Promise.all([...electors.map((elector) => elector.close()), pass(60)]);
  vi.useRealTimers();
});

test.each([
  ["is deleted", null, /is gone after/],
  ["goes back to a free one", { epoch: 3, holder: null, leaseMs: 1, version: "old" }, /gone back to the epoch 3/],
  ["goes back to a held one", { epoch: 3, holder: "gone", leaseMs: 1, version: "old" }, /gone back to the epoch 3/],
])("If the record %s, a witness waits for the holder's own lease, and says so", async (_what, record, message) => {
  const memory = new Memory();
  const way = connect(memory);
  const leader = await join(way, { tickMs: 5 * tickMs, onError: () => {} });
  await pass(1);
  const { epoch } = leader.reign!;
  const witness = await join(memory);
  [way.isCut, memory.record] = [true, record];
  expect(await countLeaders(36)).toEqual([0, 1]);
  // The clock has passed all epochs that the witness may have missed.
  expect(witness.reign!.epoch).toBeGreaterThan(epoch! + 10);
  expect(errors.filter((error) => !/no leader/.test(error))).toEqual([expect.stringMatching(message)]);
});

test("A store that keeps its version has no second leader, and is reported once", async () => {
  const memory = new Memory();
  const store: Store = {
    read: () => memory.read(),
    async write(_name, record, over) {
      if ((memory.record?.version ?? null) !== over) return null;
      memory.record = { ...record, version: JSON.stringify(record) };
      return memory.record.version;
    },
  };
  await join(store);
  await join(store);
  expect(await countLeaders(40)).not.toContain(2);
  expect(errors).toEqual([expect.stringMatching(/kept the version.*\nGive each write a new version/)]);
});

test("An error is reported once, although reads work and its text varies; and again in the next outage", async () => {
  const memory = new Memory();
  let [isRefusing, requests] = [true, 0];
  await join({
    read: () => memory.read(),
    write: (name, record, over) =>
      isRefusing ? Promise.reject(new Error(`request ${requests++} refused`)) : memory.write(name, record, over),
  });
  for (const outages of [1, 2]) {
    isRefusing = true;
    await pass(40);
    expect(errors.filter((error) => /^Error: request/.test(error))).toHaveLength(outages);
    isRefusing = false;
    await pass(70);
  }
});

test.each([
  [1.2, [1], []],
  [
    2.5,
    [0, 1],
    [expect.stringMatching(/did not answer/), expect.stringMatching(/takes \d+ ms to answer.*\nRaise tickMs to/)],
  ],
])("If a round trip takes %d ticks, the lead is stable, or there is an error", async (ticks, leaders, expected) => {
  const memory = new Memory();
  const store = gatherRequests({
    readMany: () => later(ticks * tickMs).then(async () => [await memory.read()]),
    writeMany: ([write]) =>
      later(ticks * tickMs).then(async () => [await memory.write("", write!.record, write!.over)]),
  });
  await join(store);
  await pass(5);
  expect(await countLeaders(40)).toEqual(leaders);
  expect(errors.filter((error) => !/no leader/.test(error))).toEqual(expected);
});

test("Elections that began at any time share one round trip per tick, and the last one closes the store", async () => {
  let [trips, closes, versions] = [0, 0, 0];
  const store = gatherRequests({
    readMany: async (names) => names.map(() => null),
    async writeMany(writes) {
      trips += 1;
      return writes.map(() => `${versions++}`);
    },
    close: () => void closes++,
  });
  for (let index = 0; index < 30; index++) await join(store, { name: `${index}` });
  await pass(1);
  trips = 0;
  expect(await countLeaders(10)).toEqual([30]);
  expect(trips).toBeLessThanOrEqual(2 * 10);
  for (const elector of electors) {
    expect(closes).toBe(0);
    await Promise.all([elector.close(), pass(0.1)]);
  }
  expect(closes).toBe(1);
});

test("A store may have its own default tick, and warnings, which one process gets once", async () => {
  const store = Object.assign(new Memory(), { defaultTickMs: 200, warnings: [new Error("a risk")] });
  const onWarning = vi.fn();
  await join(store, { tickMs: undefined as never, onWarning });
  await join(store, { onWarning });
  await pass(5);
  expect([store.record?.leaseMs, errors]).toEqual([1_200, []]);
  expect(onWarning.mock.calls).toEqual([
    [expect.objectContaining({ code: "store", message: "a risk", isFatal: false })],
  ]);
});

test("Stuck work calls for a restart only while the store answers", async () => {
  const store = connect(new Memory());
  const elector = await join(store);
  void elector.lead(() => later(60 * tickMs));
  await pass(2);
  store.isCut = true;
  await pass(30);
  expect([elector.isHealthy, elector.isLive]).toEqual([false, true]);
  store.isCut = false;
  await pass(10);
  expect(elector.isLive).toBe(false);
  await pass(30);
  expect(elector.isLive).toBe(true);
});
