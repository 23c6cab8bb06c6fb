/** The portable host over a broker in memory, on a virtual clock. */
import fc from "fast-check";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { journalOf, journalsOf, validated } from "../../../model/cli/cluster/validate.ts";
import { Bus, createMemoryStorage, seedRandom } from "../test/bus.ts";
import { createElector, type DefaultPortableOptions, type Elector, type HostError, overMessages } from "./index.ts";

const names = ["a", "b", "c"];
let bus: Bus;
let open: Elector[];
let errors: HostError[];
/** Every reign so far. */
let reigns: { readonly epoch: number; readonly elector: Elector }[];

const advance = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);
const findLeaders = (): readonly Elector[] => open.filter(({ reign }) => reign !== null);
const listErrors = (code: string): readonly string[] => errors.flatMap((e) => (e.code === code ? e.message : []));
const pickAlgorithm = (name: string): object => ({
  algorithm: registry[name]!.model,
  isMessage: registry[name]!.isMessage,
});

function reset(seed: number): void {
  [bus, open, errors, reigns] = [new Bus(), [], [], []];
  vi.spyOn(Math, "random").mockImplementation(seedRandom(seed));
}

async function start(id: string | number, more: object = {}): Promise<Elector> {
  const onError = (error: unknown): unknown => errors.push(error as HostError);
  const options = { id, processes: names, transport: bus.connect(), storage: createMemoryStorage(), onError, ...more };
  const elector = await createElector(options as DefaultPortableOptions);
  elector.on("leader", ({ epoch = 0 }) => reigns.push({ epoch, elector }));
  open.push(elector);
  return elector;
}

async function close(...electors: readonly Elector[]): Promise<void> {
  let isClosed = false;
  void Promise.all(electors.map((elector) => elector.close())).then(() => (isClosed = true));
  for (let ms = 0; !isClosed && ms < 2_000; ms += 10) await advance(10);
  expect(isClosed).toBe(true);
}

function expectOneLeaderPerEpoch(): void {
  expect(new Set(reigns.map(({ epoch }) => epoch)).size).toBe(reigns.length);
}

beforeEach(() => {
  vi.useFakeTimers();
  reset(1);
});
afterEach(async () => {
  await close(...open);
  await advance(100);
  const left = [vi.getTimerCount() - bus.inFlight, bus.listeners.size];
  vi.useRealTimers();
  vi.restoreAllMocks();
  expect(left).toEqual([0, 0]);
});

