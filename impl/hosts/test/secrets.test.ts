/** A text in place of an object is often a secret, such as the URL of a database. No error or warning repeats it. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import { afterAll, describe, expect, test } from "vitest";
import { raft } from "../../algorithms/raft/index.ts";
import { raftModel } from "../../algorithms/raft/model.ts";
import { createTabElector } from "../browser/index.ts";
import { createMemoryCluster } from "../memory/index.ts";
import * as node from "../node/index.ts";
import * as portable from "../portable/index.ts";
import { createRunner } from "../runner/index.ts";
import * as stores from "../store/index.ts";

const secret = "made-up-4711";
const url = `postgres://app:${secret}@127.0.0.1:1/shop`;

const dataDir = mkdtempSync(join(tmpdir(), "interregnum-secrets-"));
afterAll(() => rmSync(dataDir, { recursive: true }));

const work = (): void => {};
const overStore = { store: stores.memoryStore(), name: "a" };
const job = { ...overStore, cron: "0 3 * * *" };
const processes = { a: "127.0.0.1:1" };
const transport = portable.overPorts({});

/** Each function with right options, and those of its options that take an object or a function. */
const hosts: readonly (readonly [string, (options: never, work: never) => unknown, object, string])[] = [
  ["createStoreElector", stores.createStoreElector, overStore, "store onError onWarning"],
  ["createStoreObserver", stores.createStoreObserver, overStore, "store onError"],
  ["askToResign", stores.askToResign, overStore, "store"],
  ["readLastRun", stores.readLastRun, overStore, "store"],
  ["runOnce", stores.runOnce, { ...overStore, at: new Date(), toleranceMs: 0 }, "store signal at"],
  ["runDue", stores.runDue, job, "store signal"],
  ["runOnSchedule", stores.runOnSchedule, job, "store signal"],
  ["spread", stores.spread, { ...overStore, keys: [1] }, "store keys"],
  ["createElector", node.createElector, { id: "a", processes, dataDir }, "processes credentials algorithm parameters"],
  ["createObserver", node.createObserver, { processes }, "processes credentials"],
  [
    "the portable createElector",
    portable.createElector,
    { id: "a", processes: ["a"], transport, storage: { load: () => null, save: work } },
    "processes transport storage algorithm parameters",
  ],
  ["createTabElector", createTabElector, { name: "a" }, "algorithm onError"],
  [
    "createRunner",
    createRunner,
    { protocol: raft, cluster: { self: 1, processes: [1] }, send: work, tickMs: 100 },
    "protocol cluster send storage clock",
  ],
  ["createMemoryCluster", createMemoryCluster, { algorithm: raftModel, size: 3 }, "algorithm parameters"],
];

async function expectQuietRefusal(call: () => unknown): Promise<void> {
  const error: unknown = await (async () => void (await call()))().catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ message: expect.stringContaining("\n") });
  expect(inspect(error, { depth: 8 })).not.toContain(secret);
}

describe.each(hosts)("%s", (_name, create, options, names) => {
  test("refuses a URL in place of its options", () => expectQuietRefusal(() => create(url as never, work as never)));

  test.each(names.split(" "))("refuses a URL as %s", (name) =>
    expectQuietRefusal(() => create({ ...options, [name]: url } as never, work as never)),
  );
});

test.each<readonly [string, () => unknown]>([
  ["the address of a process", () => node.createElector({ id: "a", processes: { a: url }, dataDir })],
  ["listen", () => node.createElector({ id: "a", processes, listen: url, dataDir })],
  ["a key", () => node.createObserver({ processes, credentials: { key: url, cert: url, ca: url } })],
  ["the pool of a fence", () => stores.raiseFence(url as never, "a", { epoch: 1 } as never)],
  ["the store of checkStore", () => stores.checkStore(url as never)],
])("A URL is refused as %s", (_place, call) => expectQuietRefusal(call));
