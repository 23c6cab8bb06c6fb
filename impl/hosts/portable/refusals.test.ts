/** Processes that refuse each other never have a leader each. */
import { describe, expect, test } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { journalOf, journalsOf, validated } from "../../../model/cli/cluster/validate.ts";
import { createMemoryStorage } from "../test/bus.ts";
import { advance, Fleet, upTo } from "../test/fleet.ts";
import { NamedCluster, names } from "../test/named-cluster.ts";
import { withoutGreeting, withoutTerm } from "../test/other-version.ts";
import { standard } from "./standard.ts";

const three = upTo(3);
const pick = (name: string): object => ({ algorithm: registry[name]!.model });

/** A fleet whose works end at once, so that `mostWorks` counts the leaders. */
function createFleet(): Fleet {
  return Object.assign(new Fleet(), { windDownMs: 0 });
}

describe.for([
  ["has another greeting", withoutGreeting],
  ["names no tick", withoutTerm("tickMs")],
] as const)("Beside a process that %s", ([, rewrite]) => {
  test.for(["raft", "paxos", "bully", "token-ring"])(
    "a fixed list of %s stays out until that process is replaced",
    { tags: "long" },
    async (name) => {
      const fleet = createFleet();
      await fleet.start(three, three, pick(name));
      await fleet.whenReady(three);
      await fleet.stop(...three);
      fleet.rewrites.set(3, rewrite);
      await fleet.start([3], three, pick(name));
      await advance(5_000);
      const leaders: number[] = [];
      for (const id of [1, 2]) {
        await fleet.start([id], three, pick(name));
        fleet.at(id).on("leader", () => leaders.push(id));
        await advance(20_000);
      }
      expect([leaders, fleet.at(1).counters.received, fleet.at(2).counters.received]).toEqual([[], 0, 0]);
      expect(fleet.errors).toContainEqual(expect.stringContaining("process 1 does not understand process 3"));
      fleet.rewrites.clear();
      await fleet.start([3], three, pick(name));
      await advance(15_000);
      expect([fleet.leaders.length, three.every((id) => fleet.at(id).isReady)]).toEqual([1, true]);
    },
  );

  test("agreed voters elect with their own majority", async () => {
    const fleet = createFleet();
    await fleet.found(three, 1);
    await fleet.stop(...three);
    fleet.rewrites.set(3, rewrite);
    await fleet.start(three, three);
    await advance(15_000);
    expect(fleet.leaders).toHaveLength(1);
    expect([fleet.mostWorks, fleet.at(3).isReady, fleet.at(1).connected]).toEqual([1, false, [2]]);
    expect(fleet.errors).toContainEqual(expect.stringContaining("process 1 does not understand process 3"));
  });
});

describe("Agreed voters and a fixed list", () => {
  const fixed = { algorithm: standard };

  test.for(three)(
    "have one leader at a time in a rolling restart under leader %i",
    { tags: "long" },
    async (leader) => {
      const fleet = createFleet();
      await fleet.found(three, leader, fixed);
      for (const id of three) {
        await fleet.start([id], three);
        await advance(4_000);
      }
      await fleet.expectSettled(three);
      expect(fleet.errors).toContainEqual(expect.stringContaining("process 3, which does not agree on the voters"));
      await fleet.stop(...three);
      const journals = journalsOf([...fleet.logs].map(([name, text]) => journalOf(name, text, false)));
      const { deviation, judgements } = validated(registry["raft-production"]!.model, journals);
      expect([deviation, judgements.filter(({ isKept }) => isKept === false)]).toEqual([null, []]);
    },
  );

  test("do not found a second cluster beside each other", async () => {
    const fleet = createFleet();
    await fleet.start([1], [1], fixed);
    await fleet.whenReady([1]);
    await fleet.start([1], [1, 2], { ...fixed, parameters: { learners: [2] } });
    await fleet.start([2, 3], three);
    await advance(10_000);
    expect([fleet.leaders, fleet.mostWorks]).toEqual([[1], 1]);
  });

  test("count other voters in the file as a change of the list", async () => {
    const fleet = createFleet();
    await fleet.found(three, 1);
    const { epoch } = fleet.at(1).reign!;
    await fleet.stop(...three);
    await advance(20_000);
    await fleet.start([1], [1], fixed);
    await fleet.whenReady([1]);
    expect(fleet.at(1).reign!.epoch).toBeGreaterThan(epoch + 40);
  });

  test("read each other's files, and a fixed list then votes in no term that was forgotten", async () => {
    const fleet = createFleet();
    await fleet.found(three, 1);
    const { epoch } = fleet.at(1).reign!;
    await fleet.stop(3);
    fleet.disks.delete(3);
    await fleet.roll([3], three, {}, 10_000);
    await fleet.stop(...three);
    await fleet.start([3], three, fixed);
    await advance(100);
    expect(fleet.at(3).leadership.epoch).toBeGreaterThan(epoch + 40);
  });
});

