/** Runners whose lists, parameters or ticks differ. */
import { setImmediate as settle } from "node:timers/promises";
import { describe, expect, test, vi } from "vitest";
import { registry } from "../../../../model/catalogue/registry.ts";
import type { HostRequirements } from "../../../../spec/host-requirements.ts";
import type { Protocol } from "../../../../spec/protocol.ts";
import { chances } from "../../memory/agenda.ts";
import { formatLetter, parseLetter } from "../../runner/letters.ts";
import { Runners } from "../runners.ts";
import { requirementsByName } from "./requirements.ts";

const all = [1, 2, 3];
const five = [1, 2, 3, 4, 5];
const putFirst = (self: number): number[] => [self, ...all.filter((other) => other !== self)];
const deploy = (name: string): Runners => new Runners(registry[name]!.model.protocol);

async function startRing(): Promise<Runners> {
  const runners = deploy("token-ring");
  for (const self of all) await runners.start(self, all);
  runners.pass(10);
  expect(runners.leaders).toEqual([2]);
  return runners;
}

describe.each(Object.keys(registry))("%s", (name) => {
  const { needs, lacks } = requirementsByName[name]!;

  if (!needs.includes("one order")) {
    test("elects with [self, ...peers]", async () => {
      const runners = deploy(name);
      for (const self of all) await runners.start(self, putFirst(self));
      runners.pass(30);
      expect([runners.leaders.length, runners.listWarnings("order")]).toEqual([1, []]);
    });
    return;
  }

  if (needs.includes("every message")) {
    test("elects if each list begins with its own process and describes the same ring", async () => {
      const runners = deploy(name);
      for (const self of all) await runners.start(self, [...all.slice(self - 1), ...all.slice(0, self - 1)]);
      runners.pass(30);
      expect([runners.leaders.length, runners.listWarnings("order").length]).toEqual([1, 0]);
    });

    test("has no leader if the lists describe different rings", async () => {
      const runners = deploy(name);
      for (const self of all) await runners.start(self, putFirst(self));
      runners.pass(30);
      expect([runners.reigns, runners.listWarnings("order").length]).toEqual([[], 4]);
    });

    test("elects if each process reaches only its neighbours", async () => {
      const runners = deploy(name);
      const steps = name === "hirschberg-sinclair" ? [1, 6] : [1];
      const seven = [1, 2, 3, 4, 5, 6, 7];
      runners.loses = (from, to) => !steps.includes((to - from + 7) % 7);
      for (const self of seven) await runners.start(self, seven);
      runners.pass(30);
      expect([runners.leaders.length, runners.listWarnings("no-leader")]).toEqual([1, []]);
    });
    return;
  }

  test("has no leader with [self, ...peers], until the lists are corrected", async () => {
    const runners = deploy(name);
    for (const self of all) await runners.start(self, putFirst(self));
    runners.pass(45);
    expect(runners.reigns).toEqual([]);
    expect(runners.listWarnings("order")).toHaveLength(6);
    expect(runners.listWarnings("no-leader")).toHaveLength(3);

    for (const self of all) await runners.start(self, all);
    runners.pass(30);
    expect(runners.leaders).toHaveLength(1);
  });

  if (lacks.includes("failover")) return;

  test("elects among the majority that has one order", async () => {
    const runners = deploy(name);
    for (const self of [3, 2, 1]) await runners.start(self, self === 3 ? putFirst(3) : all);
    runners.pass(60);
    expect(runners.leaders).toHaveLength(1);
    expect([runners.findLeaderOf(3), runners.reigns.filter(({ leader }) => leader === 3)]).toEqual([null, []]);
  });
});

test("The warnings name both lists, and the processes that are missing", async () => {
  const runners = deploy("token-ring");
  await runners.start(1, all);
  await runners.start(2, [2, 1, 3]);
  await runners.start(3, [1, 2, 3, 4]);
  runners.pass(100);
  const ofFirst = runners.warnings.filter(({ message }) => message.startsWith("process 1 "));
  expect(ofFirst.map(({ code, message }) => `${code}: ${message.split("\n")[0]}`)).toEqual([
    "order: process 1 lists the processes in another order than process 2: 1, 2, 3 here; 2, 1, 3 there",
    "members: process 1 lists other processes than process 3: 1, 2, 3 here; 1, 2, 3, 4 there",
    "no-leader: process 1 takes no part until more processes have its list and settings: 1, 2, 3",
  ]);
  expect(ofFirst[2]!.message).toContain("Start process 2, 3 with these");
});

