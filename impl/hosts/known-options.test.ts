import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { raftModel } from "../algorithms/raft/model.ts";
import { createTabElector } from "./browser/index.ts";
import { type Kind, readOptions } from "./known-options.ts";
import { createMemoryCluster } from "./memory/index.ts";
import { createElector, createObserver } from "./node/index.ts";
import { createStoreElector, createStoreObserver, postgres } from "./store/index.ts";
import { pageWith } from "./test/page.ts";
import { freePorts } from "./test/ports.ts";
import { Memory } from "./test/stores/servers/memory.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

const kinds: Readonly<Record<string, Kind>> = {
  tickMs: "number",
  name: "string",
  locks: "boolean",
  insecure: "boolean",
  log: "function",
  store: "object",
};

function read(given: object): object {
  return readOptions(given, kinds, { name: "create", fail: (message) => new Error(message) });
}

test.each([
  [
    { tickMs: "50", name: 7 },
    { tickMs: 50, name: "7" },
  ],
  [{ tickMs: null, log: null, store: null, name: undefined }, {}],
  [{ log: false }, {}],
  [{ locks: "true" }, { locks: true }],
  [{ locks: 1 }, { locks: true }],
  [{ locks: "false" }, { locks: false }],
  [{ locks: "0" }, { locks: false }],
  [{ locks: null }, { locks: false }],
  [Object.create({ tickMs: 5 }), { tickMs: 5 }],
])("%j is read as %j", (given, options) => {
  expect(read(given)).toStrictEqual(options);
});

test.each([true, 1, 3, "true", "Yes", "y", " on ", "enabled", "1"])("%j turns a boolean on", (insecure) => {
  expect(read({ insecure })).toStrictEqual({ insecure: true });
});

test.each([false, null, 0, "", "false", "no", "n", "off", "disabled", "0"])("%j turns it off", (insecure) => {
  expect(read({ insecure })).toStrictEqual({ insecure: false });
});

test.each(["undefined", "null", "never", '"false"', -1, Number.NaN, {}, () => false])("%o is neither", (insecure) => {
  expect(() => read({ insecure })).toThrow("Give true or false.");
});

test("An unknown word for insecure allows no connection without TLS", async () => {
  const options = {
    processes: { a: "127.0.0.1:7000" },
    listen: "0.0.0.0:7000",
    insecure: "undefined" as never,
  };
  const refusal = { code: "option" };
  await expect(createElector({ ...options, id: "a", dataDir: "unused" })).rejects.toMatchObject(refusal);
});

test.each([
  [{ tickMs: "" }, 'create: tickMs is ""\nGive a number.'],
  [{ tickMs: "50ms" }, 'tickMs is "50ms"'],
  [{ tickMs: 50n }, "tickMs is 50"],
  [{ name: ["a"] }, "name is a list\nGive a string."],
  [{ store: "redis" }, "store is a text\nGive an object."],
  [{ log: "info" }, "log is a text\nGive a function."],
  [{ tickMS: 5 }, "create: there is no option tickMS\nDid you mean tickMs?"],
  [{ tickMS: undefined }, "there is no option tickMS"],
  [{ port: 80 }, "there is no option port\nThe options are tickMs, name, locks, insecure, log, store."],
  [undefined, "there are no options"],
])("%o is refused", (given, message) => {
  expect(() => read(given as object)).toThrow(message);
});

test("An adapter refuses a misspelt place", () => {
  expect(() => postgres({ query: vi.fn() }, { tabel: "leaders" } as object)).toThrow("Did you mean table?");
});

describe("Every host reads values from the environment, and refuses an unknown option", () => {
  const processes = async (): Promise<Record<number, string>> => ({ 1: `127.0.0.1:${(await freePorts(1))[0]}` });
  const hosts = {
    createElector: async (loose: object) => {
      const dataDir = mkdtempSync(join(tmpdir(), "interregnum-options-"));
      const more = { credentials: null, ...loose } as object;
      const elector = await createElector({ id: 1, processes: await processes(), dataDir, ...more });
      await elector.whenLeader();
      await elector.close();
    },
    createObserver: async (loose: object) => (await createObserver({ processes: await processes(), ...loose })).close(),
    createStoreElector: async (loose: object) => {
      const elector = await createStoreElector({ store: new Memory(), name: "a", ...loose });
      await elector.whenLeader();
      await elector.close();
    },
    createStoreObserver: async (loose: object) =>
      (await createStoreObserver({ store: new Memory(), name: "a", ...loose })).close(),
    createTabElector: async (loose: object) => {
      for (const [name, value] of Object.entries(pageWith(new Map()))) vi.stubGlobal(name, value);
      vi.stubGlobal("reportError", console.error);
      const elector = createTabElector({ name: "a", locks: false, ...loose });
      await elector.whenLeader();
      await elector.close();
    },
    createMemoryCluster: async (loose: object) => {
      const cluster = createMemoryCluster({
        algorithm: raftModel,
        size: 3,
        ...{ ...loose, lossPercent: "100" as never },
      });
      cluster.advance(50);
      expect(cluster.leaders).toEqual([]);
    },
  };
  test.each(Object.entries(hosts))("%s", { tags: ["long", "gate"] }, async (name, run) => {
    const hasTick = name !== "createMemoryCluster" && name !== "createObserver";
    const loose = { onError: null, ...(hasTick ? { tickMs: "50" } : {}) };
    await run(loose);
    await expect(run({ ...loose, httpPort: 8080 })).rejects.toThrow(`${name}: there is no option httpPort`);
  });
});
