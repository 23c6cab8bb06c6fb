/** Epochs after restores, losses and restarts, in both hosts with a fixed list. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { registry } from "../../../../model/catalogue/registry.ts";
import { epochAt } from "../../first-epoch.ts";
import { createElector, type DefaultPortableOptions, type Elector } from "../../portable/index.ts";
import { formatLetter } from "../../runner/letters.ts";
import { Bus, seedRandom } from "../bus.ts";
import { Runners } from "../runners.ts";
import { requirementsByName } from "./requirements.ts";

const all = [1, 2, 3];
const startMs = Date.UTC(2026, 0, 1);

/** Processes of one host. A stop is a crash. */
interface Deployment {
  disks: Map<number, string>;
  readonly reigns: readonly { readonly leader: number; readonly epoch: number | undefined }[];
  readonly leaders: readonly number[];
  findLeaderOf(self: number): number | null;
  start(self: number, processes: readonly number[], options?: object): Promise<void>;
  stop(self: number): Promise<void>;
  pass(ticks: number): unknown;
}

class Electors implements Deployment {
  disks = new Map<number, string>();
  readonly reigns: { leader: number; epoch: number | undefined }[] = [];
  readonly #name: string;
  readonly #bus = new Bus();
  readonly #open = new Map<number, Elector>();

  constructor(name: string) {
    this.#name = name;
  }