describe("With a fixed list", () => {
  test.for([
    ["token-ring", { parameters: { generations: false } }],
    ["paxos", { parameters: { backOff: false } }],
    ["paxos", { parameters: { quorums: { phase1: [[1]], phase2: [[1]] } } }],
  ] as const)("%s has one leader at a time in a rolling change to %j", { tags: "long" }, async ([name, change]) => {
    const fleet = createFleet();
    await fleet.start(three, three, pick(name));
    await fleet.whenReady(three);
    for (const id of [3, 2, 1]) {
      await fleet.start([id], three, { ...pick(name), ...change });
      await advance(15_000);
    }
    expect([fleet.mostWorks, fleet.leaders.length]).toEqual([1, 1]);
    expect(fleet.errors).toContainEqual(expect.stringContaining("process 3 was started with other parameters"));
  });

  test("a new order outwaits the lease that the old first process has granted", async () => {
    const cluster = new NamedCluster();
    const storages = new Map(names.map((id) => [id, createMemoryStorage()]));
    for (const id of names) await cluster.start(id, { ...pick("lease"), storage: storages.get(id) });
    await advance(5_000);
    const old = cluster.electors.find(({ reign }) => reign !== null)!;
    const others = cluster.electors.filter((elector) => elector !== old).reverse();
    const processes = [...others, old].map((elector) => elector.nameOf(elector.id));
    const overlaps: boolean[] = [];
    for (const [index, elector] of others.entries()) {
      await advance(1_000);
      await Promise.all([elector.close(), advance(10)]);
      const id = processes[index]!;
      const restarted = await cluster.start(id, { ...pick("lease"), processes, storage: storages.get(id) });
      restarted.on("leader", () => overlaps.push(old.reign !== null));
    }
    await advance(10_000);
    expect(overlaps).toEqual([false]);
  });

  test("a parameter that is left out has its value in the model, and the terms say so", async () => {
    const fleet = createFleet();
    const { model } = registry["paxos"]!;
    const quorums = { phase1: [[1]], phase2: [[1]] };
    const parameters = { backOff: true };
    await fleet.start([1], three, { algorithm: { ...model, parameters: { ...parameters, quorums } }, parameters });
    await fleet.whenReady([1]);
    await fleet.start([2], three, { algorithm: model, parameters });
    await advance(5_000);
    expect(fleet.leaders).toEqual([1]);
    expect(fleet.errors).toContainEqual(expect.stringContaining("process 2 was started with other parameters"));
  });

  test.for([
    ["token-ring", { skip: true }],
    ["paxos", { backOff: true }],
  ] as const)("processes of %s elect together, whichever defaults they write out", async ([name, parameters]) => {
    const fleet = createFleet();
    await fleet.start([1], three, { ...pick(name), parameters: {} });
    await fleet.start([2], three, { ...pick(name), parameters });
    await fleet.start([3], three, pick(name));
    await fleet.whenReady(three);
    expect([fleet.leaders.length, fleet.errors, fleet.warnings]).toEqual([1, [], []]);
  });
});
