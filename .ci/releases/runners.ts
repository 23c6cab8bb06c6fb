/** Runners of the release and of today share an election, and take over each other's storage. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { chances } from "../../impl/hosts/memory/agenda.ts";
import type * as Runner from "../../impl/hosts/runner/index.ts";
import { Runners } from "../../impl/hosts/test/runners.ts";
import { registry } from "../../model/catalogue/registry.ts";
import { importEntry } from "./packages.ts";
import { release } from "./release.ts";

const all = [3, 1, 2];
/** With this clock, the epochs of today are far above those of the release. */
const startMs = Date.UTC(2026, 0, 1);
const { createRunner: today } = await importEntry<typeof Runner>("today", "hosts/runner");
const { createRunner: released } = await importEntry<typeof Runner>(release, "hosts/runner");

for (const [name, { model }] of Object.entries(registry)) {
  const { protocol } = model;
  const { lacks } = protocol.hostRequirements!({ self: 1, processes: all, parameters: model.parameters });

  // The step of the changelog for runners that start without a storage beside those of the release.
  const ifEmpty = ["omni-paxos", "zookeeper"].includes(name) ? { firstEpoch: 0 } : {};

  test(`${name} elects among runners of today and of version ${release}`, async () => {
    for (const upgraded of [[3], [1], [3, 2], [1, 2]]) {
      const runners = new Runners(protocol, startMs);
      for (const self of all) {
        if (upgraded.includes(self)) await runners.start(self, all, ifEmpty, today);
        else await runners.start(self, all, {}, released);
      }
      runners.pass(45);
      assert.equal(runners.leaders.length, 1, `upgraded: ${upgraded}`);
      const complaints = runners.warnings.filter(({ code }) => code !== "algorithm");
      assert.deepEqual(complaints, []);
    }
  });

  if (lacks.includes("failover")) continue;

  test(`The last runner of ${name} leads after an upgrade if it did in version ${release}`, async () => {
    const leaders = [];
    for (const create of [released, today]) {
      const runners = new Runners(protocol, startMs);
      for (const self of all) await runners.start(self, all, {}, released);
      runners.pass(30);
      for (const self of all) await runners.stop(self);
      await runners.start(1, all, {}, create);
      runners.pass(60);
      leaders.push(runners.leaders);
    }
    assert.deepEqual(leaders[1], leaders[0]);
  });

  test(`Runners of ${name} are upgraded from version ${release} one by one, and rolled back`, async () => {
    const runners = new Runners(protocol, startMs);
    for (const self of all) await runners.start(self, all, {}, released);
    runners.pass(30);
    for (const create of [today, released]) {
      for (const self of all) {
        await runners.start(self, all, {}, create);
        runners.pass(60);
        assert.equal(runners.leaders.length, 1);
      }
    }
  });

  test(`Runners of ${name} with an empty storage replace those of version ${release} one by one`, async () => {
    const runners = new Runners(protocol, startMs);
    for (const self of all) await runners.start(self, all, {}, released);
    runners.pass(30);
    for (const self of [...all].sort()) {
      await runners.stop(self);
      runners.disks.delete(self);
      await runners.start(self, all, ifEmpty, today);
      runners.pass(60);
      assert.equal(runners.leaders.length, 1, `replaced: ${self}`);
      assert.equal(runners.findLeaderOf(self), runners.leaders[0], `replaced: ${self}`);
    }
  });
}

test(`With the same random numbers, itai-rodeh elects the same leader as in version ${release}`, async () => {
  const five = [1, 2, 3, 4, 5];
  for (let seed = 1; seed <= 20; seed++) {
    const reigns = [];
    for (const create of [released, today]) {
      const runners = new Runners(registry["itai-rodeh"]!.model.protocol);
      const random = chances(seed);
      for (const self of five) await runners.start(self, five, { random }, create);
      runners.pass(100);
      assert.equal(runners.leaders.length, 1);
      reigns.push(runners.reigns);
    }
    assert.deepEqual(reigns[1], reigns[0], `seed ${seed}`);
  }
});

test(`Version ${release} starts with the storage of a runner that has only waited`, async () => {
  const runners = new Runners(registry["token-ring"]!.model.protocol);
  await runners.start(3, all, {}, today);
  await runners.start(3, all, {}, released);
  runners.pass(30);
  assert.deepEqual(runners.leaders, [3]);
});

test(`An upgrade from version ${release} does not split a ring with [self, ...peers]`, async () => {
  const runners = new Runners(registry["token-ring"]!.model.protocol);
  const putFirst = (self: number): number[] => [self, ...all.filter((other) => other !== self)];
  for (const self of all) await runners.start(self, putFirst(self), {}, released);
  const counts: number[] = [];
  for (const self of all) {
    await runners.start(self, putFirst(self), {}, today);
    runners.pass(60);
    counts.push(runners.leaders.length);
  }
  assert.deepEqual(counts, [0, 0, 0]);
});
