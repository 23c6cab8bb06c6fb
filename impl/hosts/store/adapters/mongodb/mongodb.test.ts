/** The adapter over a simulated client. Tests with a real server are in `impl/hosts/test/stores`. */
import { expect, onTestFinished, test, vi } from "vitest";
import { createStoreElector, type MongoDatabase, mongodb } from "../../index.ts";

interface Command {
  readonly updates?: readonly unknown[];
  readonly maxTimeMS: number;
}

const later = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

test("A server that holds up all writes gets no split batches, although a new connection takes long", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const loginMs = 300;
  let [isPaused, waiting, mostWaiting] = [false, 0, 0];
  const command = async ({ updates, maxTimeMS }: Command): Promise<object> => {
    if (updates === undefined) return { cursor: { firstBatch: [] } };
    if (!isPaused) return { nModified: updates.length };
    mostWaiting = Math.max(mostWaiting, ++waiting);
    await later(maxTimeMS + (waiting > 1 ? loginMs : 0));
    waiting--;
    throw Object.assign(new Error("operation exceeded time limit"), { code: 50 });
  };
  class Client {
    readonly s = { options: { hosts: [] } };
    readonly connect = (): Promise<void> => later(loginMs);
    readonly close = async (): Promise<void> => {};
    readonly db = (): MongoDatabase => Object.assign({ command }, { client: this, databaseName: "test" });
  }
  const options = { store: mongodb(new Client().db()), tickMs: 600, onError: () => {}, onWarning: () => {} };
  const created = Promise.all(Array.from({ length: 32 }, (_, i) => createStoreElector({ ...options, name: `e${i}` })));
  await vi.advanceTimersByTimeAsync(10_000);
  const electors = await created;
  expect(electors.filter(({ reign }) => reign === null)).toEqual([]);
  isPaused = true;
  await vi.advanceTimersByTimeAsync(2_000);
  isPaused = false;
  await Promise.all([...electors.map((elector) => elector.close()), vi.advanceTimersByTimeAsync(10_000)]);
  expect(mostWaiting).toBeLessThanOrEqual(3);
});