  get leaders(): readonly number[] {
    return [...this.#open].flatMap(([id, { reign }]) => (reign === null ? [] : [id]));
  }

  findLeaderOf(self: number): number | null {
    return Number(this.#open.get(self)!.leaderName);
  }

  async start(id: number, processes: readonly number[], options: object = {}): Promise<void> {
    await this.stop(id);
    const elector = await createElector({
      ...{ id, processes, algorithm: registry[this.#name]!.model, transport: this.#bus.connect() },
      storage: { load: () => this.disks.get(id) ?? null, save: (text: string) => void this.disks.set(id, text) },
      onError() {},
      onWarning() {},
      ...options,
    } as unknown as DefaultPortableOptions);
    elector.on("leader", ({ epoch }) => this.reigns.push({ leader: id, epoch }));
    this.#open.set(id, elector);
  }

  async stop(id: number): Promise<void> {
    let isClosed = false;
    void Promise.resolve(this.#open.get(id)?.close()).then(() => (isClosed = true));
    while (!isClosed) await vi.advanceTimersByTimeAsync(10);
    this.#open.delete(id);
  }

  pass(ticks: number): Promise<unknown> {
    return vi.advanceTimersByTimeAsync(250 * ticks);
  }
}

const deployRunners = (name: string): Runners => new Runners(registry[name]!.model.protocol, startMs);
const hosts: Readonly<Record<string, (name: string) => Deployment>> = {
  createRunner: deployRunners,
  createElector: (name) => new Electors(name),
};
const fencing = Object.keys(registry).filter((name) => !requirementsByName[name]!.lacks.includes("rising epochs"));
const cases = Object.keys(hosts).flatMap((host) =>
  fencing.filter((name) => host === "createRunner" || name !== "raft-log").map((name) => [host, name] as const),
);

let deployed: Deployment;

beforeEach(() => {
  vi.useFakeTimers({ now: startMs });
  vi.spyOn(Math, "random").mockImplementation(seedRandom(1));
});
afterEach(async () => {
  await stopAll();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

async function startAll(options: object = {}, list = all, gapTicks = 0.3): Promise<void> {
  for (const self of list) {
    await deployed.start(self, list, options);
    await deployed.pass(gapTicks);
  }
  await deployed.pass(40);
  expect(deployed.leaders).toHaveLength(1);
}

async function stopAll(): Promise<void> {
  for (const self of [...all, 4]) await deployed.stop(self);
}

async function replaceLeader(options: object = {}): Promise<void> {
  const [leader] = deployed.leaders;
  await deployed.stop(leader!);
  await deployed.pass(30);
  await deployed.start(leader!, all, options);
  await deployed.pass(30);
}

const listEpochs = (from = 0): number[] => deployed.reigns.slice(from).map(({ epoch }) => epoch!);

/** Runs `between` while all are down. Each later leader must have a higher epoch than all before. */
async function expectLaterEpochs(between: () => unknown, list = all): Promise<void> {
  await stopAll();
  const before = listEpochs();
  between();
  await startAll({}, list);
  expect(Math.min(...listEpochs(before.length))).toBeGreaterThan(Math.max(...before));
}

describe.each(cases)("%s with %s", (host, name) => {
  const tags = host === "createRunner" && name === "raft" ? [] : ["long"];
  const restartsAll = !requirementsByName[name]!.lacks.includes("restart of all");

  beforeEach(() => {
    deployed = hosts[host]!(name);
  });

  test("repeats no epoch after a restore, a loss, or a new list", { tags }, async () => {
    await startAll();
    const backup = new Map(deployed.disks);
    await replaceLeader();
    await replaceLeader();
    if (restartsAll) await expectLaterEpochs(() => (deployed.disks = backup));
    await expectLaterEpochs(() => deployed.disks.clear());
    if (restartsAll) await expectLaterEpochs(() => {}, [...all, 4]);
  });

  test("keeps its leader while each follower restarts, twice", { tags }, async () => {
    await startAll();
    await deployed.pass(100);
    const { length } = deployed.reigns;
    const followers = all.filter((self) => !deployed.leaders.includes(self));
    for (const self of [...followers, ...followers]) {
      await deployed.start(self, all);
      await deployed.pass(20);
    }
    // The restart of a process of Stoller's algorithm always begins an election, which the same process wins.
    const later = deployed.reigns
      .slice(length)
      .filter(({ leader }) => name !== "stoller" || followers.includes(leader));
    expect([later, deployed.leaders.length]).toEqual([[], 1]);
  });

  test("agrees on a leader although the processes start far apart", { tags }, async () => {
    await startAll({}, all, 60);
    expect(all.slice(1).map((self) => deployed.findLeaderOf(self))).toEqual([...deployed.leaders, ...deployed.leaders]);
    expect(Math.min(...listEpochs())).toBeGreaterThanOrEqual(epochAt(startMs));
  });

  test("keeps small epochs with firstEpoch", { tags }, async () => {
    await startAll({ firstEpoch: 100 });
    if (restartsAll) {
      await stopAll();
      await startAll({ firstEpoch: 100 });
    }
    expect(listEpochs().filter((epoch) => epoch < 100 || epoch > 150)).toEqual([]);
  });
});

test.each(Object.keys(hosts).flatMap((host) => ["lease", "record-lease"].map((name) => [host, name] as const)))(
  "%s with %s repeats no epoch if the first process is restored while the others run",
  { tags: "long" },
  async (host, name) => {
    deployed = hosts[host]!(name);
    await startAll();
    const backup = deployed.disks.get(1)!;
    await replaceLeader();
    await replaceLeader();
    await deployed.stop(1);
    deployed.disks.set(1, backup);
    const before = listEpochs();
    await deployed.start(1, all);
    await deployed.pass(40);
    expect(deployed.leaders).toHaveLength(1);
    expect(Math.min(...listEpochs(before.length))).toBeGreaterThan(Math.max(...before));
  },
);

test.each(Object.keys(hosts))(
  "%s with omni-paxos elects with a process that has missed a skip",
  { tags: "long" },
  async (host) => {
    deployed = hosts[host]!("omni-paxos");
    await startAll();
    await deployed.stop(1);
    await deployed.pass(600);
    await deployed.stop(3);
    deployed.disks.delete(3);
    for (const self of [3, 2]) {
      await deployed.start(self, all);
      await deployed.pass(30);
    }
    await deployed.stop(3);
    await deployed.pass(30);
    await deployed.start(1, all);
    await deployed.pass(30);
    expect(deployed.leaders).toHaveLength(1);
  },
);

describe("After a restore, with one clock that is an hour behind", () => {
  const hourMs = 3_600_000;

  /** Returns the number of reigns before the restore. */
  async function restoreAfterElections(): Promise<number> {
    await startAll();
    const backup = new Map(deployed.disks);
    await replaceLeader();
    await replaceLeader();
    await stopAll();
    deployed.disks = backup;
    return deployed.reigns.length;
  }

  const findHighest = (count: number): number => Math.max(...listEpochs().slice(0, count));

  test.each(
    ["raft-production", "paxos", "omni-paxos", "zookeeper", "stoller"].flatMap((name) =>
      all.map((behind) => [name, behind] as const),
    ),
  )("runners of %s elect in a later epoch, although process %i has it and starts first", async (name, behind) => {
    const runners = deployRunners(name);
    deployed = runners;
    const count = await restoreAfterElections();
    runners.pass(100);
    runners.skews.set(behind, -hourMs);
    await runners.start(behind, all);
    runners.pass(20);
    // Alone, a process of Stoller's algorithm elects itself.
    const alone = name === "stoller" ? runners.reigns.length : count;
    // With Paxos, it can continue the lead that it finds in its storage.
    const revived = name === "paxos" && runners.reigns[0]!.leader === behind ? [listEpochs()[0]] : [];
    for (const self of all.filter((other) => other !== behind)) {
      await runners.start(self, all);
      runners.pass(30);
    }
    expect(runners.leaders).toHaveLength(1);
    expect(listEpochs(alone).filter((epoch) => epoch <= findHighest(count))).toEqual(revived);
    expect(listEpochs().at(-1)).toBeGreaterThan(findHighest(count));
  });

  test("createElector elects in a later epoch, although that process starts first", { tags: "long" }, async () => {
    deployed = new Electors("raft");
    const count = await restoreAfterElections();
    vi.setSystemTime(Date.now() - hourMs);
    await deployed.start(3, all);
    await deployed.pass(1);
    vi.setSystemTime(Date.now() + hourMs);
    for (const self of [1, 2]) {
      await deployed.start(self, all);
      await deployed.pass(30);
    }
    expect(deployed.leaders).toHaveLength(1);
    expect(Math.min(...listEpochs(count))).toBeGreaterThan(findHighest(count));
  });
});

describe("A runner", () => {
  test.each([
    ["2099", Date.UTC(2099, 0), {}, 1],
    ["2099 and firstEpoch", Date.UTC(2099, 0), { firstEpoch: 0 }, 0],
    ["2035", Date.UTC(2035, 11), {}, 0],
    ["0", 0, {}, 0],
  ])("with a storage warns only of a late clock that it needs: %s", async (_, nowMs, options, count) => {
    const { protocol } = registry["raft"]!.model;
    const earlier = new Runners(protocol, startMs);
    await earlier.start(1, [1]);
    earlier.pass(20);
    await earlier.stop(1);
    const runners = new Runners(protocol, nowMs);
    deployed = runners;
    runners.disks.set(1, earlier.disks.get(1)!);
    await runners.start(1, [1], options);
    runners.pass(20);
    expect([runners.leaders, runners.listWarnings("clock").length]).toEqual([[1], count]);
    expect(listEpochs().at(-1)).toBeLessThan(2 ** 31);
  });

  test("follows right clocks beyond 2036, with and without its storage", async () => {
    const runners = new Runners(registry["raft"]!.model.protocol, Date.UTC(2040, 0));
    deployed = runners;
    for (const round of [0, 1, 2]) {
      if (round === 2) runners.disks.delete(1);
      const least = epochAt(Date.UTC(2040, 0) + round * 10_000);
      await runners.start(1, [1]);
      runners.pass(100);
      expect(listEpochs().at(-1)).toBeGreaterThan(least);
    }
    expect(runners.warnings).toEqual([]);
  });

  test("takes no floor from a text that has waited in the network since before the stop of all", async () => {
    const runners = deployRunners("raft");
    deployed = runners;
    await startAll();
    await stopAll();
    runners.pass(100);
    const { length } = runners.reigns;
    const old = { protocol: "raft", from: 3, incarnation: 1, toIncarnation: null, floor: epochAt(startMs) };
    for (const to of [1, 2]) {
      await runners.start(to, all);
      runners.running.get(to)!.receive(formatLetter({ ...old, to }));
    }
    runners.pass(20);
    expect(listEpochs(length)).toEqual([expect.closeTo(epochAt(startMs + 14_100), -1)]);
  });

  test("that restarts alone skips after eight ticks", async () => {
    const runners = deployRunners("raft");
    deployed = runners;
    await startAll();
    await stopAll();
    const onLeader = vi.fn();
    await runners.start(1, all, { onLeader });
    runners.pass(7.9);
    expect(onLeader).not.toHaveBeenCalled();
    runners.pass(0.2);
    expect(onLeader.mock.calls).toEqual([[{ leader: null, epoch: epochAt(startMs + 4_090) }]]);
  });

  test.each([{}, { firstEpoch: 0 }])("of paxos does not lead again beside its successor, with %j", async (options) => {
    deployed = deployRunners("paxos");
    await startAll(options);
    for (let round = 0; round < 3; round++) await replaceLeader(options);
    expect(listEpochs()).toEqual([0, 1, 2, 3].map((round) => listEpochs()[0]! + round));
  });

  test("of paxos continues its lead once the others answer, although its first greetings are lost", async () => {
    const runners = deployRunners("paxos");
    deployed = runners;
    await startAll({ firstEpoch: 0 });
    const [reign] = runners.reigns;
    runners.loses = (_from, to) => to === reign!.leader;
    await runners.start(reign!.leader, all, { firstEpoch: 0 });
    runners.pass(2);
    expect(runners.leaders).toEqual([]);
    runners.loses = () => false;
    runners.pass(2);
    expect([runners.leaders, runners.reigns]).toEqual([[reign!.leader], [reign, reign]]);
  });

  test("of stoller gives each leader a higher epoch, also without a clock", async () => {
    deployed = new Runners(registry["stoller"]!.model.protocol);
    await startAll();
    for (let round = 0; round < 3; round++) await replaceLeader();
    expect(listEpochs()).toEqual([...new Set(listEpochs())].sort((a, b) => a - b));
    expect(new Set(deployed.reigns.map(({ leader }) => leader)).size).toBe(2);
  });

  test("of another protocol follows the clock only with hostEpochs", async () => {
    const { protocol, epochs } = registry["raft"]!.model;
    deployed = new Runners({ ...protocol, name: "mine" }, startMs);
    await startAll();
    expect(listEpochs()).toEqual([1]);
    await stopAll();
    await startAll({ hostEpochs: epochs });
    expect(listEpochs().at(-1)).toBeGreaterThan(epochAt(startMs));
  });
});

describe.each(Object.keys(hosts))("%s with a token ring without regenerate", (host) => {
  const start = (self: number, parameters: object, more: object = {}): Promise<void> => {
    const given = host === "createRunner" ? { cluster: { self, processes: all, parameters } } : { parameters };
    return deployed.start(self, all, { ...given, ...more });
  };

  beforeEach(() => {
    deployed = hosts[host]!("token-ring");
  });

  test.each([{}, { firstEpoch: 5 }])("refuses %j", async (options) => {
    await expect(start(1, { regenerate: false }, options)).rejects.toThrow(/without regenerate.*\n.*firstEpoch: 0/);
  });

  test.each([
    [{ regenerate: false }, { firstEpoch: 0 }],
    [{ regenerate: false, generations: false }, {}],
  ])("elects with %j and %j", async (parameters, options) => {
    for (const self of all) await start(self, parameters, options);
    await deployed.pass(20);
    expect(deployed.leaders).toHaveLength(1);
  });
});
