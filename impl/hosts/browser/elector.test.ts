/** Electors of tabs and workers, with simulated parts of a browser. */
import { afterEach, expect, test, vi } from "vitest";
import { pageWith, type Records } from "../test/page.ts";
import { createTabElector } from "./index.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test("A worker is elected, and a second one once it is gone", async () => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
  const { document: _, ...worker } = pageWith(new Map<string, Records>());
  for (const [name, value] of Object.entries(worker)) vi.stubGlobal(name, value);
  const errors: unknown[] = [];
  const options = { name: "workers", tickMs: 1000, locks: false, onError: (error: unknown) => errors.push(error) };
  const first = createTabElector(options);
  await vi.advanceTimersByTimeAsync(2_000);
  const second = createTabElector(options);
  await vi.advanceTimersByTimeAsync(2_000);
  expect([first.reign !== null, second.reign]).toEqual([true, null]);
  const { epoch } = first.reign!;
  first.close();
  await vi.advanceTimersByTimeAsync(20_000);
  expect(second.reign!.epoch).toBeGreaterThan(epoch!);
  second.close();
  expect(errors).toEqual([]);
});