describe("an election over messages", () => {
  test("runs the work of one leader, hands over at close, and writes logs that are valid", {
    tags: "long",
  }, async () => {
    const logs = new Map<string, string>();
    const appendLog = (name: string, line: string): unknown => logs.set(name, (logs.get(name) ?? "") + line);
    const seen: string[] = [];
    for (const id of names) {
      const elector = await start(id, { storage: { ...createMemoryStorage(), appendLog }, firstEpoch: 0 });
      void elector.lead(({ signal }) => {
        seen.push("begin");
        return new Promise((resolve) => signal.addEventListener("abort", () => resolve(void seen.push("end"))));
      });
    }
    await advance(5_000);
    await close(findLeaders()[0]!);
    await advance(100);
    expect([seen, errors]).toEqual([["begin", "end", "begin"], []]);
    await close(...open);
    const journals = journalsOf([...logs].map(([name, text]) => journalOf(name, text, false)));
    const { deviation, judgements, leaders } = validated(registry["raft-production"]!.model, journals);
    expect([deviation, judgements.filter(({ isKept }) => isKept === false)]).toEqual([null, []]);
    expect(leaders.length).toBeGreaterThanOrEqual(2);
  });

  test.each([1, 2, 3, 4, 5])(
    "survives loss, repetition, reordering and restarts: seed %d",
    { tags: "long" },
    async (seed) => {
      reset(seed);
      const copies = (): number => (Math.random() < 0.1 ? 0 : Math.random() < 0.1 ? 2 : 1);
      bus.delays = () => Array.from({ length: copies() }, () => Math.random() * (Math.random() < 0.1 ? 400 : 3));
      const storages = new Map(names.map((id) => [id, createMemoryStorage()]));
      for (const [id, storage] of storages) await start(id, { storage });
      for (const [i, id] of names.entries()) {
        await advance(8_000);
        await close(open[i]!);
        await start(id, { storage: storages.get(id) });
      }
      await advance(8_000);
      expect(reigns.length).toBeGreaterThan(1);
      bus.delays = () => [1];
      await advance(10_000);
      expect(findLeaders()).toHaveLength(1);
      expectOneLeaderPerEpoch();
    },
  );

  test("writes at the first start, so a primary of Viewstamped Replication that returns does not lead its view again", {
    tags: ["long", "gate"],
  }, async () => {
    const options = { ...pickAlgorithm("viewstamped"), processes: [1, 2, 3], firstEpoch: 0 };
    const storage = createMemoryStorage();
    const primary = await start(1, { ...options, storage });
    for (const id of [2, 3]) await start(id, options);
    await advance(3_000);
    expect(primary.reign?.epoch).toBe(0);
    await close(primary);
    await start(1, { ...options, storage });
    await advance(8_000);
    expect(findLeaders()).toHaveLength(1);
    expectOneLeaderPerEpoch();
  });

  test("ignores whatever else the network carries", { tags: "long" }, async () => {
    for (const id of names) await start(id);
    await advance(5_000);
    const [leader] = findLeaders();
    const part = fc.oneof(fc.constantFrom("a", "b", "c", null, 1), fc.jsonValue({ maxDepth: 1 }));
    const packet = fc.tuple(part, fc.constantFrom(...names), fc.string(), fc.constant(null), fc.nat(), fc.json());
    const texts = fc.oneof(
      fc.string(),
      fc.json(),
      fc.oneof(packet, fc.array(part)).map((all) => JSON.stringify(all)),
    );
    for (const text of fc.sample(texts, { seed: 1, numRuns: 300 })) bus.messages.send("a", text);
    await advance(1_000);
    expect([findLeaders(), errors]).toEqual([[leader], []]);
    expect(open[0]!.counters.refused.garbage).toBeGreaterThan(0);
  });

  test("reports a network that fails once, and continues when it works again", { tags: ["long", "gate"] }, async () => {
    let isDown = true;
    const send = async (to: string, text: string): Promise<unknown> =>
      isDown ? Promise.reject(new Error("not connected")) : bus.messages.send(to, text);
    await start("a", { transport: overMessages({ ...bus.messages, send }) });
    await start("b");
    await start("c");
    await advance(4_000);
    isDown = false;
    await advance(8_000);
    expect(listErrors("transport")).toEqual([expect.stringContaining("the transport fails: not connected")]);
    expect(findLeaders()).toHaveLength(1);
  });

  test("reports a transport that throws, and connects again", async () => {
    const transport = bus.connect();
    let failures = 3;
    const connect = (to: string) => (failures-- > 0 ? JSON.parse("{") : transport.connect(to));
    await start(1, { processes: [1, 2], transport: { ...transport, mayHaveTwin: false, connect } });
    await start(2, { processes: [1, 2] });
    await advance(8_000);
    expect([listErrors("transport").length, findLeaders().length]).toEqual([1, 1]);
  });
});

describe("two processes with one id that start together", () => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8])(
    "never take part together, and one of them stays: seed %d",
    { tags: "long" },
    async (seed) => {
      reset(seed);
      bus.delays = () => [Math.random() * 2];
      const [, one, other] = await Promise.all(["a", "b", "b", "c"].map((id) => start(id)));
      await advance(20_000);
      expect(listErrors("duplicate")[0]).toMatch(/^another program answers at the address of process b\n/);
      expect([one!.counters.sent > 0, other!.counters.sent > 0].sort()).toEqual([false, true]);
      expect(findLeaders()).toHaveLength(1);
      expectOneLeaderPerEpoch();
    },
  );

  test("are told apart by a third one, even with the same incarnation", async () => {
    const begin = (id: number) => start(id, { processes: [1, 2], transport: { ...bus.connect(), mayHaveTwin: false } });
    await Promise.all([1, 1, 2].map(begin));
    await advance(5_000);
    expect(listErrors("duplicate")).toEqual([expect.stringContaining("the same process runs already")]);
    expect(findLeaders()).toHaveLength(1);
  });
});

