/** What the host between processes promises if the user's code hangs, a program is replaced, or others start late. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { send } from "../../../spec/effect.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { hostParameters } from "../../algorithms/raft-production/cluster.ts";
import { Bus, createMemoryStorage, seedRandom } from "../test/bus.ts";
import { createElector, type DefaultPortableOptions, type Elector, type HostError, overMessages } from "./index.ts";

const names = ["a", "b", "c"];
const never = new Promise<never>(() => {});
let bus: Bus;
let open: Elector[];
let errors: HostError[];
let warnings: HostError[];
let epochs: number[];

const advance = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
const sleep = (ms: number): Promise<unknown> => new Promise((resolve) => setTimeout(resolve, ms));
const findLeader = (): Elector => open.find(({ reign }) => reign !== null)!;
const listCodes = (all: readonly HostError[]): readonly string[] => all.map(({ code }) => code);

/** Lets time pass until a promise is settled. Returns its result or error, and how long that took. */
async function settle(promise: Promise<unknown>): Promise<{ readonly outcome: unknown; readonly ms: number }> {
  const found: unknown[] = [];
  const note = (outcome: unknown): unknown => found.push(outcome);
  promise.then(note, note);
  await advance(0);
  let ms = 0;
  for (; found.length === 0 && ms < 150_000; ms += 50) await advance(50);
  return { outcome: found[0], ms };
}

async function start(id: string, more: object = {}): Promise<Elector> {
  const elector = await createElector({
    ...{ id, processes: names, transport: bus.connect(), storage: createMemoryStorage() },
    onError: (error) => errors.push(error as HostError),
    onWarning: (warning) => warnings.push(warning),
    ...more,
  } as DefaultPortableOptions);
  elector.on("leader", ({ epoch }) => epochs.push(epoch!));
  open.push(elector);
  return elector;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(Math, "random").mockImplementation(seedRandom(1));
  [bus, open, errors, warnings, epochs] = [new Bus(), [], [], [], []];
});
afterEach(async () => {
  await settle(Promise.all(open.map((elector) => elector.close())));
  await advance(100);
  const timers = vi.getTimerCount() - bus.inFlight;
  vi.useRealTimers();
  vi.restoreAllMocks();
  expect(timers).toBe(0);
});

describe("a call that never returns has a limit and a named error:", () => {
  test.each([
    ["load", "disk-unreadable", 120_000, () => ({ storage: { load: () => never, save() {} } })],
    ["listen", "transport", 25_000, () => ({ transport: overMessages({ send() {}, listen: () => never }) })],
  ])("%s at the start", async (call, code, mostMs, options) => {
    const { outcome, ms } = await settle(start("a", options()));
    expect(outcome).toMatchObject({
      code,
      message: expect.stringContaining(`${call} has not returned after ${mostMs} ms`),
    });
    expect(ms).toBeLessThan(mostMs + 200);
  });

  test("send", async () => {
    await start("a", { transport: overMessages({ ...bus.messages, send: () => never }) });
    await advance(30_000);
    expect(errors).toMatchObject([
      { code: "transport", isFatal: false, message: expect.stringContaining("send has not returned") },
    ]);
  });

  test.each([
    ["of the storage", "disk-unwritable", () => ({ storage: { ...createMemoryStorage(), close: () => never } })],
    ["of the transport", "transport", () => ({ transport: { ...bus.connect(), close: () => never } })],
  ])("close %s", async (_, code, options) => {
    const elector = (await settle(start("a", { processes: ["a"], ...options() }))).outcome as Elector;
    await advance(3_000);
    expect((await settle(elector.close())).ms).toBeLessThan(11_000);
    expect(errors).toMatchObject([{ code, message: expect.stringContaining("close has not returned after 10000 ms") }]);
  });

  test.each([true, false])(
    "save; the process takes part again if it returns: %s",
    { tags: "long" },
    async (returns) => {
      let [hangs, saves, resume] = ["", 0, (): void => {}];
      for (const id of names) {
        const save = (): unknown => (id === hangs && saves++ === 0 ? new Promise<void>((go) => (resume = go)) : null);
        await start(id, { storage: { load: () => null, save } });
      }
      await advance(5_000);
      const first = findLeader();
      hangs = first.nameOf(first.id);
      first.resign();
      await advance(30_000);
      const stall = errors.find(({ code }) => code === "disk-unwritable");
      expect(stall).toMatchObject({
        isFatal: false,
        message: expect.stringContaining("save has not returned after 10000 ms"),
      });
      expect(errors.join()).not.toContain("tickMs");
      // A later write could be overwritten by this one.
      expect(saves).toBe(1);
      if (!returns) return expect((await settle(first.close())).ms).toBe(0);
      resume();
      await advance(10_000);
      expect(first.leaderName).toBe(findLeader().leaderName);
    },
  );
});