test("Lost greetings are repeated", async () => {
  const runners = deploy("token-ring");
  runners.loses = () => true;
  for (const self of all) await runners.start(self, putFirst(self));
  runners.pass(0.5);
  runners.loses = () => false;
  runners.pass(10);
  expect([runners.reigns, runners.listWarnings("order").length]).toEqual([[], 6]);
});

describe.each(["stoller", "invitation", "token-ring"])("With equal lists, %s", (name) => {
  test.each([
    [[1], [1, 2]],
    [[1, 2], five],
  ])("elects among %j of %j", async (running, processes) => {
    const runners = deploy(name);
    for (const self of running) await runners.start(self, processes);
    runners.pass(60);
    expect([runners.leaders.length, runners.listWarnings("no-leader")]).toEqual([1, []]);
  });

  test("elects a process that restarts alone with another list", async () => {
    const runners = deploy(name);
    for (const self of all) await runners.start(self, all);
    runners.pass(30);
    for (const self of all) await runners.stop(self);
    await runners.start(1, five);
    runners.pass(60);
    expect(runners.leaders).toEqual([1]);
  });
});

test("A lone process waits two ticks until it has taken part once, and not after that", async () => {
  const runners = deploy("token-ring");
  const onLeader = vi.fn();
  for (const _start of [1, 2]) {
    await runners.start(1, all, { onLeader });
    runners.pass(1.9);
    expect(onLeader).not.toHaveBeenCalled();
  }
  runners.pass(0.2);
  expect(onLeader).toHaveBeenCalled();

  onLeader.mockClear();
  await runners.start(1, all, { onLeader });
  runners.pass(0.1);
  expect(onLeader).toHaveBeenCalled();
});

test.each([0.5, 1.99, 2, 2.01, 10])(
  "With [self, ...peers] and %d ticks between starts, only the first leads",
  async (gap) => {
    for (const starts of [all, [2, 3, 1], [3, 2, 1]]) {
      const runners = deploy("token-ring");
      for (const self of starts) {
        await runners.start(self, putFirst(self));
        runners.pass(gap);
      }
      runners.pass(45);
      expect(runners.reigns.filter(({ leader }) => leader !== starts[0])).toEqual([]);
      expect([runners.leaders, runners.listWarnings("order").length]).toEqual([[], 6]);
    }
  },
);

test("Processes that cannot reach each other lead in one epoch, until they meet", async () => {
  const runners = deploy("token-ring");
  runners.loses = () => true;
  for (const self of all) await runners.start(self, putFirst(self));
  runners.pass(10);
  expect(runners.reigns).toEqual(all.map((leader) => ({ leader, epoch: 7 })));
  runners.loses = () => false;
  runners.pass(10);
  expect([runners.leaders, runners.listWarnings("order").length]).toEqual([[], 6]);
});

test("With [self, ...peers], a token ring with one-way links has no leader", async () => {
  const runners = deploy("token-ring");
  runners.loses = (from, to) => to !== (from % 3) + 1;
  for (const self of all) await runners.start(self, putFirst(self));
  runners.pass(45);
  expect([runners.reigns, runners.listWarnings("order").length]).toEqual([[], 3]);
});

test("A minority elects again when the other list is corrected", async () => {
  const runners = deploy("token-ring");
  await runners.start(1, five);
  runners.pass(10);
  await runners.start(2, five.toReversed());
  runners.pass(10);
  expect(runners.leaders).toEqual([]);
  await runners.start(2, five);
  runners.pass(30);
  expect(runners.leaders).toHaveLength(1);
});