test.each(["connect", "send"])(
  "After a removal, %s may fail for the name that it no longer knows",
  { tags: ["long", "gate"] },
  async (method) => {
    const storages = names.map(() => createMemoryStorage());
    const electors = await Promise.all(names.map((id, i) => start(id, { storage: storages[i] })));
    await advance(10_000);
    await close(...electors);
    const fail = vi.fn((): never => {
      throw new TypeError("no address");
    });
    const receivers = new Set<(text: string) => void>();
    for (const [i, id] of ["a", "b"].entries()) {
      const own = overMessages({
        async send(to, text) {
          if (to === "c") fail();
          for (const receive of receivers) receive(text);
        },
        listen(receive) {
          receivers.add(receive);
          return () => receivers.delete(receive);
        },
      });
      const connect = (to: string) => (to === "c" && method === "connect" ? fail() : own.connect(to));
      await start(id, { processes: ["a", "b"], storage: storages[i], transport: { ...own, connect } });
    }
    await advance(10_000);
    expect(fail).toHaveBeenCalled();
    expect([findLeaders().length, errors]).toEqual([1, []]);
  },
);

test("If send cannot answer a new process, that is an error", async () => {
  const send = (to: string, text: string): unknown =>
    to === "a" ? bus.messages.send(to, text) : Promise.reject(new Error(`no topic for ${to}`));
  await start("a", { processes: ["a"], transport: overMessages({ ...bus.messages, send }) });
  await start("b");
  await advance(5_000);
  expect(listErrors("transport")).toEqual([expect.stringContaining("no topic for b")]);
});

test.each([true, undefined])(
  "With connectsToAll: %s, a leader calls a missing lower number or not",
  { tags: ["long", "gate"] },
  async (isSet) => {
    const called = new Set<string>();
    const first = await start(1, { processes: [1, 2, 3] });
    for (const id of [2, 3]) {
      const transport = bus.connect();
      const connect = (to: string) => called.add(to) && transport.connect(to);
      await start(id, { processes: [1, 2, 3], transport: { ...transport, connect, connectsToAll: isSet! } });
    }
    await advance(3_000);
    await close(first);
    called.clear();
    await advance(30_000);
    expect([findLeaders().length, called.has("1")]).toEqual([1, isSet === true]);
  },
);

