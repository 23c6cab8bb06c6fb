/** The epochs of each host over a store, after a restore and with wrong clocks. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { epochAt } from "../first-epoch.ts";
import type { HostError } from "../portable/error.ts";
import { createStoreElector, runDue, runOnce, runOnSchedule, type Store, type StoredRecord, spread } from "./index.ts";
import { keepInMemory } from "./memory-store.ts";

const now = Date.UTC(2027, 0, 5);
const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

let records: Map<string, StoredRecord>;
let store: Store;
let warnings: string[];

beforeEach(() => {
  vi.useFakeTimers({ now });
  records = new Map();
  store = keepInMemory(records);
  warnings = [];
});
afterEach(() => void vi.useRealTimers());

function restore(backup: ReadonlyMap<string, StoredRecord>): void {
  records.clear();
  for (const [name, record] of backup) records.set(name, record);
}

/** The options of a new process. Its adapter is a copy, so it knows nothing of earlier ones. */
function prepare(): { store: Store; name: string; onWarning(warning: HostError): void; onError(): void } {
  return { store: { ...store }, name: "fees", onWarning: ({ code }) => void warnings.push(code), onError() {} };
}

type Host = (work: (run: { readonly epoch: number }) => void, options?: object) => Promise<() => unknown>;

let slots = 0;

/** Each starts a process, and returns a function that ends it. */
const hosts = {
  async createStoreElector(work, options) {
    const elector = await createStoreElector({ ...prepare(), ...options });
    elector.on("leader", work);
    return () => elector.close();
  },
  async spread(work, options) {
    const shards = await spread({ ...prepare(), keys: ["a"], ...options }, (_, reign) => work(reign));
    return () => shards.close();
  },
  async runOnce(work) {
    slots += 1;
    await runOnce({ ...prepare(), at: slots, toleranceMs: 0 }, work);
    return () => {};
  },
  async runDue(work) {
    await runDue({ ...prepare(), cron: "* * * * *" }, work);
    return () => {};
  },
  async runOnSchedule(work) {
    const stopper = new AbortController();
    void runOnSchedule({ ...prepare(), cron: "* * * * *", signal: stopper.signal }, work);
    return () => stopper.abort();
  },
} satisfies Record<string, Host>;

/** Runs a process for a minute, and returns its last epoch. */
async function deploy(host: Host, options?: object): Promise<number> {
  let last = Number.NaN;
  const starting = host(({ epoch }) => {
    last = epoch;
  }, options);
  await pass(61_000);
  const end = await starting;
  await Promise.all([end(), pass(1_000)]);
  return last;
}

describe.each(Object.entries(hosts))("%s", (_, host) => {
  test("has a higher epoch than ever after a backup was restored while no process ran", async () => {
    await deploy(host);
    const backup = new Map(records);
    await deploy(host);
    const lost = await deploy(host);
    restore(backup);
    const least = epochAt(Date.now());
    const epoch = await deploy(host);
    expect(epoch).toBeGreaterThanOrEqual(least);
    expect(epoch).toBeGreaterThan(lost);
  });

  test.each([
    ["2036", Date.UTC(2036, 0)],
    ["2099", Date.UTC(2099, 0)],
  ])("counts its epochs while the clock shows %s, and says so", async (_year, wrong) => {
    const before = await deploy(host);
    vi.setSystemTime(wrong);
    const epoch = await deploy(host);
    expect(epoch).toBeGreaterThan(before);
    expect(epoch).toBeLessThan(before + 10);
    expect(warnings).toContain("clock");
  });

  test("leaves 127 million epochs of a store with 31 bits, whatever the clock shows", async () => {
    store = { ...store, mostEpoch: 2 ** 31 };
    vi.setSystemTime(Date.UTC(2036, 0) - 70_000);
    const first = await deploy(host);
    expect([first > 2_000_000_000, warnings.includes("clock")]).toEqual([true, false]);
    vi.setSystemTime(Date.UTC(2037, 0));
    const later = await deploy(host);
    expect(later).toBeGreaterThan(first);
    expect(2 ** 31 - later).toBeGreaterThan(127_000_000);
    expect(warnings).toContain("clock");
  });

  test("follows right clocks beyond 2036 in a larger store, through a restore and a loss", async () => {
    vi.setSystemTime(Date.UTC(2035, 0));
    await deploy(host);
    const backup = new Map(records);
    vi.setSystemTime(Date.UTC(2039, 0));
    const epochs = [await deploy(host)];
    for (const left of [backup, new Map()]) {
      restore(left);
      epochs.push(await deploy(host));
      expect(epochs.at(-1)).toBeGreaterThan(epochs.at(-2)!);
    }
    expect(epochs[0]).toBeGreaterThan(2 ** 31);
    expect(warnings).not.toContain("clock");
  });
});

