import { expect, onTestFinished, test, vi } from "vitest";
import { awaitAnswer, type Probe } from "./time-limit.ts";

const readSeconds = (): number => Math.round(Date.now() / 1_000);
const hang = (): Promise<never> => new Promise(() => {});

test.each<readonly [string, number, Probe]>([
  ["finds the server idle", 30, async () => false],
  ["fails", 30, () => Promise.reject(new Error("too many clients"))],
  ["hangs", 30, hang],
  ["finds the server working for 100 seconds", 130, async () => readSeconds() <= 100],
  ["hangs once, and then finds it working once", 50, async () => readSeconds() === 20 || hang()],
])("If the probe %s, a statement is given up after %d seconds", async (_what, seconds, probe) => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const watched = vi.fn(probe);
  const outcome = awaitAnswer(hang(), undefined, watched).catch((error) => [error.code, readSeconds()]);
  await vi.runAllTimersAsync();
  expect(await outcome).toEqual(["transaction", seconds]);
  expect(watched.mock.calls.every(([signal]) => signal.aborted)).toBe(true);
});