describe("the order of names", () => {
  const listSelfFirst = (id: string): readonly string[] => [id, ...names.filter((name) => name !== id)];

  test.each(["viewstamped", "lease", "stoller", "token-ring"])(
    "that differs gives %s no leader, and an error",
    async (name) => {
      for (const id of names) await start(id, { ...pickAlgorithm(name), processes: listSelfFirst(id) });
      await advance(10_000);
      expect(reigns).toEqual([]);
      expect(listErrors("order")).toHaveLength(6);
      expect(listErrors("order")).toContainEqual(
        expect.stringContaining("than process b: a, b, c here; b, a, c there"),
      );
    },
  );

  test.each(["viewstamped", "lease", "stoller", "token-ring"])(
    "of a majority counts with %s",
    { tags: ["long", "gate"] },
    async (name) => {
      for (const id of names)
        await start(id, { ...pickAlgorithm(name), processes: id === "c" ? listSelfFirst(id) : names });
      await advance(15_000);
      expect(reigns.length).toBeGreaterThan(0);
      expect(open[2]!.counters.sent).toBe(0);
    },
  );

  const stranger = { ...registry["omni-paxos"]!.model.protocol, name: "raft", hostRequirements: undefined };

  test("is checked for another protocol that is called raft, and declares nothing", async () => {
    const algorithm = { ...registry["omni-paxos"]!.model, protocol: stranger };
    for (const id of names)
      await start(id, { ...pickAlgorithm("omni-paxos"), algorithm, processes: listSelfFirst(id) });
    await advance(5_000);
    expect([listErrors("order").length, findLeaders().length]).toEqual([6, 0]);
  });

  test.each([
    ["wraps Raft, and declares nothing", { hostRequirements: undefined }, 6],
    ["is a renamed copy of Raft", { name: "mine" }, 6],
    ["declares that it needs nothing", { name: "mine", hostRequirements: () => ({ needs: [], lacks: [] }) }, 0],
    ["declares that it needs one order", { hostRequirements: () => ({ needs: ["one order"], lacks: [] }) }, 6],
    ["is a copy of Raft with its name", {}, 0],
  ])("is checked or not for a protocol that %s", async (_, changes, refusals) => {
    const algorithm = { ...registry["raft"]!.model, protocol: { ...registry["raft"]!.model.protocol, ...changes } };
    for (const id of names) await start(id, { ...pickAlgorithm("raft"), algorithm, processes: listSelfFirst(id) });
    await advance(5_000);
    expect([listErrors("order").length, findLeaders().length]).toEqual([refusals, refusals === 0 ? 1 : 0]);
  });

  test.each([{ needs: ["one-order"], lacks: [] }, { needs: [] }, null])(
    "cannot be declared as %j",
    async (declared) => {
      const protocol = { ...registry["raft"]!.model.protocol, hostRequirements: () => declared };
      await expect(start("a", { ...pickAlgorithm("raft"), algorithm: { protocol } })).rejects.toThrow(
        /hostRequirements of raft returns (needs|lacks): .*\nGive a list/,
      );
    },
  );

  test("does not matter to the default algorithm", async () => {
    for (const id of names) await start(id, { processes: listSelfFirst(id) });
    await advance(5_000);
    expect([findLeaders().length, errors]).toEqual([1, []]);
  });

  test("that changes in one process keeps this one out", async () => {
    const storage = createMemoryStorage();
    for (const id of names) await start(id, { ...pickAlgorithm("stoller"), ...(id === "c" ? { storage } : {}) });
    await advance(5_000);
    await close(open[2]!);
    const changed = await start("c", { ...pickAlgorithm("stoller"), storage, processes: listSelfFirst("c") });
    await advance(10_000);
    expect([changed.counters.sent, findLeaders().length]).toEqual([0, 1]);
  });
});

describe("from five processes to three", () => {
  test.each([1, 2, 3, 4])(
    "there is one leader after each restart, and the logs are valid: seed %d",
    { tags: "long" },
    async (seed) => {
      reset(seed);
      const logs = new Map<string, string>();
      const appendLog = (name: string, line: string): unknown => logs.set(name, (logs.get(name) ?? "") + line);
      const storages = new Map([...names, "d", "e"].map((id) => [id, { ...createMemoryStorage(), appendLog }]));
      for (const [id, storage] of storages) await start(id, { storage, processes: [...storages.keys()] });
      await advance(5_000);
      await close(...open.slice(3));
      for (const [i, id] of names.entries()) {
        await close(open[i]!);
        await start(id, { storage: storages.get(id) });
        await advance(6_000);
        expect(findLeaders()).toHaveLength(1);
      }
      // Two of three are a majority now.
      await close(findLeaders()[0]!);
      await advance(5_000);
      expect([findLeaders().length, errors]).toEqual([1, []]);
      const epochs = reigns.map(({ epoch }) => epoch);
      expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b));

      await close(...open);
      const { model } = registry["raft-production"]!;
      const journals = journalsOf([...logs].map(([name, text]) => journalOf(name, text, false)));
      const { deviation, judgements } = validated(model, journals);
      expect([deviation, judgements.filter(({ isKept }) => isKept === false)]).toEqual([null, []]);
      expect(judgements).toContainEqual(expect.objectContaining({ claim: "one leader per epoch", isKept: true }));
      // If all leaders had the same epoch, the check across the lists would fail.
      const leadership: typeof model.protocol.leadership = (cluster, state) => ({
        ...model.protocol.leadership(cluster, state),
        epoch: 1,
      });
      const broken = validated({ ...model, protocol: { ...model.protocol, leadership } }, journals);
      expect(broken.judgements).toContainEqual(
        expect.objectContaining({ claim: "one leader per epoch", isKept: false }),
      );
    },
  );
});

