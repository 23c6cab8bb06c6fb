// A program written against version 0.1.0-6bd1388. `npm run test:releases` runs it with that release and with today's
// package, and `.ci/consumer` checks its types. Do not change it: mend the package.
import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { createMemoryCluster } from "interregnum/hosts/memory";
import { createElector, createObserver, type Elector, HostError } from "interregnum/hosts/node";
import { createStoreElector, createStoreObserver, type Store, type StoredRecord } from "interregnum/hosts/store";
import { calmScenario, explore } from "interregnum/model";
import { recordLeaseModel } from "interregnum/record-lease/model";
import { viewstampedModel } from "interregnum/viewstamped/model";

// Named processes with the default algorithm, the leader's work, and an observer.
const port = 24_000 + (process.pid % 2_600) * 3;
const names = ["web-0", "web-1", "web-2"];
const processes = Object.fromEntries(names.map((name, i) => [name, `127.0.0.1:${port + i}`]));
const dataDir = mkdtempSync("data-");
const electors = await Promise.all(names.map((id) => createElector({ id, processes, dataDir, tickMs: 100 })));
const works: Promise<void>[] = [];
const leader = await new Promise<Elector>((resolve) => {
  for (const elector of electors) {
    const working = elector.lead(async ({ signal }) => {
      resolve(elector);
      await new Promise((end) => signal.addEventListener("abort", end));
    });
    works.push(working);
  }
});
assert.ok(names.includes(leader.nameOf(leader.id)));
assert.match(leader.metrics, /^interregnum_/m);
const observer = await createObserver({ processes });
while (observer.leaderName === null) await new Promise((resolve) => setTimeout(resolve, 20));
await observer.close();
await leader.close();
assert.notEqual(await Promise.race(electors.filter((one) => one !== leader).map((one) => one.whenLeader())), null);
await Promise.all([...electors.map((elector) => elector.close()), ...works]);
await assert.rejects(
  createElector({ id: "web-9", processes, dataDir }),
  (error) => error instanceof HostError && error.code === "option",
);

// A store of the program's own.
let record: StoredRecord | null = null;
const store: Store = {
  read: async () => record,
  write: async (_election, next, over) => {
    if ((record?.version ?? null) !== over) return null;
    record = { ...next, version: `${Number(over ?? 0) + 1}` };
    return record.version;
  },
};
const first = await createStoreElector({ store, name: "cron", label: "first", firstEpoch: 7 });
assert.equal((await first.whenLeader())?.epoch, 7);
const watching = await createStoreObserver({ store, name: "cron" });
assert.equal(watching.leaderName, "first");
const second = await createStoreElector({ store, name: "cron" });
await first.close();
assert.ok(((await second.whenLeader())?.epoch ?? 0) > 7);
await Promise.all([second.close(), watching.close()]);

const cluster = createMemoryCluster({ algorithm: viewstampedModel, size: 3 });
const follower = cluster.observe();
cluster.advance(30);
assert.equal(follower.leadership.leader, cluster.leaders[0]?.id);

const { verdicts } = explore(recordLeaseModel, { ...calmScenario, bounds: { epoch: 1 } });
assert.ok(verdicts.length > 0 && verdicts.every(({ claimed, verdict }) => !claimed || verdict !== "violated"));
