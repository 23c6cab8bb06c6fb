/** Restarts that change the settings of a running election, on a virtual clock. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { epochAt } from "../first-epoch.ts";
import { Wire } from "../test/algorithms/wire.ts";
import { Bus, createMemoryStorage, seedRandom } from "../test/bus.ts";
import { createElector, type DefaultPortableOptions, type Elector, type HostError, type Storage } from "./index.ts";
import { standard } from "./standard.ts";

const three = [1, 2, 3];
const five = [1, 2, 3, 4, 5];
const paxos = { algorithm: registry["paxos"]!.model, isMessage: registry["paxos"]!.isMessage };
/** The default algorithm, with the fixed list of any other. */
const fixed = { algorithm: standard };
const forced = { allowTwoLeadersOnRemoval: true };
/** The options of all starts in a test. */
let common: object;
let bus: Bus | Wire;
let open: Map<number, Elector>;
let disks: Map<number, Storage>;
let errors: string[];
let warnings: string[];
let epochs: number[];
let mostLeaders: number;

const advance = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
const listLeaders = (): readonly number[] => five.filter((id) => open.get(id)?.reign);

async function stop(...ids: readonly number[]): Promise<void> {
  let isClosed = false;
  void Promise.all(ids.map((id) => open.get(id)?.close())).then(() => (isClosed = true));
  while (!isClosed) await advance(10);
  for (const id of ids) open.delete(id);
}

/** Starts or restarts these processes together, and lets time pass. */
async function start(
  ids: readonly number[],
  processes: readonly number[],
  more: object = {},
  ms = 4_000,
): Promise<void> {
  await stop(...ids);
  for (const id of ids) {
    const elector = await createElector({
      ...{ id, processes, transport: bus.connect(), storage: disks.get(id) },
      onError: (error: unknown) => errors.push((error as HostError).message),
      onWarning: ({ message }: HostError) => warnings.push(message),
      ...common,
      ...more,
    } as unknown as DefaultPortableOptions);
    open.set(id, elector);
    elector.on("leader", ({ epoch }) => {
      epochs.push(epoch);
      mostLeaders = Math.max(mostLeaders, listLeaders().length);
    });
  }
  await advance(ms);
}

function expectOrderlyLeaders(): void {
  expect([mostLeaders, listLeaders().length]).toEqual([1, 1]);
  expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));
}

