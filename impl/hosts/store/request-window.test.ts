// @module-tag long
/** Many elections over a store without batches, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Memory } from "../test/stores/servers/memory.ts";
import { createStoreElector, type Store, type StoreElector } from "./index.ts";
import { untilAborted } from "./own-connection.ts";
import { shareWindow } from "./request-window.ts";

const tickMs = 350;
let network: { latencyMs: number; sent: number /** How many of the next requests get no answer. */; silent: number };

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setImmediate", "clearImmediate", "performance", "Date"] });
  network = { latencyMs: 10, sent: 0, silent: 0 };
});
afterEach(() => {
  vi.clearAllTimers();
  vi.useRealTimers();
});

/** Starts elections with one process each, and waits until all lead. Each has an adapter of its own. */
async function lead(count: number, spreadMs = tickMs): Promise<readonly StoreElector[]> {
  const travel = (signal: AbortSignal): Promise<unknown> => {
    network.sent += 1;
    const isLost = network.silent-- > 0;
    return untilAborted(new Promise((resolve) => isLost || setTimeout(resolve, network.latencyMs)), signal);
  };
  const electors = Array.from({ length: count }, (_, index) => {
    const memory: Store = new Memory();
    const store = shareWindow(network, {
      read: (...request) => travel(request[1]).then(() => memory.read(...request)),
      write: (...request) => travel(request[3]).then(() => memory.write(...request)),
    });
    // Elections begin at different moments of a tick.
    const begun = new Promise((resolve) => setTimeout(resolve, (index * spreadMs) / count));
    return begun.then(() => createStoreElector({ store, name: "cron", tickMs, onError() {} }));
  });
  await vi.advanceTimersByTimeAsync(12 * tickMs);
  return Promise.all(electors);
}

const countLeaders = (electors: readonly StoreElector[]): number => electors.filter(({ reign }) => reign).length;

test.each([tickMs, 0])(
  "A store that is silent for 5 s gets few requests of elections that began within %d ms",
  async (spreadMs) => {
    const electors = await lead(100, spreadMs);
    network.sent = 0;
    network.silent = Number.POSITIVE_INFINITY;
    await vi.advanceTimersByTimeAsync(5_000);
    expect(network.sent).toBeLessThanOrEqual(64);
    network.silent = 0;
    await vi.advanceTimersByTimeAsync(7 * tickMs);
    expect(countLeaders(electors)).toBe(100);
  },
);

test("The window grows to what the elections need, and one silent connection for each place costs no reign", async () => {
  network.latencyMs = 100;
  const electors = await lead(150);
  const reigns = electors.map(({ reign }) => reign);
  expect(reigns).not.toContain(null);
  network.silent = 60;
  await vi.advanceTimersByTimeAsync(12 * tickMs);
  expect(electors.filter(({ reign }, index) => reign !== reigns[index])).toHaveLength(0);
});

test.each([
  [1, 0],
  [1.3, 14],
])("If answers suddenly take %d ticks, all elections keep their reigns from tick %d on", async (ticks, from) => {
  const electors = await lead(100);
  network.latencyMs = ticks * tickMs;
  await vi.advanceTimersByTimeAsync(from * tickMs);
  const reigns = electors.map(({ reign }) => reign);
  expect(reigns).not.toContain(null);
  await vi.advanceTimersByTimeAsync(12 * tickMs);
  expect(electors.filter(({ reign }, index) => reign !== reigns[index])).toHaveLength(0);
});

test("After a silence, a renewal that has waited beyond its reign is not sent, and costs no further lease", async () => {
  const electors = await lead(30, 0);
  network.silent = Number.POSITIVE_INFINITY;
  await vi.advanceTimersByTimeAsync(5 * tickMs);
  expect(countLeaders(electors)).toBe(0);
  network.silent = 0;
  await vi.advanceTimersByTimeAsync(4 * tickMs);
  expect(countLeaders(electors)).toBe(30);
});