test.each(["raft", "paxos", "omni-paxos", "lease"])(
  "%s grows from three processes to five and shrinks again, with valid logs",
  { tags: "long" },
  async (name) => {
    const logs = new Map<string, string>();
    const appendLog = (file: string, line: string): unknown => logs.set(file, (logs.get(file) ?? "") + line);
    const five = [...names, "d", "e"];
    const storages = new Map(five.map((id) => [id, { ...createMemoryStorage(), appendLog }]));
    const running = new Map<string, Elector>();
    const restart = async (ids: readonly string[], processes: readonly string[]): Promise<void> => {
      for (const id of ids) {
        if (running.has(id)) await close(running.get(id)!);
        running.set(id, await start(id, { ...pickAlgorithm(name), storage: storages.get(id), processes }));
        await advance(500);
      }
      await advance(8_000);
      expect(findLeaders()).toHaveLength(1);
    };
    await restart(names, names);
    await restart(["d", "e", ...names], five);
    await close(running.get("d")!, running.get("e")!);
    await restart(names, names);
    await close(...open);
    // With Paxos, a process may lead its epoch again after a restart.
    const owners = new Map(reigns.map(({ epoch, elector }) => [epoch, elector.id]));
    expect(reigns.filter(({ epoch, elector }) => owners.get(epoch) !== elector.id)).toEqual([]);
    const journals = journalsOf([...logs].map(([file, text]) => journalOf(file, text, false)));
    const { deviation, judgements } = validated(registry[name]!.model, journals);
    expect([deviation, judgements.filter(({ isKept }) => isKept === false).map(({ claim }) => claim)]).toEqual([
      null,
      [],
    ]);
  },
);

describe("a storage", () => {
  test("that cannot save ends the process, and says so", async () => {
    const save = (): Promise<void> => Promise.reject(new Error("quota exceeded"));
    const elector = await start("a", { processes: ["a"], storage: { ...createMemoryStorage(), save } });
    await advance(5_000);
    expect([elector.reign, errors.map(({ message }) => message)]).toEqual([
      null,
      ["the storage of process a cannot be written: quota exceeded"],
    ]);
  });

  test("whose log fails says so once, and the election continues", async () => {
    const appendLog = (): Promise<void> => Promise.reject(new Error("quota exceeded"));
    const elector = await start("a", { processes: ["a"], storage: { ...createMemoryStorage(), appendLog } });
    await advance(5_000);
    expect([elector.reign !== null, errors.map(({ code }) => code)]).toEqual([true, ["log"]]);
  });

  test("of another process is refused", async () => {
    const storage = createMemoryStorage();
    await start("a", { storage });
    await advance(2_000);
    await expect(start("b", { storage })).rejects.toMatchObject({ code: "disk-foreign" });
  });
});

test.each([
  ["option", { processes: { a: "x" } }, /processes is no list of names/],
  ["option", { processes: ["a", "a"] }, /processes names a twice/],
  ["option", { processes: ["b"] }, /id is a, and processes names b/],
  ["option", { transport: undefined }, /transport lacks listen, connect or close/],
  ["option", { storage: {} }, /storage lacks load or save/],
  ["disk-damaged", { storage: { ...createMemoryStorage(), text: "{}" } }, /the storage of process a is damaged/],
  ["disk-unreadable", { storage: { ...createMemoryStorage(), load: () => ({}) } }, /returns no string/],
  ["disk-unreadable", { storage: { ...createMemoryStorage(), load: () => JSON.parse("{") } }, /cannot be read/],
])("an elector is refused with the code %s: case %#", async (code, change, message) => {
  await expect(start("a", change)).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
});
