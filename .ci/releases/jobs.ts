/** Processes of the release share a job with today's. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type * as Host from "../../impl/hosts/store/index.ts";
import { Memory } from "../../impl/hosts/test/stores/servers/memory.ts";
import { importEntry } from "./packages.ts";
import { release } from "./release.ts";

/** The release also runs without `everyMs` and `toleranceMs`. */
type Released = Omit<typeof Host, "runOnce"> & {
  runOnce(options: Host.RunOnceFields, work: (run: Host.JobRun) => unknown): Promise<Host.RunOnceResult<unknown>>;
};

const hourMs = 3_600_000;
const quiet = { name: "invoices", onError() {}, onWarning() {} };
/** Only the release has this option on a schedule. */
const takingOver = { takeOver: true };
const today = await importEntry<typeof Host>("today", "hosts/store");
const before = await importEntry<Released>(release, "hosts/store");

test(`With version ${release}, each slot runs once, and a failure of either side can be repeated`, async () => {
  const [store, runs] = [new Memory(), [] as { readonly slot: number; readonly epoch: number }[]];
  const calls = [
    (options: Host.RunOnceFields, work: (run: Host.JobRun) => void) => before.runOnce(options, work),
    (options: Host.RunOnceFields, work: (run: Host.JobRun) => void) =>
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
  const rising = [...new Set(runs.map(({ epoch }) => epoch))].sort((a, b) => a - b);
  const expected = [0, 1, 2, 3, 4, 4, 5, 5].map((slot, index) => ({ slot, epoch: rising[index] }));
  assert.deepEqual(runs, expected);
  assert.match(store.record!.holder!, /^done /);
});

test(`The default of version ${release} has the same slots as toleranceMs: 30_000`, async () => {
  const firstMs = Date.now() - hourMs;
  for (const sides of ["old new", "new old"].map((order) => order.split(" "))) {
    const [store, runs] = [new Memory(), [] as number[]];
    for (const ms of [0, 30_000, 30_001, 45_000, 61_000]) {
      const options = { ...quiet, store, at: firstMs + ms };
      const work = (): number => runs.push(ms);
      for (const side of sides) {
        await (side === "old"
          ? before.runOnce(options, work)
          : today.runOnce({ ...options, toleranceMs: 30_000 }, work));
      }
    }
    assert.deepEqual(runs, [0, 30_001, 61_000]);
  }
});

test(`Version ${release} shares a job whose cron has lost its ?`, async ({ mock }) => {
  mock.timers.enable({ apis: ["Date"], now: Date.UTC(2027, 5, 1, 3) });
  const [job, runs] = [{ ...quiet, store: new Memory() }, [] as string[]];
  const calls = {
    old: () => before.runDue({ ...job, cron: "0 0 3 ? * 2" }, () => runs.push("old")),
    new: () => today.runDue({ ...job, cron: "0 0 3 * * 2" }, () => runs.push("new")),
  };
  const winners = ["old", "new", "old", "new"] as const;
  for (const winner of winners) {
    for (const call of [calls[winner], calls.old, calls.new]) await call();
    mock.timers.setTime(Date.now() + 7 * 24 * hourMs);
  }
  assert.deepEqual(runs, winners);
});

test(`Version ${release} shares a job with a schedule, also if its calls are 5 s off`, async ({ mock }) => {
  const firstMs = Date.UTC(2027, 5, 1, 3);
  mock.timers.enable({ apis: ["Date"] });
  for (const offMs of [-5_000, 5_000]) {
    const common = { ...quiet, store: new Memory() };
    const job = { ...common, cron: "0 * * * *" };
    const runs: string[] = [];
    mock.timers.setTime(firstMs - hourMs / 2);
    // This only announces the first slot.
    await today.runDue({ ...job, catchUp: "none" }, () => runs.push("the past"));
    const winners = ["old", "new", "new", "old", "old", "new"] as const;
    for (const [hour, winner] of winners.entries()) {
      mock.timers.setTime(firstMs + hour * hourMs);
      const calls = {
        old: () => before.runOnce({ ...common, at: Date.now() + offMs, everyMs: hourMs }, () => runs.push("old")),
        new: () => today.runDue(job, () => runs.push("new")),
      };
      for (const call of [calls[winner], calls.old, calls.new, calls.old]) await call();
    }
    assert.deepEqual(runs, winners);
    mock.timers.setTime(firstMs + winners.length * hourMs);
    await assert.rejects(today.runDue(job, () => Promise.reject(new Error("down"))));
    const repeat = { ...common, at: Date.now() + offMs, takeOver: true };
    await assert.rejects(before.runOnce(repeat, () => Promise.reject(new Error("down"))));
    assert.equal((await today.runDue({ ...job, retries: 2, retryDelayMs: 0 }, () => {})).hasRun, true);
  }
});

test(`A process of version ${release} waits for the longer lease of today's run`, async () => {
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
    next = before.runOnce({ ...options, store, takeOver: true }, () => log.push(`starts; aborted: ${signal.aborted}`));
    await next;
  });
  assert.deepEqual(log, ["starts; aborted: true"]);
});