describe("a program that replaces another", () => {
  test.each([
    ["without close", {}],
    ["with close", { close() {} }],
  ])("goes on from its last votes, in a storage %s", { tags: "long" }, async (_, more) => {
    const disks = names.map(() => createMemoryStorage());
    const loads = names.map(() => 0);
    const begin = (id: string, i: number): Promise<Elector> => {
      const load = (): unknown => [disks[i]!.text, loads[i]!++][0];
      return start(id, { storage: { load, save: (text: string) => disks[i]!.save(text), ...more } });
    };
    const old = (await settle(Promise.all(names.map(begin)))).outcome as Elector[];
    await advance(5_000);
    await settle(Promise.all(names.map(begin)));
    for (let i = 0; i < 2; i++) {
      await advance(2_000);
      findLeader().resign();
    }
    await advance(2_000);
    await settle(Promise.all(old.map((elector) => elector.close())));
    await advance(15_000);
    expect(old).not.toContain(findLeader());
    expect(epochs.length).toBeGreaterThanOrEqual(4);
    expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));
    // What `load` takes is taken once by each program.
    if ("close" in more) expect(loads).toEqual([2, 2, 2]);
  });

  test("does not read the storage while the last write of the old one is on its way", async () => {
    const disk = createMemoryStorage();
    let [isSaving, hasOverlapped] = [false, false];
    const save = async (text: string): Promise<void> => {
      isSaving = true;
      await sleep(8_000);
      isSaving = false;
      disk.save(text);
    };
    const old = await start("a", { processes: ["a"], storage: { load: () => disk.text, save } });
    await advance(1_000);
    void old.close();
    const load = (): unknown => {
      hasOverlapped ||= isSaving;
      return disk.text;
    };
    await settle(start("a", { processes: ["a"], storage: { load, save: () => {}, close() {} } }));
    await advance(20_000);
    expect([hasOverlapped, findLeader() === open[1]]).toEqual([false, true]);
  });
});

test("A load that always gives the text from the start loses no votes", async () => {
  const { model: algorithm, isMessage } = registry["raft"]!;
  const [disk, alone] = [createMemoryStorage(), { processes: ["a"], algorithm, isMessage, firstEpoch: 0 }];
  const first = await start("a", { ...alone, storage: disk });
  await advance(3_000);
  await settle(first.close());
  const { text } = disk;
  const second = await start("a", { ...alone, storage: { load: () => text, save() {} } });
  for (let i = 0; i < 3; i++) {
    await advance(10_000);
    second.resign();
  }
  expect(epochs.map((epoch) => epoch - epochs[0]!)).toEqual([0, 1, 2, 3]);
});

test("A first load that takes 27 seconds works, with a warning", async () => {
  const load = vi.fn(async () => null).mockImplementationOnce(() => sleep(27_000).then(() => null));
  await settle(start("a", { processes: ["a"], storage: { load, save() {} } }));
  await advance(3_000);
  expect([epochs.length, errors, listCodes(warnings)]).toEqual([1, [], ["disk-unreadable"]]);
});

test("A load that fails the second time ends the process, which could otherwise miss a vote", async () => {
  const load = vi.fn<() => Promise<null>>().mockRejectedValue(new Error("read twice")).mockResolvedValueOnce(null);
  const elector = await start("a", { processes: ["a"], storage: { load, save() {} } });
  await advance(3_000);
  expect([epochs, elector.isLive, listCodes(errors)]).toEqual([[], false, ["disk-unreadable"]]);
});

test("A load that has worked twice and then fails stops the process, which may have missed votes", async () => {
  const load = vi.fn(async () => null);
  const elector = await start("a", { processes: ["a"], storage: { load, save() {} } });
  await advance(3_000);
  expect(load).toHaveBeenCalledTimes(2);
  load.mockRejectedValue(new Error("the database is away"));
  elector.resign();
  await advance(6_000);
  expect(errors).toMatchObject([{ code: "disk-unreadable", isFatal: true }]);
  expect(elector.isLive).toBe(false);
  expect(epochs).toHaveLength(1);
});