describe("Without the guard, stoller with [self, ...peers]", () => {
  const unguarded: Protocol = {
    ...registry["stoller"]!.model.protocol,
    hostRequirements: () => ({ needs: [], lacks: [] }),
  };

  test("has two leaders in one epoch after a crash", async () => {
    const runners = new Runners(unguarded);
    for (const self of all) await runners.start(self, putFirst(self));
    runners.pass(10);
    await runners.stop(3);
    runners.pass(10);
    expect(runners.reigns).toEqual([3, 2].map((leader) => ({ leader, epoch: 3 })));
  });

  test.each([
    ["follows the wrong leader permanently after one slow message", putFirst, 2],
    ["would follow the right leader with one list", () => all, 3],
  ])("%s", async (_title, listOf, followed) => {
    const runners = new Runners(unguarded);
    const announcements: string[] = [];
    const send = (to: number, text: string): void => {
      if (to === 1 && text.includes('"Leader"')) announcements.push(text);
      else runners.running.get(to)?.receive(text);
    };
    for (const self of [1, 2]) await runners.start(self, listOf(self), { send });
    runners.pass(1.1);
    await runners.start(3, listOf(3), { send });
    runners.pass(0.1);
    expect(announcements).toHaveLength(2);
    for (const text of announcements) runners.running.get(1)!.receive(text);
    runners.pass(100);
    expect([runners.leaders, runners.findLeaderOf(1)]).toEqual([[3], followed]);
  });
});

test("A new order waits for every process of the old order that it hears", async () => {
  const runners = await startRing();
  for (const self of [1, 3, 1]) await runners.start(self, [3, 2, 1]);
  runners.pass(30);
  expect(runners.leaders).toEqual([]);
  await runners.start(2, [3, 2, 1]);
  runners.pass(30);
  expect(runners.leaders).toHaveLength(1);
});

test("A message carries the list only until its receiver has shown the same one", async () => {
  const runners = deploy("token-ring");
  const orders: unknown[] = [];
  const send = (to: number, text: string): void => {
    const { order, message } = parseLetter(text)!;
    if (to === 2 && message !== undefined) orders.push(order);
    runners.running.get(to)?.receive(text);
  };
  await runners.start(1, all, { send });
  runners.pass(10);
  expect(orders.at(-1)).toEqual(all);
  await runners.start(2, all);
  runners.pass(10);
  expect(orders.at(-1)).toBe("same");
  await runners.start(3, all);
  await runners.start(2, putFirst(2));
  runners.pass(10);
  expect([orders.at(-1), runners.leaders]).toEqual([all, [1]]);
});

test("A message for an earlier start with another list does not count towards the majority", async () => {
  const runners = deploy("token-ring");
  const onLeader = vi.fn();
  await runners.start(1, all, { onLeader });
  const address = { protocol: "token-ring", from: 2, incarnation: 5, to: 1 };
  const message = { type: "heartbeat", generation: 1 };
  runners.running.get(1)!.receive(formatLetter({ ...address, toIncarnation: 0, order: "same", message }));
  expect(onLeader).not.toHaveBeenCalled();
  runners.running.get(1)!.receive(formatLetter({ ...address, toIncarnation: 1, order: "same", message }));
  expect(onLeader).toHaveBeenCalled();
});

test("A shorter list does not wait for the process that it has removed", async () => {
  const runners = await startRing();
  await runners.stop(2);
  for (const self of [1, 3]) await runners.start(self, [1, 3]);
  runners.pass(30);
  expect(runners.leaders).toHaveLength(1);
});

test("A leader gives up when a majority has another order, also after a restart, and returns with them", async () => {
  const runners = await startRing();
  await runners.start(1, [3, 2, 1]);
  runners.pass(10);
  expect(runners.leaders).toEqual([2]);
  await runners.start(3, [3, 2, 1]);
  runners.pass(0.1);
  expect(runners.leaders).toEqual([]);

  runners.loses = () => true;
  await runners.start(2, all);
  runners.pass(30);
  expect(runners.leaders).toEqual([]);
  runners.loses = () => false;
  await runners.start(1, all);
  runners.pass(30);
  expect(runners.leaders).toHaveLength(1);
});

test("The candidates of a lease need not reach each other", async () => {
  const runners = deploy("lease");
  runners.loses = (from, to) => from !== 1 && to !== 1;
  for (const self of [1, 2, 3, 4, 5]) await runners.start(self, [1, 2, 3, 4, 5]);
  runners.pass(45);
  expect([runners.leaders.length, runners.warnings]).toEqual([1, []]);
});

test.each(["lease", "record-lease"])("A candidate of %s lists only itself and the first process", async (name) => {
  const runners = deploy(name);
  await runners.start(1, [1, 2, 3, 4, 5]);
  await runners.start(4, [1, 4]);
  runners.pass(45);
  expect([runners.leaders, runners.warnings]).toEqual([[4], []]);
});

