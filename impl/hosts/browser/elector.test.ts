/** Electors of tabs and workers, with simulated parts of a browser. */
import { afterEach, expect, test, vi } from "vitest";
import { lease } from "../../algorithms/lease/lease.ts";
import { pageWith, type Records } from "../test/page.ts";
import { createTabElector } from "./index.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test("An algorithm that throws ends the reign, is reported, and the tab joins again", async () => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
  for (const [name, value] of Object.entries(pageWith(new Map<string, Records>()))) vi.stubGlobal(name, value);
  let isBroken = false;
  const step: typeof lease.step = (cluster, state, event) => {
    if (isBroken) throw new Error("broken");
    return lease.step(cluster, state, event);
  };
  const onError = vi.fn();
  const tab = createTabElector({ name: "e", tickMs: 1000, locks: false, algorithm: { ...lease, step }, onError });
  await vi.advanceTimersByTimeAsync(500);
  const { signal } = tab.reign!;
  isBroken = true;
  await vi.advanceTimersByTimeAsync(1_000);
  expect([tab.reign, signal.aborted, onError.mock.calls]).toEqual([null, true, [[new Error("broken")]]]);
  isBroken = false;
  await vi.advanceTimersByTimeAsync(10_000);
  expect(tab.reign).not.toBeNull();
  await tab.close();
  expect(vi.getTimerCount()).toBe(0);
});

test("await using closes the elector of a tab", async () => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
  for (const [name, value] of Object.entries(pageWith(new Map<string, Records>()))) vi.stubGlobal(name, value);
  let signal: AbortSignal;
  {
    await using tab = createTabElector({ name: "e", tickMs: 1000, locks: false });
    await vi.advanceTimersByTimeAsync(500);
    signal = tab.reign!.signal;
    expect(signal.aborted).toBe(false);
  }
  expect([signal.aborted, vi.getTimerCount()]).toEqual([true, 0]);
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

test.each(["open", "transaction"])(
  "If IndexedDB never answers %s, that is reported once, and the tab goes on",
  async (call) => {
    vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
    const page = pageWith(new Map<string, Records>());
    for (const [name, value] of Object.entries(page)) vi.stubGlobal(name, value);
    let hangs = true;
    const open = (name: string): object => {
      if (hangs && call === "open") return {};
      const request = (page["indexedDB"] as { open(name: string): { result: { transaction(): object } } }).open(name);
      const { transaction } = request.result;
      const silent = { objectStore: () => ({ get: () => ({}) }), abort() {} };
      request.result.transaction = () => (hangs ? { ...silent } : transaction());
      return request;
    };
    vi.stubGlobal("indexedDB", { open });
    const onError = vi.fn();
    const tab = createTabElector({ name: "e", locks: false, onError });
    await vi.advanceTimersByTimeAsync(75_000);
    expect(onError.mock.calls).toMatchObject([[{ code: "database", isFatal: false }]]);
    hangs = false;
    await vi.advanceTimersByTimeAsync(31_000);
    expect(tab.reign).not.toBeNull();
    hangs = true;
    await vi.advanceTimersByTimeAsync(20_000);
    await tab.close();
    expect(vi.getTimerCount()).toBe(0);
  },
);
