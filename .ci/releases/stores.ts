/** Processes of a release and of today share an election over each store. Version 0.1.0-79de08a had no stores. */
import assert from "node:assert/strict";
import { mkdtempSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import type * as Host from "../../impl/hosts/store/index.ts";
import { kubernetesKinds, openLeases } from "../../impl/hosts/test/stores/servers/kinds/kubernetes.ts";
import { clientsFolder, type StoreKind, storeKinds } from "../../impl/hosts/test/stores/servers/kinds.ts";
import { findPackage, importEntry, scratch, waitUntil } from "./packages.ts";
import { restoreRecord, storedRecord } from "./records.ts";
import { allReleases, listReleasesFrom, type Release } from "./table.ts";

/** A release opens its adapters as its own tests did, with today's clients. */
async function loadKinds(release: Release, clients: string, file: string): Promise<readonly StoreKind[]> {
  const built = join(findPackage(release), "dist");
  symlinkSync(join(clientsFolder, "node_modules"), join(built, clients, "node_modules"), "junction");
  return (await import(pathToFileURL(join(built, file)).href)).storeKinds;
}

const oldestKinds = await loadKinds("0.1.0-6bd1388", "proofs/stores", "proofs/testing/stores/kinds.js");

/** Version 0.1.0-6bd1388 was tested against a stand-in for Kubernetes. Here its adapter gets the real server. */
const overKubernetes: StoreKind = {
  ...kubernetesKinds[0]!,
  async open(port) {
    const { kubernetes } = await importEntry<typeof Host>("0.1.0-6bd1388", "hosts/store");
    return { store: kubernetes(await openLeases(port)), close: async () => {} };
  },
};

// Each store is mixed with the release that added it, and with the latest two.
const released: (readonly [Release, StoreKind])[] = oldestKinds.map((kind) => [
  "0.1.0-6bd1388",
  kind.name.includes("Kubernetes") ? overKubernetes : kind,
]);
for (const release of listReleasesFrom("0.1.0-e04b141")) {
  for (const kind of await loadKinds(release, "impl/hosts/test/stores", "impl/hosts/test/stores/servers/kinds.js")) {
    const isNew = !released.some(([, { name }]) => name === kind.name);
    if (isNew || allReleases.slice(-2).includes(release)) released.push([release, kind]);
  }
}

for (const [release, before] of released) {
  const kind = storeKinds.find(({ name }) => name === before.name)!;
  const mustRun = process.env["INTERREGNUM_RUNTIMES"] === "all" && !kind.name.includes("node:sqlite");
  test(`${kind.name}, with version ${release}`, { skip: !mustRun && (kind.missing ?? false) }, async (context) => {
    const server = await kind.serve?.();
    const [port, directory] = [server?.port ?? 0, mkdtempSync(join(scratch, "store-"))];
    const cleanups: (() => unknown)[] = [() => server?.close()];
    context.after(async () => {
      for (const cleanup of cleanups.reverse()) await cleanup();
    });
    const open = async (version: Release | "today"): Promise<Host.Store> => {
      const opened = await (version === "today" ? kind : before).open(port, directory);
      cleanups.push(opened.close, () => opened.store.close?.());
      return opened.store;
    };

    await context.test("A stored record is read, and written over", async () => {
      const [store, { signal }] = [await open("today"), new AbortController()];
      if (release === "0.1.0-6bd1388") await restoreRecord(kind.name, port, directory);
      else {
        const earlier = await open(release);
        await retry(() => earlier.read("stored", signal));
        await retry(() => earlier.write("stored", storedRecord, null, signal));
      }
      const { version, ...record } = (await retry(() => store.read("stored", signal)))!;
      // Kubernetes counts whole seconds.
      assert.ok(record.leaseMs >= storedRecord.leaseMs && record.leaseMs <= 2 * storedRecord.leaseMs);
      assert.deepEqual({ ...record, leaseMs: storedRecord.leaseMs }, storedRecord);
      await store.write("stored", { ...record, epoch: record.epoch + 1 }, version, signal).catch(() => {});
      assert.equal((await retry(() => store.read("stored", signal)))?.epoch, record.epoch + 1);
    });

    for (const [slow, fast] of [
      [release, "today"],
      ["today", release],
    ] as const) {
      await context.test(`A leader of ${slow} with a long tick is outwaited by a process of ${fast}`, async () => {
        const start = async (version: typeof slow, tickMs: number, store: Host.Store): Promise<Host.StoreElector> => {
          const { createStoreElector } = await importEntry<typeof Host>(version, "hosts/store");
          const elector = await createStoreElector({ store, name: slow, tickMs, onError: () => {} });
          cleanups.push(() => elector.close());
          return elector;
        };
        let isCutOff = false;
        const store = await open(slow);
        const leader = await start(slow, 250, {
          read: (...args) => (isCutOff ? Promise.reject(new Error("cut off")) : store.read(...args)),
          write: (...args) => (isCutOff ? Promise.reject(new Error("cut off")) : store.write(...args)),
        });
        await waitUntil("the first process leads", () => leader.reign !== null);
        const epoch = leader.leadership.epoch!;
        isCutOff = true;
        // By its own tick, the successor would wait 600 ms, and the leader leads for 1,000 ms.
        const successor = await start(fast, 100, await open(fast));
        await waitUntil("the second process leads", () => successor.reign !== null);
        assert.equal(leader.reign, null);
        assert.ok(successor.leadership.epoch! > epoch);
      });
    }
  });
}

/** The clients of these tests give up after 300 ms, which a busy machine can exceed. */
async function retry<T>(ask: () => Promise<T>, attempts = 20): Promise<T> {
  return attempts === 1 ? ask() : ask().catch(() => retry(ask, attempts - 1));
}