test("Two groups with different first processes stop when they meet", async () => {
  const runners = deploy("lease");
  for (const self of [1, 2, 3, 4]) await runners.start(self, self % 2 === 1 ? [1, 2, 3, 4] : [2, 1, 3, 4]);
  runners.pass(45);
  expect(runners.leaders).toEqual([]);
});

test("With random lists, losses, restarts and slow writes, only one order has leaders", async () => {
  let elections = 0;
  for (let seed = 1; seed <= 12; seed++) {
    const chance = chances(seed);
    const lists = all.map(() => putFirst(1 + Math.floor(2.5 * chance())));
    const disks = new Map<number, string>();
    const runners = deploy("token-ring");
    runners.loses = () => chance() < 0.4;
    for (let round = 0; round < 100; round++) {
      for (const self of all.filter(() => round === 0 || chance() < 0.03)) {
        const save = async (text: string): Promise<void> => void disks.set(self, text);
        await runners.start(self, lists[self - 1]!, { storage: { load: () => disks.get(self) ?? null, save } });
      }
      await settle();
      runners.pass(0.3);
    }
    const orders = new Set(runners.reigns.map(({ leader }) => lists[leader - 1]!.join()));
    expect(orders.size, `seed ${seed}`).toBeLessThanOrEqual(1);
    elections += orders.size;
  }
  expect(elections).toBeGreaterThan(5);
});

describe("A user's protocol", () => {
  /** The first process of the list leads at once. */
  function define(needs?: HostRequirements["needs"], hear = vi.fn()): Protocol {
    return {
      name: "first",
      init: () => false,
      step({ self, processes }, _state, event) {
        hear(event);
        return [self === processes[0]];
      },
      durable: () => null,
      leadership: ({ self }, leads) => ({ leader: leads ? self : null, epoch: 1 }),
      timers: () => ({ unused: 1 }),
      ...(needs && { hostRequirements: () => ({ needs, lacks: [] }) }),
    };
  }

  test("that states no needs has no leader beside another list", async () => {
    const runners = new Runners(define());
    for (const self of [1, 2]) await runners.start(self, putFirst(self));
    runners.pass(10);
    expect([runners.reigns, runners.listWarnings("order").length]).toEqual([[], 2]);
  });

  test("that needs one order takes no part beside a process that shows no list", async () => {
    const runners = new Runners(define(["one order"]));
    await runners.start(3, all, { protocol: define([]) });
    for (const self of [2, 1]) {
      await runners.start(self, all);
      runners.pass(10);
    }
    expect(runners.reigns).toEqual([]);
    expect(runners.listWarnings("version")).toHaveLength(2);
    await runners.start(3, all);
    runners.pass(3);
    expect(runners.leaders).toEqual([1]);
  });

  test("that needs one order waits for a majority once it has met another list", async () => {
    const runners = new Runners(define(["one order"]));
    for (const self of [1, 2]) await runners.start(self, putFirst(self));
    runners.pass(10);
    expect(runners.reigns).toEqual([]);
    await runners.start(3, all);
    runners.pass(1);
    expect(runners.leaders).toEqual([1]);
  });

  test("gets the requests and the recent messages of its wait, and none from another list", async () => {
    const hear = vi.fn();
    const runners = new Runners(define(["one order"], hear));
    await runners.start(1, five);
    const { receive, request } = runners.running.get(1)!;
    const post = (from: number, message: string, order = five, incarnation = 5): void =>
      receive(formatLetter({ protocol: "first", from, incarnation, to: 1, toIncarnation: null, order, message }));
    request("early");
    post(4, "foreign", five.toReversed());
    post(2, "old");
    runners.pass(6);
    post(2, "recent");
    post(2, "from before its restart", five.toReversed(), 4);
    post(4, "foreign", five.toReversed());
    expect(hear).not.toHaveBeenCalled();
    post(3, "last");
    post(4, "foreign", five.toReversed());
    const events = hear.mock.calls.map(([{ type, message, request }]) => message ?? request ?? type);
    expect(events).toEqual(["start", "recent", "last", "early"]);
  });
});

