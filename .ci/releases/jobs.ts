/** Processes of a release share a job with today's. The fourth release was the first with `runOnce`. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type * as Host from "../../impl/hosts/store/index.ts";
import { Memory } from "../../impl/hosts/test/stores/servers/memory.ts";
import { importEntry } from "./packages.ts";
import { listReleasesFrom } from "./table.ts";

const hourMs = 3_600_000;
const quiet = { name: "invoices", onError() {}, onWarning() {} };
const today = await importEntry<typeof Host>("today", "hosts/store");

for (const release of listReleasesFrom("fourth")) {
  const before = await importEntry<typeof Host>(release, "hosts/store");

  test(`With the ${release} release, each slot runs once, and a failure of either side can be repeated`, async () => {
    const [store, runs] = [new Memory(), [] as { readonly slot: number; readonly epoch: number }[]];
    const calls = [
      (options: Host.RunOnceOptions, work: (run: Host.JobRun) => void) => before.runOnce(options, work),
      (options: Host.RunOnceOptions, work: (run: Host.JobRun) => void) =>
        today.runOnce({ ...options, everyMs: hourMs }, work),
    ];
    const firstMs = Date.now() - 9 * hourMs;
    for (const [slot, first] of [0, 1, 1, 0, 0, 1].entries()) {
      // A late call makes today's release write the time for which the run counts.
      const options = { ...quiet, store, at: firstMs + slot * (hourMs + 5_000), takeOver: slot >= 4 };
      for (const call of [calls[first]!, calls[1 - first]!, ...calls]) {
        await call(options, ({ epoch }) => {
          const isFirst = runs.at(-1)?.slot !== slot;
          runs.push({ slot, epoch });
          if (isFirst && slot >= 4) throw new Error("down");
        }).catch(() => {});
      }
    }
    const expected = [0, 1, 2, 3, 4, 4, 5, 5].map((slot, index) => ({ slot, epoch: runs[0]!.epoch + index }));
    assert.deepEqual(runs, expected);
    assert.match(store.record!.holder!, /^done /);
  });

  test(`A process of the ${release} release waits for the longer lease of today's run`, async () => {
    const [store, log] = [new Memory(), [] as string[]];
    let isCut = false;
    const own: Host.Store = {
      read: () => store.read(),
      write: (name, record, over) => (isCut ? Promise.reject(new Error("cut off")) : store.write(name, record, over)),
    };
    const options = { ...quiet, at: Date.now(), tickMs: 50 };
    let next: Promise<unknown> | undefined;
    await today.runOnce({ ...options, store: own, everyMs: 4_000 }, async ({ signal }) => {
      isCut = true;
      next = before.runOnce({ ...options, store, takeOver: true }, () =>
        log.push(`starts; aborted: ${signal.aborted}`),
      );
      await next;
    });
    assert.deepEqual(log, ["starts; aborted: true"]);
  });
}
