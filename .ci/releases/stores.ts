/** Processes of the release and of today share an election over each store. */
import assert from "node:assert/strict";
import { mkdtempSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import type * as Host from "../../impl/hosts/store/index.ts";
import { clientsFolder, type StoreKind, storeKinds } from "../../impl/hosts/test/stores/servers/kinds.ts";
import { findPackage, importEntry, scratch, type Version, waitUntil } from "./packages.ts";
import { hasSample, restoreRecord, storedRecord } from "./records.ts";
import { release } from "./release.ts";

const { signal } = new AbortController();

// The release opens its adapters as its own tests did, with today's clients.
const releasedTests = join(findPackage(release), "impl/hosts/test/stores");
symlinkSync(join(clientsFolder, "node_modules"), join(releasedTests, "node_modules"), "junction");
const released: readonly StoreKind[] = (await import(pathToFileURL(join(releasedTests, "servers/kinds.ts")).href))
  .storeKinds;

for (const before of released) {
  const kind = storeKinds.find(({ name }) => name === before.name)!;
  const mustRun = process.env["INTERREGNUM_RUNTIMES"] === "all" && !kind.name.includes("node:sqlite");
  test(`${kind.name}, with version ${release}`, { skip: !mustRun && (kind.missing ?? false) }, async (context) => {
    const server = await kind.serve?.();
    const [port, directory] = [server?.port ?? 0, mkdtempSync(join(scratch, "store-"))];
    const cleanups: (() => unknown)[] = [() => server?.close()];
    context.after(async () => {
      for (const cleanup of cleanups.reverse()) await cleanup();
    });
    const open = async (version: Version): Promise<Host.Store> => {
      const opened = await (version === "today" ? kind : before).open(port, directory);
      cleanups.push(opened.close, () => opened.store.close?.());
      return opened.store;
    };

    const readAndOverwrite = async (name: string): Promise<void> => {
      const store = await open("today");
      const { version, ...record } = (await retry(() => store.read(name, signal)))!;
      // Kubernetes counts whole seconds.
      assert.ok(record.leaseMs >= storedRecord.leaseMs && record.leaseMs <= 2 * storedRecord.leaseMs);
      assert.deepEqual({ ...record, leaseMs: storedRecord.leaseMs }, storedRecord);
      await store.write(name, { ...record, epoch: record.epoch + 1 }, version, signal).catch(() => {});
      assert.equal((await retry(() => store.read(name, signal)))?.epoch, record.epoch + 1);
    };

    if (hasSample(kind.name)) {
      await context.test("The stored sample of a record is read, and written over", async () => {
        await restoreRecord(kind.name, port, directory);
        await readAndOverwrite("stored");
      });
    }

    await context.test("A record of the release is read, and written over", async () => {
      const earlier = await open(release);
      await retry(() => earlier.read("released", signal));
      await retry(() => earlier.write("released", storedRecord, null, signal));
      await readAndOverwrite("released");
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
