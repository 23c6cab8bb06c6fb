/** The recipes for `mayLead`, run from the text of the manual over a store in memory. */
import { EventEmitter } from "node:events";
import { compileFunction } from "node:vm";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createStoreElector, createStoreObserver, type Store, type StoreElector } from "../../store/index.ts";
import { readBlocks } from "../recipe.ts";
import { Memory } from "../stores/servers/memory.ts";
import { sleep } from "./timeline.ts";

const pass = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

const [warmUp, drain, preferRegion] = readBlocks("reference/hosts/README.md", "js", "Choose who may lead");

function run(recipe: string, given: object): Promise<StoreElector> {
  const scope = { createStoreElector, createStoreObserver, ...given };
  const body = `return (async () => { ${recipe} return elector; })();`;
  return compileFunction(body, Object.keys(scope))(...Object.values(scope));
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test("A process that warms up writes nothing, and leads as soon as it is warm", async () => {
  const store = new Memory();
  const started = run(warmUp!, { store, fillCaches: () => sleep(3_000) });
  await pass(2_990);
  expect(store.writes).toBe(0);
  await pass(20);
  expect((await started).reign).not.toBeNull();
});

test("A process that drains is not elected again, and follows its successor until its server has closed", async () => {
  const store = new Memory();
  const elector = await createStoreElector({ store, name: "cron" });
  await elector.whenLeader();
  const process = new EventEmitter();
  await run(drain!, {
    elector,
    process,
    server: { close: (done: () => void) => setTimeout(done, 5_000) },
  });
  process.emit("SIGTERM");
  await pass(3_000);
  expect(store.record?.holder).toBeNull();
  await createStoreElector({ store, name: "cron", label: "next" });
  await pass(1_000);
  expect(await elector.withLeader(({ name }) => name)).toBe("next");
  await pass(1_100);
  await expect(elector.withLeader(() => {})).rejects.toMatchObject({ code: "closed" });
});

test("Another region leads only while the whole preferred region is down", async () => {
  vi.spyOn(console, "error").mockImplementation(() => {});
  const records: Readonly<Record<string, Memory>> = { cron: new Memory(), "cron-preferred": new Memory() };
  const leaders: string[] = [];
  /** Returns a function that cuts the process off for good. */
  const start = async (region: string): Promise<() => void> => {
    let isCut = false;
    const store: Store = {
      read: (name) => (isCut ? new Promise(() => {}) : records[name]!.read()),
      write: (name, record, over) => (isCut ? new Promise(() => {}) : records[name]!.write(name, record, over)),
    };
    const elector = await run(preferRegion!, { store, process: { env: { REGION: region } } });
    elector.on("leader", () => leaders.push(region));
    await pass(3_000);
    return () => void (isCut = true);
  };
  await start("us");
  for (const cut of [await start("eu"), await start("eu")]) {
    expect(leaders).not.toContain("us");
    cut();
    await pass(10_000);
  }
  await start("eu");
  await pass(2_000);
  expect(leaders).toEqual(["eu", "eu", "us", "eu"]);
});
