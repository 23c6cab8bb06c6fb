/** A job asks its store whether that can lose the record. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { createStoreElector, memoryStore, readLastRun, runDue, runOnce, runOnSchedule, type Store } from "../index.ts";

beforeEach(() => void vi.useFakeTimers({ now: Date.UTC(2027, 5, 1, 3) }));
afterEach(() => void vi.useRealTimers());

interface Job {
  readonly store: Store;
  readonly allowTwoRunsOnDataLoss?: boolean;
}

const common = { name: "fees", onError() {} };
const cron = "0 3 * * *";
const loss = "it has no disk\nGive it one.";
const refusal = { code: "option", message: expect.stringMatching(/no disk\nGive it one.*allowTwoRunsOnDataLoss/) };

function runOneSlot(job: Job, work: () => void): Promise<void> {
  const stopping = new AbortController();
  return runOnSchedule({ ...common, ...job, cron, signal: stopping.signal }, () => {
    work();
    stopping.abort();
  });
}

describe.each([
  ["runOnce", (job: Job, work: () => void) => runOnce({ ...common, ...job, at: 0, toleranceMs: 0 }, work)],
  ["runDue", (job: Job, work: () => void) => runDue({ ...common, ...job, cron }, work)],
  ["runOnSchedule", runOneSlot],
])("%s", (_, run) => {
  /** Returns the error of the call, and how often the work has run. */
  async function call(job: Job): Promise<readonly [unknown, number]> {
    const work = vi.fn();
    const ending = run(job, work).then(
      () => null,
      (error: unknown) => error,
    );
    await vi.advanceTimersByTimeAsync(10_000);
    return [await ending, work.mock.calls.length];
  }

  test("refuses a store that can forget, and writes nothing", async () => {
    const store = { ...memoryStore(), findDataLoss: async () => loss };
    expect(await call({ store })).toMatchObject([refusal, 0]);
    expect(await store.read("fees.once")).toBeNull();
  });

  test("does not take a question that has failed for an answer", async () => {
    const findDataLoss = vi.fn().mockRejectedValueOnce(new Error("down")).mockResolvedValue(loss);
    expect(await call({ store: { ...memoryStore(), findDataLoss } })).toMatchObject([refusal, 0]);
  });

  test("asks a store that cannot forget only once", async () => {
    const findDataLoss = vi.fn(async (_name: string) => null);
    expect(await call({ store: { ...memoryStore(), findDataLoss } })).toEqual([null, 1]);
    expect(findDataLoss.mock.calls.map(([name]) => name)).toEqual(["fees.once"]);
  });

  test("runs with allowTwoRunsOnDataLoss", async () => {
    const store = { ...memoryStore(), findDataLoss: async () => loss };
    expect(await call({ store, allowTwoRunsOnDataLoss: true })).toEqual([null, 1]);
  });
});

test("An election and readLastRun accept a store that can forget", async () => {
  const store = { ...memoryStore(), findDataLoss: async () => loss };
  const elector = await createStoreElector({ store, name: "fees" });
  await vi.advanceTimersByTimeAsync(1_000);
  expect(elector.reign).not.toBeNull();
  expect(await readLastRun({ store, name: "fees" })).toBeNull();
  await elector.close();
});
