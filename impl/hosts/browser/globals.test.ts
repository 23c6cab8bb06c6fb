/** `createTabElector` where globals of a browser are missing, as when a page is rendered on a server. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { pageWith } from "../test/page.ts";
import { createTabElector, HostError } from "./index.ts";

beforeEach(() => {
  vi.useFakeTimers({ now: Date.UTC(2026, 0, 1), toFake: ["Date", "performance", "setTimeout", "clearTimeout"] });
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** Gives Node these globals of a page, and takes the named ones away. */
function install(globals: Readonly<Record<string, unknown>>, ...absent: readonly string[]): void {
  for (const name of [...Object.keys(globals), ...absent]) vi.stubGlobal(name, globals[name]);
  for (const name of absent) Reflect.deleteProperty(globalThis, name);
}

test("In Node, it throws an error with a code, which says where to call it", () => {
  const create = (): unknown => createTabElector({ name: "news" });
  expect(create).toThrow(HostError);
  expect(create).toThrow(
    "createTabElector needs a browser, and this runtime has no addEventListener and no indexedDB\nIf the page is rendered on a server, call it only in the browser, such as in useEffect or onMount.",
  );
});

// Deno and Bun lack only IndexedDB.
test.each(["addEventListener", "indexedDB", "BroadcastChannel"])("Without %s, nothing is started", async (name) => {
  const used = vi.fn();
  install({ addEventListener: used, indexedDB: { open: used }, BroadcastChannel: used }, name);
  expect(() => createTabElector({ name: "news", onError: used })).toThrow(
    expect.objectContaining({ code: "no-browser", message: expect.stringContaining(`has no ${name}\n`) }),
  );
  await vi.advanceTimersByTimeAsync(0);
  expect([used.mock.calls, vi.getTimerCount()]).toEqual([[], 0]);
});

test("Polyfills need no navigator, document or reportError", async () => {
  install(pageWith(new Map()), "navigator", "document", "reportError");
  const print = vi.spyOn(console, "error").mockImplementation(() => {});
  const error = new Error("broken");
  const tab = createTabElector({ name: "news" });
  tab.on("leader", () => {
    throw error;
  });
  await vi.advanceTimersByTimeAsync(500);
  expect([tab.reign !== null, print.mock.calls]).toEqual([true, [[error]]]);
  await tab.close();
});

test("A browser that denies IndexedDB is still a browser, so the error goes to onError", async () => {
  install(pageWith(new Map()));
  const denial = new DOMException("The operation is insecure.", "SecurityError");
  Object.defineProperty(globalThis, "indexedDB", {
    configurable: true,
    get() {
      throw denial;
    },
  });
  const onError = vi.fn();
  const tab = createTabElector({ name: "news", onError });
  await vi.advanceTimersByTimeAsync(500);
  expect(onError.mock.calls).toEqual([[denial]]);
  await tab.close();
});