describe.each(["createStoreElector", "spread", "runOnce"] as const)("%s", { tags: "long" }, (name) => {
  test.each([
    ["1970", 0],
    ["seconds", now / 1_000],
    ["2099", Date.UTC(2099, 0)],
    ["microseconds", now * 1_000],
  ])("returns to the clock's epochs after a process whose clock showed %s", async (_what, wrong) => {
    for (const record of ["exists", "is missing"]) {
      // Without a record, only the range of the store speaks against a late clock.
      if (record === "is missing") store = { ...store, mostEpoch: 2 ** 31 };
      const before = await deploy(hosts[name]);
      const right = Date.now();
      if (record === "is missing") records.clear();
      vi.setSystemTime(wrong);
      expect(await deploy(hosts[name])).toBeLessThan(before + 10);
      vi.setSystemTime(right + 60_000);
      const epoch = await deploy(hosts[name]);
      expect(epoch).toBeGreaterThan(before);
      expect(epoch).toBeLessThanOrEqual(epochAt(Date.now()));
    }
  });
});

test.each([null, 1 << 31, 1_000, 2n ** 31n])("A store whose mostEpoch is %s is refused", async (mostEpoch) => {
  store = { ...store, mostEpoch: mostEpoch as number };
  const refusal = { code: "option", message: expect.stringContaining("mostEpoch of the store") };
  for (const name of ["createStoreElector", "spread", "runOnce", "runDue"] as const) {
    await expect((hosts[name] as Host)(() => {})).rejects.toMatchObject(refusal);
  }
});

test.each(["createStoreElector", "spread"] as const)(
  "%s counts from firstEpoch, and ignores the clock",
  async (name) => {
    const first = await deploy(hosts[name], { firstEpoch: 1 });
    const second = await deploy(hosts[name], { firstEpoch: 1 });
    vi.setSystemTime(Date.UTC(2099, 0));
    const third = await deploy(hosts[name], { firstEpoch: 1 });
    expect([first < second, second < third, third < 10, warnings]).toEqual([true, true, true, []]);
  },
);

test("A job that is ahead of the clock uses no epoch again after a restore", async () => {
  const job = { ...prepare(), toleranceMs: 0 };
  const epochs: number[] = [];
  const run = (at: number): Promise<unknown> => runOnce({ ...job, at }, ({ epoch }) => epochs.push(epoch));
  await run(1);
  const backup = new Map(records);
  await run(2);
  restore(backup);
  await run(3);
  expect(epochs.map((epoch) => epoch - epochAt(now))).toEqual([0, 1, 2]);
});

test("Running electors stay above the epochs that they have seen, if the clock is set back at a restore", async () => {
  await deploy(hosts.createStoreElector);
  const backup = new Map(records);
  const electors = [await createStoreElector(prepare()), await createStoreElector(prepare())];
  await pass(1_000);
  const { epoch, signal } = electors[0]!.reign!;
  restore(backup);
  vi.setSystemTime(now);
  for (let step = 0; step < 100; step++) {
    await pass(50);
    expect(electors.filter(({ reign }) => reign !== null).length).toBeLessThan(2);
  }
  expect([signal.aborted, electors.flatMap(({ reign }) => reign?.epoch ?? [])]).toEqual([true, [epoch + 1]]);
  await Promise.all([...electors.map((elector) => elector.close()), pass(5_000)]);
});

test("An elector does not tell the epoch of an attempt, which may be above that of the winner", async () => {
  const elector = await createStoreElector({ ...prepare(), store: { ...store, write: () => new Promise(() => {}) } });
  expect(elector.leadership).toEqual({ leader: null });
  await Promise.all([elector.close(), pass(5_000)]);
});
