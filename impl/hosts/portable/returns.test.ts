/** What the host between processes does for an algorithm when a process returns. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { Bus, createMemoryStorage, seedRandom } from "../test/bus.ts";
import { createElector, type DefaultPortableOptions, type Elector, type HostError, overMessages } from "./index.ts";

const names = ["z", "b", "m"];
let bus: Bus;
let open: Map<string, { readonly elector: Elector; kill(): void }>;
let disks: Map<string, ReturnType<typeof createMemoryStorage>>;
let codes: string[];
let epochs: number[];

const advance = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
const sleep = (ms: number): Promise<unknown> => new Promise((resolve) => setTimeout(resolve, ms));
const listLeaders = (): readonly string[] => names.filter((name) => open.get(name)?.elector.reign);

async function start(name: string, id: string, more: object = {}): Promise<Elector> {
  const { model: algorithm, isMessage } = registry[name]!;
  const disk = disks.get(id)!;
  let isDead = false;
  const elector = await createElector({
    ...{ id, processes: names, algorithm, isMessage },
    transport: overMessages({ ...bus.messages, send: (to, text) => isDead || bus.messages.send(to, text) }),
    storage: { load: () => disk.text, save: (text: string) => sleep(3).then(() => isDead || disk.save(text)) },
    onError: (error: unknown) => isDead || codes.push((error as HostError).code),
    onWarning: () => {},
    graceMs: 5_000,
    ...more,
  } as unknown as DefaultPortableOptions);
  elector.on("leader", ({ epoch }) => epochs.push(epoch!));
  const kill = (): void => {
    isDead = true;
    open.delete(id);
    void elector.close();
  };
  open.set(id, { elector, kill });
  return elector;
}

async function startAll(name: string, more: object = {}): Promise<readonly Elector[]> {
  for (const id of names) {
    await start(name, id, more);
    await advance(130);
  }
  await advance(6_000);
  return [...open.values()].map(({ elector }) => elector);
}

beforeEach(() => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
  vi.spyOn(Math, "random").mockImplementation(seedRandom(1));
  [bus, open, codes, epochs] = [new Bus(), new Map(), [], []];
  disks = new Map(names.map((name) => [name, createMemoryStorage()]));
});
afterEach(async () => {
  for (const { kill } of [...open.values()]) kill();
  await advance(6_000);
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each([0, 60, 120, 180])(
  "Each leader of Stoller has a higher epoch after a kill at %i ms of a tick",
  async (ms) => {
    await startAll("stoller");
    await advance(ms);
    open.get(listLeaders()[0]!)!.kill();
    await advance(10_000);
    expect(listLeaders()).toHaveLength(1);
    expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));
  },
);

test.each(["garcia-molina", "stoller"].flatMap((name) => [0, 1].map((index) => [name, index] as const)))(
  "%s has no second leader if follower %i is back before it was missed",
  async (name, index) => {
    await startAll(name);
    const id = names.filter((each) => !listLeaders().includes(each))[index]!;
    open.get(id)!.kill();
    await advance(50);
    await start(name, id);
    for (let ms = 0; ms < 5_000; ms += 20) {
      await advance(20);
      expect(listLeaders().length).toBeLessThan(2);
    }
    expect(open.get(id)!.elector.leaderName).toBe(listLeaders()[0]);
  },
);

test("A firstEpoch that is given later raises the stored epochs", async () => {
  await startAll("omni-paxos", { firstEpoch: 0 });
  for (const { kill } of [...open.values()]) kill();
  await advance(3_000);
  await startAll("omni-paxos", { firstEpoch: 1_000 });
  expect(epochs.at(-1)).toBeGreaterThanOrEqual(1_000);
});

/** The part of a minute in which one of these processes has a reign. */
async function measureShare(electors: readonly Elector[]): Promise<number> {
  let found = 0;
  for (let i = 0; i < 240; i++) {
    await advance(250);
    if (electors.some(({ reign }) => reign !== null)) found += 1;
  }
  return found / 240;
}

const takers = ["bully", "garcia-molina", "stoller", "paxos"];

test.each(takers.flatMap((name) => ["throws", "is stuck"].map((how) => [name, how] as const)))(
  "With %s, a process whose work %s leaves the lead to the others",
  { tags: "long" },
  async (name, how) => {
    const electors = await startAll(name);
    const { elector: first } = open.get(listLeaders()[0]!)!;
    void first.lead(() => (how === "throws" ? Promise.reject(new Error("away")) : new Promise(() => {})));
    first.resign();
    await advance(40_000);
    expect(await measureShare(electors.filter((elector) => elector !== first))).toBeGreaterThan(0.9);
    expect(codes).not.toContain("no-leader");
  },
);

test.each(["paxos", "token-ring"])(
  "With %s, one leads most of the time if the work of all is stuck",
  { tags: "long" },
  async (name) => {
    const electors = await startAll(name);
    for (const elector of electors) void elector.lead(() => new Promise(() => {}));
    for (let i = 0; i < 3; i++) {
      for (const elector of electors) elector.resign();
      await advance(12_000);
    }
    expect(await measureShare(electors)).toBeGreaterThan(0.6);
  },
);