test(`Version ${release} keeps the count of attempts, and shares a job that has retries`, async ({ mock }) => {
  mock.timers.enable({ apis: ["Date"], now: Date.UTC(2027, 5, 1, 3) });
  const job = { ...quiet, store: new Memory(), cron: "0 * * * *" };
  const attempts: unknown[] = [];
  const retry = (): Promise<unknown> =>
    today.runDue({ ...job, retries: 2, retryDelayMs: 0 }, ({ attempt }) => {
      attempts.push(attempt);
      throw new Error("down");
    });
  await assert.rejects(before.runDue(job, () => Promise.reject(new Error("down"))));
  await assert.rejects(retry());

  // Another schedule only announces itself.
  const { writes } = job.store;
  await before.runDue({ ...job, cron: "0 5 * * *" }, () => assert.fail());
  assert.equal(job.store.writes, writes + 1);
  await assert.rejects(retry());
  assert.deepEqual(await retry(), { hasRun: false, reason: "failed" });
  assert.deepEqual(attempts, [2, 3]);

  const last = await before.readLastRun(job);
  assert.deepEqual([last?.status, Number(last?.at), Number(last?.next)], ["failed", Date.now(), Date.now() + hourMs]);
  assert.equal((await before.runDue({ ...job, ...takingOver }, () => {})).hasRun, true);
  assert.deepEqual(await retry(), { hasRun: false, reason: "done" });
});

test(`Version ${release} shares a schedule while retries replaces takeOver`, async ({ mock }) => {
  mock.timers.enable({ apis: ["Date"], now: Date.UTC(2027, 5, 1, 3) });
  const job = { ...quiet, store: new Memory(), cron: "0 * * * *" };
  const attempts: string[] = [];
  const failOnce = (side: string) => (run: Host.ScheduledRun) => {
    attempts.push(`${side} ${run.attempt}`);
    if (run.attempt === 1) throw new Error("down");
  };
  const old = (): Promise<unknown> => before.runDue({ ...job, ...takingOver }, failOnce("old"));
  const retrying = (): Promise<unknown> => today.runDue({ ...job, retries: 3, retryDelayMs: 0 }, failOnce("new"));
  const plain = (): Promise<unknown> => today.runDue(job, failOnce("plain"));
  for (const [first, second] of [
    [old, retrying],
    [retrying, old],
    [plain, old],
  ] as const) {
    await assert.rejects(first());
    for (const call of [plain, second, first, second]) await call();
    mock.timers.setTime(Date.now() + hourMs);
  }
  assert.deepEqual(attempts, ["old 1", "new 2", "new 1", "old 2", "plain 1", "old 2"]);
});
