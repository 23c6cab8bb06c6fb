/** A seed gives the same run in memory as in the release. Users' tests rely on who leads when. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { chances } from "../../impl/hosts/memory/agenda.ts";
import type * as Memory from "../../impl/hosts/memory/index.ts";
import { registry } from "../../model/catalogue/registry.ts";
import type { Model } from "../../spec/model.ts";
import { importEntry, type Version } from "./packages.ts";
import { release } from "./release.ts";

/** Who leads in which epoch, and the number of messages so far, after each tick of a run with all kinds of faults. */
async function record(version: Version, name: string, seed: number): Promise<readonly string[]> {
  const { createMemoryCluster } = await importEntry<typeof Memory>(version, "hosts/memory");
  const models = await importEntry<Record<string, Model>>(version, `${name}/model`);
  const algorithm = models[registry[name]!.exported!.model]!;
  const quiet = { onError() {}, onWarning() {} };
  const cluster = createMemoryCluster({ algorithm, size: 2 + seed, seed, lossPercent: 5 * (seed - 1), ...quiet });
  const configuration = { processes: cluster.processes.map(({ id }) => id), parameters: algorithm.parameters };
  const chance = chances(seed);
  const pick = <T>(all: readonly T[]): T | undefined => all[Math.floor(chance() * all.length)];
  const lines: string[] = [];
  const pass = (ticks: number): void => {
    for (let tick = 0; tick < ticks; tick++) {
      cluster.advance(1);
      lines.push(`${cluster.leaders.map(({ id, reign }) => `${id} in ${reign?.epoch}`)}: ${cluster.messages}`);
    }
  };
  const strike = (begin: (one: Memory.MemoryProcess) => void, end?: (one: Memory.MemoryProcess) => void): void => {
    pass(15);
    const struck = cluster.leaders[0] ?? pick(cluster.processes)!;
    begin(struck);
    pass(15);
    end?.(struck);
  };
  strike((one) => one.resign());
  strike(
    (one) => one.pause(),
    (one) => one.resume(),
  );
  strike(
    ({ id }) =>
      cluster.cut(
        [id],
        configuration.processes.filter((other) => other !== id),
      ),
    () => cluster.heal(),
  );
  strike(
    (one) => one.crash(),
    (one) => one.restart(),
  );
  strike((one) => {
    const request = pick(algorithm.requests?.(one.id, configuration) ?? []);
    if (request !== undefined) one.ask(request);
  });
  return lines;
}

for (const name of Object.keys(registry)) {
  test(`Seeded runs of ${name} in memory are those of version ${release}`, async () => {
    const runs = new Set<string>();
    for (const seed of [1, 2, 3]) {
      const released = await record(release, name, seed);
      assert.deepEqual(await record("today", name, seed), released, `seed ${seed}`);
      runs.add(released.join());
    }
    assert.equal(runs.size, 3);
  });
}