test.each([
  ["lease", 2, 0],
  ["bully", 2, 0],
  ["raft", 0, 1],
])("With different ticks, two runners of %s give %i warnings, and have %i leaders", async (name, warnings, leaders) => {
  const runners = deploy(name);
  await runners.start(1, [1, 2]);
  await runners.start(2, [1, 2], { tickMs: 110 });
  runners.pass(30);
  expect([runners.listWarnings("tick").length, runners.leaders.length]).toEqual([warnings, leaders]);
});

test("A lease goes on without a candidate that has another tick", async () => {
  const runners = deploy("lease");
  await runners.start(1, five);
  await runners.start(2, five, { tickMs: 110 });
  await runners.start(3, five);
  runners.pass(30);
  expect(runners.reigns.map(({ leader }) => leader)).toEqual([3]);
});

describe("Runners with other members", () => {
  test("do not elect beside a single process that does not list them", async () => {
    const runners = deploy("raft");
    await runners.start(1, [1]);
    runners.pass(10);
    for (const self of [2, 3]) await runners.start(self, all);
    runners.pass(30);
    expect([runners.reigns, runners.listWarnings("members").length]).toEqual([[{ leader: 1, epoch: 1 }], 2]);
    await runners.start(1, all);
    runners.pass(30);
    expect([runners.leaders.length, runners.reigns.length]).toEqual([1, 2]);
  });

  test("do not elect although each list has a majority", async () => {
    const runners = deploy("raft");
    for (const self of all) await runners.start(self, all);
    runners.pass(10);
    for (const self of [3, 4, 5]) await runners.start(self, five);
    runners.pass(60);
    expect([runners.leaders.length, runners.reigns.filter(({ leader }, at) => at > 0 && leader > 2)]).toEqual([1, []]);
  });

  test("do not keep a process of the running majority out after its restart", async () => {
    const runners = deploy("raft");
    for (const self of [1, 2]) await runners.start(self, all);
    runners.pass(10);
    await runners.start(3, five);
    await runners.start(1, all);
    runners.pass(30);
    expect(runners.leaders).toHaveLength(1);
  });
});

describe("Parameters", () => {
  async function elect(
    name: string,
    find: (self: number) => object,
    listOf = (_self: number) => all,
  ): Promise<Runners> {
    const runners = deploy(name);
    for (const self of all) {
      const processes = listOf(self);
      await runners.start(self, processes, { cluster: { self, processes, parameters: find(self) } });
    }
    runners.pass(30);
    return runners;
  }

  test("that differ keep the minority out, and the warning shows no value", async () => {
    const runners = await elect("raft-production", (self) => (self === 3 ? { learners: [1, 2] } : {}));
    expect([runners.leaders.length, runners.findLeaderOf(3)]).toEqual([1, null]);
    expect(runners.reigns.filter(({ leader }) => leader === 3)).toEqual([]);
    expect(runners.listWarnings("parameters")[0]).toMatch(
      /^process \d has another parameter learners than process \d\n/,
    );
  });

  test.each<readonly [string, (self: number) => object]>([
    ["paxos", (self) => (self === 1 ? { backOff: true } : {})],
    ["raft", (self) => ({ log: { [self]: { term: 1, index: self } } })],
    ["raft-log", (self) => ({ maxEntries: self })],
  ])("of %s may differ in what is a default, or belongs to one process", async (name, find) => {
    const runners = await elect(name, find);
    expect([runners.leaders.length, runners.warnings]).toEqual([1, []]);
  });

  test("with which raft-log changes its voters allow different lists", async () => {
    const parameters = { membership: "joint", voters: all };
    const runners = await elect(
      "raft-log",
      () => parameters,
      (self) => (self === 1 ? five : all),
    );
    expect([runners.leaders.length, runners.warnings]).toEqual([1, []]);
  });
});

test.each([{ order: 3 }, { order: [null] }, { tickMs: "1" }, { members: 3 }, { parameters: null }, { floor: "1" }])(
  "A text with %j is no letter",
  (fields) => {
    const letter = { runner: 1, protocol: "lease", from: 1, incarnation: 1, to: 2, toIncarnation: null };
    expect(parseLetter(JSON.stringify(letter))).not.toBeNull();
    expect(parseLetter(JSON.stringify({ ...letter, ...fields }))).toBeNull();
  },
);