describe("without a fault no message is lost:", () => {
  test.each([0, 700, 3_000, 12_000])("if its receiver starts %i ms later", async (ms) => {
    const arrived: unknown[] = [];
    const protocol: Protocol = {
      ...{
        name: "notes",
        init: () => null,
        durable: () => null,
        leadership: () => ({ leader: null }),
        timers: () => ({}),
      },
      step({ self, processes }, state, event) {
        if (event.type === "receive") arrived.push(event.message);
        return event.type === "start"
          ? [state, ...processes.filter((to) => to !== self).map((to) => send(to, 1))]
          : [state];
      },
    };
    for (const id of names) {
      await start(id, { algorithm: { protocol }, isMessage: () => true });
      await advance(ms);
    }
    await advance(5_000);
    expect(arrived).toHaveLength(6);
  });

  test.each([500, 1_600, 2_700, 3_800, 4_500])(
    "if the leader of Bully as published returns after %i ms",
    { tags: ["long", "gate"] },
    async (ms) => {
      const { model: algorithm, isMessage } = registry["garcia-molina"]!;
      for (const id of names) await start(id, { algorithm, isMessage });
      await advance(5_000);
      const first = findLeader();
      await settle(first.close());
      await advance(ms);
      await start(first.nameOf(first.id), { algorithm, isMessage });
      for (let passed = 0; passed < 10_000; passed += 10) {
        await advance(10);
        expect(open.filter(({ reign }) => reign !== null).length).toBeLessThan(2);
      }
      expect(findLeader()).toBe(open.at(-1));
      expect(JSON.stringify(open.map(({ counters }) => counters))).not.toContain("too old");
    },
  );
});

describe("no leader", () => {
  test("is a warning until the processes have met, and then an error", async () => {
    const first = await start("a");
    await advance(20_000);
    expect([listCodes(errors), listCodes(warnings)]).toEqual([[], ["no-leader"]]);
    const others = [await start("b"), await start("c")];
    await advance(10_000);
    expect([first.leaderName, errors]).toEqual([expect.any(String), []]);
    await settle(Promise.all(others.map((other) => other.close())));
    await advance(20_000);
    expect(errors).toMatchObject([{ code: "no-leader", isFatal: false }]);
  });

  test("names the grantor of a lease, without which a majority is of no use", async () => {
    const { model: algorithm, isMessage } = registry["lease"]!;
    for (const id of ["2", "3"]) await start(id, { processes: [1, 2, 3], algorithm, isMessage });
    await advance(20_000);
    expect([errors, warnings[0]!.message]).toEqual([[], expect.stringContaining("nobody leads without process 1")]);
  });
});

test.each([
  ["the storage", { storage: { load: () => null, save: () => Promise.reject(new Error("full")) } }],
  [
    "the algorithm",
    {
      algorithm: {
        protocol: { ...registry["raft"]!.model.protocol, step: () => JSON.parse("{") },
        parameters: registry["raft"]!.model.parameters,
      },
      isMessage: () => true,
    },
  ],
])("An error of %s says that it has ended the election", async (_, options) => {
  const elector = await start("a", options);
  expect((await settle(elector.whenLeader())).outcome).toBeNull();
  expect(errors.map(({ isFatal }) => isFatal)).toEqual([true]);
});

test("A leader keeps its reign if each follower restarts as soon as the one before is ready", {
  tags: ["long", "gate"],
}, async () => {
  const disks = new Map(names.map((id) => [id, createMemoryStorage()]));
  for (const [id, storage] of disks) await start(id, { storage });
  await advance(3_000);
  const leader = findLeader();
  const { reign } = leader;
  for (const follower of open.filter((elector) => elector !== leader)) {
    const id = follower.nameOf(follower.id);
    await settle(follower.close());
    await advance(1_000);
    const restarted = await start(id, { storage: disks.get(id) });
    expect([restarted.isHealthy, restarted.isReady]).toEqual([true, false]);
    while (!restarted.isReady) await advance(10);
  }
  await advance(3_000);
  expect(leader.reign).toBe(reign);
});

describe("parameters", () => {
  test("are completed from the defaults, and a process that spells them out takes part, too", async () => {
    await start("a", { parameters: { leaderLease: true, preVote: undefined } });
    await start("b", { parameters: { ...hostParameters, leaderLease: true } });
    await start("c", { parameters: { leaderLease: true } });
    await advance(5_000);
    expect([epochs.length, errors]).toEqual([1, []]);
  });

  test.each([
    [{ priority: { c: 1 } }, "c"],
    [{ learners: ["a"], witnesses: ["c"] }, "b"],
  ])("name processes: with %j, %s leads", async (parameters, leader) => {
    for (const id of names) await start(id, { parameters });
    await advance(5_000);
    expect(open.map(({ leaderName }) => leaderName)).toEqual([leader, leader, leader]);
  });

  test.each([
    [{ priority: { d: 1 } }, 'parameters.priority names "d", which is no process\nGive one of a, b, c.'],
    [{ witnesses: ["A"] }, 'parameters.witnesses names "A"'],
    ["leaderLease", "parameters is no object"],
    [{ lease: true }, "there is no parameter lease"],
  ])("%j are refused", async (parameters, message) => {
    await expect(start("a", { parameters })).rejects.toThrow(message);
  });
});
