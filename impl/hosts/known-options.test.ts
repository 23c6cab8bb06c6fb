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
  insecure: "risk",
  log: "function",
  store: "object",
};

function read(given: object): { readonly options: object; readonly warnings: readonly string[] } {
  const warnings: string[] = [];
  vi.spyOn(console, "warn").mockImplementation((message: string) => warnings.push(message));
  return { options: readOptions(given, kinds, { name: "create", fail: (message) => new Error(message) }), warnings };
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
  expect(read(given)).toStrictEqual({ options, warnings: [] });
});

test.each([true, 1, "true", "Yes", "y", " on ", "enabled", "1"])(
  "%j turns on an option that gives up safety",
  (insecure) => {
    expect(read({ insecure })).toStrictEqual({ options: { insecure: true }, warnings: [] });
  },
);

test.each([false, null, 0, "", "false", "no", "off", "0"])("%j leaves such an option off", (insecure) => {
  expect(read({ insecure })).toStrictEqual({ options: { insecure: false }, warnings: [] });
});

test.each(["undefined", "null", "disabled", "n", '"false"', -1, {}])("%j leaves it off, with a warning", (insecure) => {
  const warnings = [expect.stringContaining("ignores the option insecure")];
  expect(read({ insecure })).toStrictEqual({ options: { insecure: false }, warnings });
});

test("An unknown word for insecure allows no connection without TLS", async () => {
  const options = {
    processes: { a: "127.0.0.1:7000" },
    listen: "0.0.0.0:7000",
    insecure: "undefined" as never,
    onWarning() {},
  };
  const refusal = { code: "insecure" };
  await expect(createElector({ ...options, id: "a", dataDir: "unused" })).rejects.toMatchObject(refusal);
});

test.each([
  [{ tickMs: "" }, 'create: tickMs is ""\nGive a number.'],
  [{ tickMs: "50ms" }, 'tickMs is "50ms"'],
  [{ tickMs: 50n }, "tickMs is 50"],
  [{ name: ["a"] }, "name is a list\nGive a string."],
  [{ store: "redis" }, "Give an object."],
  [undefined, "there are no options"],
])("%o is refused", (given, message) => {
  expect(() => read(given as object)).toThrow(message);
});

test("What is ignored is named once, without its value", () => {
  const given = { tickMS: 5, password: "secret", log: "info" };
  expect(read(given)).toStrictEqual({
    options: {},
    warnings: [
      "interregnum: create ignores the unknown options tickMS, password. Did you mean tickMs?",
      "interregnum: create ignores the option log, which is no function.",
    ],
  });
  expect(read(given).warnings).toEqual([]);
});

test("onWarning gets it instead, each time, and may throw", async () => {
  const onWarning = vi.fn(() => Promise.reject(new Error("no log")));
  expect([read({ tickMS: 6, onWarning }).warnings, read({ tickMS: 6, onWarning }).warnings]).toEqual([[], []]);
  expect(onWarning.mock.calls).toMatchObject([[{ code: "option", isFatal: false }], [{ code: "option" }]]);
  await vi.waitFor(() =>
    expect(console.warn).toHaveBeenCalledWith(expect.stringContaining("onWarning throws Error: no log")),
  );
});

test("An adapter warns of a misspelt place, which version 0.1.0-6bd1388 ignored", () => {
  const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  postgres({ query: vi.fn() }, { tabel: "leaders" } as object);
  postgres({ query: vi.fn() }, { place: "leaders" } as object);
  expect(warn.mock.calls).toEqual([
    ["interregnum: postgres ignores the unknown option tabel. Did you mean table?"],
    [
      "interregnum: postgres ignores the unknown option place. The options are table, create, timeoutMs, allowTwoLeadersOnDisconnect, ownConnection.",
    ],
  ]);
});

describe("Every host accepts a whole configuration, and warns about the other keys", () => {
  const loose = { httpPort: 8080, onError: null, tickMs: "50" } as object;
  const processes = async (): Promise<Record<number, string>> => ({ 1: `127.0.0.1:${(await freePorts(1))[0]}` });
  const hosts = {
    createElector: async () => {
      const dataDir = mkdtempSync(join(tmpdir(), "interregnum-options-"));
      const more = { log: "info", credentials: null, ...loose } as object;
      const elector = await createElector({ id: 1, processes: await processes(), dataDir, ...more });
      await elector.whenLeader();
      await elector.close();
    },
    createObserver: async () => (await createObserver({ processes: await processes(), ...loose })).close(),
    createStoreElector: async () => {
      const elector = await createStoreElector({ store: new Memory(), name: "a", ...loose });
      await elector.whenLeader();
      await elector.close();
    },
    createStoreObserver: async () => (await createStoreObserver({ store: new Memory(), name: "a", ...loose })).close(),
    createTabElector: async () => {
      for (const [name, value] of Object.entries(pageWith(new Map()))) vi.stubGlobal(name, value);
      vi.stubGlobal("reportError", console.error);
      const elector = createTabElector({ name: "a", locks: false, ...loose });
      await elector.whenLeader();
      await elector.close();
    },
    createMemoryCluster: async () => {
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
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {});
    await run();
    expect(warn).toHaveBeenCalledWith(expect.stringMatching(`${name} ignores the unknown options? httpPort`));
  });
});