beforeEach(() => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
  vi.spyOn(Math, "random").mockImplementation(seedRandom(1));
  common = {};
  bus = new Bus();
  open = new Map();
  errors = [];
  warnings = [];
  epochs = [];
  mostLeaders = 0;
  disks = new Map(five.map((id) => [id, createMemoryStorage()]));
});
afterEach(async () => {
  await stop(...five);
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const withLearners = (...learners: readonly number[]): object => ({ parameters: { learners } });

test.each([
  ["voters become learners", {}, withLearners(4, 5), five],
  ["learners become voters", withLearners(4, 5), {}, [5, 4, 3, 2, 1]],
])("One process leads at a time while %s", { tags: "long" }, async (_, before, after, order) => {
  await start(five, five, before);
  for (const id of order) await start([id], five, after, 3_000);
  expectOrderlyLeaders();
});

test("A change of the voters waits across a restart, and can be undone", { tags: ["long", "gate"] }, async () => {
  await start(three, three);
  await start([1], three, withLearners(2, 3));
  await start([1], three, withLearners(2, 3));
  await start([1], three);
  expectOrderlyLeaders();
  expect(open.get(1)!.isReady).toBe(true);
});

test("Learners do not count as a majority of the old list, and a removed voter is not awaited", {
  tags: ["long", "gate"],
}, async () => {
  await start(three, three, withLearners(2, 3));
  await start([2, 3, 4], [1, 2, 3, 4]);
  expect(listLeaders()).toEqual([1]);
  await stop(1, 4);
  await start([2, 3], [2, 3], forced);
  expectOrderlyLeaders();
});

test("One process of Paxos leads at a time while its quorums change", async () => {
  await start(three, three, paxos);
  const [first] = listLeaders();
  const changed = { ...paxos, parameters: { backOff: true, quorums: { phase1: [[first]], phase2: [[first]] } } };
  await start([first!], three, changed);
  await start(
    three.filter((id) => id !== first),
    three,
    changed,
  );
  expectOrderlyLeaders();
});

test("A leader of Paxos that restarts does not lead beside its successor, and is not ready alone", async () => {
  await start(three, three, paxos);
  const old = listLeaders();
  await stop(...old);
  await advance(4_000);
  await start(old, three, { ...paxos, transport: new Bus().connect() });
  expect(open.get(old[0]!)!.isReady).toBe(false);
  await start(old, three, paxos);
  expect(open.get(old[0]!)!.isReady).toBe(true);
  expectOrderlyLeaders();
});

test.each([[[1]], [three]])(
  "With firstEpoch, a leader of Paxos continues after a restart of all of %j",
  async (all) => {
    common = { firstEpoch: 0 };
    await start(all, all, paxos);
    const before = listLeaders();
    await start(all, all, paxos);
    expect([listLeaders(), epochs]).toEqual([before, [epochs[0], epochs[0]]]);
  },
);

/** Five processes count their epochs from 0. Processes 1 and 2 miss some elections, and then all stop. */
async function missElections(): Promise<void> {
  await start(five, five, { firstEpoch: 0 }, 3_000);
  await stop(1, 2);
  await advance(2_000);
  for (let i = 0; i < 4; i++) {
    open.get(listLeaders()[0]!)!.resign();
    await advance(500);
  }
  await stop(...five);
}

test("With firstEpoch, a shorter list waits for a process that knows the latest epoch", {
  tags: ["long", "gate"],
}, async () => {
  await missElections();
  await start([1, 2], three, { ...forced, firstEpoch: 0 }, 6_000);
  await start([3], three, { firstEpoch: 0 }, 6_000);
  expectOrderlyLeaders();
});

test("A shorter list also waits if firstEpoch is above the stored epochs, since others may have passed it", {
  tags: ["long", "gate"],
}, async () => {
  await missElections();
  await start([3, 4, 5], five, { firstEpoch: 100 });
  await stop(...five);
  await start([1, 2], three, { ...forced, firstEpoch: 100 }, 6_000);
  expect(listLeaders()).toEqual([]);
  await start([3], three, { firstEpoch: 100 }, 6_000);
  expectOrderlyLeaders();
  expect(warnings).toEqual([]);
});

test("With a raised firstEpoch, epochs rise after the removal of a majority, which the host cannot know", {
  tags: ["long", "gate"],
}, async () => {
  await missElections();
  await start([1, 2], [1, 2], { ...forced, firstEpoch: 100 }, 6_000);
  expectOrderlyLeaders();
  expect(warnings).toEqual([expect.stringContaining("stayed silent")]);
});

test.each([
  ["agreed voters", 1_000, 250, {}],
  ["agreed voters", 250, 1_000, {}],
  ["a fixed list", 1_000, 250, fixed],
])("With %s, a rolling change of the tick from %d to %d ms gives no two leaders", async (_, from, to, options) => {
  common = options;
  await start(three, three, { tickMs: from }, 30_000);
  const [leader] = listLeaders();
  const [first, second] = three.filter((id) => id !== leader);
  await start([first!], three, { tickMs: to }, 30_000);
  expect(errors).toContainEqual(expect.stringContaining(`has a tick of ${to} ms, and process ${leader} of ${from} ms`));
  expect([...errors, ...warnings]).toContainEqual(expect.stringMatching(/The last error was: .* has a tick of/));
  expect(listLeaders()).toEqual([leader]);
  await start([second!], three, { tickMs: to }, 30_000);
  await start([leader!], three, { tickMs: to }, 30_000);
  expectOrderlyLeaders();
});

test.each([
  ["a shorter list", [1, 2], {}],
  ["other voters", three, withLearners(1)],
])("After a stop of all, a fixed list starts in a later epoch with %s", async (_, list, change) => {
  common = fixed;
  await missElections();
  await start(list, list, change, 6_000);
  expectOrderlyLeaders();
  expect([errors.filter((text) => !text.includes("no leader")), warnings]).toEqual([[], []]);
});

test("A changed fixed list refuses a firstEpoch that was not raised, and keeps the file for the next start", async () => {
  common = fixed;
  await missElections();
  await start([1, 2], [1, 2], { firstEpoch: 0 });
  expect([listLeaders(), open.get(1)!.isLive]).toEqual([[], false]);
  expect(errors).toContainEqual(expect.stringContaining("has changed, and firstEpoch is 0"));
  await start([1, 2], [1, 2], { firstEpoch: 100 });
  expectOrderlyLeaders();
  expect(epochs.at(-1)).toBe(101);
});

test("A crash while a process waits for the others does not hide the change of its list", async () => {
  const stoller = pickAlgorithm("stoller");
  await start(three, three, { ...stoller, firstEpoch: 0 });
  await stop(...three);
  await start([1], [1, 2], stoller, 100);
  await start([1], [1, 2], stoller, 10_000);
  expect(open.get(1)!.reign!.epoch).toBeGreaterThanOrEqual(epochAt(Date.UTC(2026, 0, 1)));
});

test("With a fixed list, the first start of a process deposes the leader, and a restart does not", async () => {
  common = fixed;
  await start([1, 2], three);
  const { signal } = open.get(listLeaders()[0]!)!.reign!;
  await start([3], three);
  expect(signal.aborted).toBe(true);
  await start([three.find((id) => !listLeaders().includes(id))!], three);
  expect([epochs.length, warnings]).toEqual([2, []]);
  expectOrderlyLeaders();
});

test("With a fixed list, processes with new parameters stay out until the last one has them", async () => {
  common = fixed;
  const changed = { parameters: { priority: { 1: 1 } } };
  await start(three, three);
  for (const id of [1, 2]) await start([id], three, changed, 10_000);
  expect(listLeaders()).toEqual([]);
  expect(errors).toContainEqual(expect.stringContaining("takes no part while that one runs"));
  await start([3], three, changed, 10_000);
  expect(three.filter((id) => open.get(id)!.isReady)).toEqual(three);
  expectOrderlyLeaders();
});

const listSplits = (): readonly string[] => warnings.filter((text) => text.includes("may each elect a leader"));

function pickAlgorithm(name: string): object {
  return { algorithm: registry[name]!.model, isMessage: registry[name]!.isMessage };
}

/** A new wire stands for new certificates: the restarted processes reach only each other. */
test.each([
  ["a new parameter", {}, { parameters: { campaign: true } }],
  ["new certificates", {}, null],
  ["new certificates and no pre-votes", { parameters: { preVote: false } }, null],
  ["new certificates and zookeeper", pickAlgorithm("zookeeper"), null],
  ["new certificates and a lease", pickAlgorithm("lease"), null],
])(
  "One process leads at a time if the followers restart at once, with %s",
  { tags: ["long", "gate"] },
  async (_, before, after) => {
    bus = new Wire();
    for (const gapMs of [1_200, 1_450, 1_700]) {
      await start(three, three, before, 3_000);
      const [old] = listLeaders();
      const [first, second] = three.filter((id) => id !== old);
      if (after === null) bus = new Wire();
      await start([first!], three, after ?? before, gapMs);
      await start([second!], three, after ?? before, 3_000);
      expectOrderlyLeaders();
      expect(listLeaders()).not.toEqual([old]);
    }
  },
);

test("A candidate that has asked a restarted process wins as soon as that may help", async () => {
  bus = new Wire();
  await start(three, three);
  await stop(...three);
  await start([1], three, {}, 400);
  await start([2], three, { mayLead: false }, 740);
  expect(listLeaders()).toEqual([]);
  await advance(100);
  expect(listLeaders()).toEqual([1]);
});

test("At their first start, processes help a candidate at once", async () => {
  bus = new Wire();
  await start(three, three, { parameters: { campaign: true } }, 100);
  open.get(1)!.ask({ type: "campaign" });
  await advance(100);
  expect(listLeaders()).toEqual([1]);
});

test("A handover does not wait for followers that have just restarted", async () => {
  bus = new Wire();
  await start(three, three);
  const [old] = listLeaders();
  const followers = three.filter((id) => id !== old);
  await start(followers, three, {}, 100);
  open.get(old!)!.resign();
  await advance(100);
  expect(followers).toContain(listLeaders()[0]);
});

test.each([
  ["higher", three, [4, 5], withLearners(1, 2)],
  ["lower", [3, 4, 5], [1, 2], withLearners(4, 5)],
])(
  "With a fixed list, new processes with %s numbers stay out while the old ones do not list them",
  { tags: ["long", "gate"] },
  async (_, old, added, change) => {
    common = fixed;
    await start(old, old);
    await start(added, five, change, 20_000);
    // Their files now have the new list.
    await start(added, five, change, 10_000);
    expect([epochs.length, old.includes(listLeaders()[0]!), listSplits()]).toEqual([1, true, []]);
    for (const id of added) expect(errors).toContainEqual(expect.stringContaining(`${id} is not in the list of`));
    await stop(...old);
    await start(old, five, change, 15_000);
    expect(five.filter((id) => open.get(id)!.isReady)).toEqual(five);
    expectOrderlyLeaders();
  },
);

test("With a fixed list, processes that have elected behind a partition leave when they find that they are not listed", {
  tags: ["long", "gate"],
}, async () => {
  common = fixed;
  await start([1], [1]);
  await start([2, 3], three, {}, 0);
  for (const id of [2, 3]) open.get(id)!.cutOff([1]);
  await advance(10_000);
  expect(listLeaders()).toHaveLength(2);
  for (const id of [2, 3]) open.get(id)!.cutOff([]);
  await advance(6_000);
  expect(listLeaders()).toEqual([1]);
});

test("With a fixed list, a listed process with the old list keeps the others out, and warns", async () => {
  common = fixed;
  await start(five, five);
  await stop(4, 5);
  await start([1, 2], three, {}, 10_000);
  expect(listLeaders()).toEqual([]);
  expect(listSplits()).toContainEqual(expect.stringContaining("3 has met process 1, which has other members"));
});

const seeds = [1, 2, 3, 4, 5, 6];

test.each(seeds)(
  "Random changes of the list and the learners are safe, with seed %i",
  { tags: "long" },
  async (seed) => {
    const random = seedRandom(seed);
    const draw = (count: number): number => Math.floor(random() * count);
    const shuffle = (ids: readonly number[]): number[] => {
      const left = [...ids];
      return ids.flatMap(() => left.splice(draw(left.length), 1));
    };
    let list = three;
    let learners: readonly number[] = [];
    const findOptions = (): object => ({
      ...withLearners(...learners),
      ...(seed % 2 === 0 ? { firstEpoch: 0 } : {}),
    });
    await start(list, list, findOptions());
    for (let change = 0; change < 3; change++) {
      const voters = list.filter((id) => !learners.includes(id));
      const free = five.filter((id) => id > list.at(-1)!);
      let added: readonly number[] = [];
      if (draw(3) === 0) learners = shuffle(list).slice(0, draw(list.length));
      else if (free.length > 0 && (voters.length < 3 || draw(3) > 0)) added = free.slice(0, 1 + draw(voters.length));
      else {
        const most = Math.ceil(voters.length / 2) - 1;
        const removed = shuffle(list).slice(0, Math.min(most, 1 + draw(2)));
        await stop(...removed);
        for (const id of removed) disks.set(id, createMemoryStorage());
        list = list.filter((id) => !removed.includes(id));
        learners = learners.filter((id) => list.includes(id));
      }
      // One process restarts twice.
      const order = [...added, ...shuffle([...list, list[draw(list.length)]!])];
      list = [...list, ...added];
      for (const id of order) await start([id], list, findOptions(), [0, 300, 3_000][draw(3)]);
      const isFinished = (): boolean => list.every((id) => open.get(id)!.isReady);
      for (let i = 0; i < 40 && !isFinished(); i++) await advance(500);
      expect(isFinished()).toBe(true);
    }
    await advance(3_000);
    expectOrderlyLeaders();
  },
);

test.each([false, true])("Bad parameters are refused before the process listens (has a file: %s)", async (hasFile) => {
  if (hasFile) await start([1], three, {}, 2_000);
  const refusal = { code: "option", message: expect.stringContaining("learners names the process 4") };
  await expect(start([1], three, withLearners(4))).rejects.toMatchObject(refusal);
  expect((bus as Bus).listeners.size).toBe(0);
});

test.each(["omni-paxos", "zookeeper"])(
  "With %s, a process that starts late with a longer list becomes ready",
  { tags: "long" },
  async (name) => {
    await start(three, three, pickAlgorithm(name));
    await stop(...three);
    await start([4, 5, 1, 2], five, pickAlgorithm(name), 8_000);
    await start([3], five, pickAlgorithm(name), 10_000);
    expect(five.filter((id) => open.get(id)!.isReady)).toEqual(five);
    expectOrderlyLeaders();
  },
);

test("A process without a leader does not ask for the start of removed processes", {
  tags: ["long", "gate"],
}, async () => {
  await start(five, five);
  await stop(...five);
  await start([1], three, {}, 15_000);
  const text = "process 2, 3, and so no majority\nStart these processes";
  expect([...errors, ...warnings]).toContainEqual(expect.stringContaining(text));
});

test.each([200, 1_000])(
  "If each process is down for %i ms in a change of the parameters, one leads at a time",
  async (downMs) => {
    await start(three, three);
    const old = listLeaders();
    for (const id of [...three.filter((each) => !old.includes(each)), ...old]) {
      await stop(id);
      await advance(downMs);
      await start([id], three, { parameters: { priority: { 1: 1 } } }, 1_500);
    }
    expect([mostLeaders, listLeaders().length, new Set(epochs).size]).toEqual([1, 1, epochs.length]);
  },
);
