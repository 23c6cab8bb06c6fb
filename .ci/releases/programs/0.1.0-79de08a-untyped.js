// A JavaScript program written against version 0.1.0-79de08a. Its options come from the environment and from a
// configuration with other keys. Do not change it: mend the package.
import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { createMemoryCluster } from "interregnum/hosts/memory";
import { createElector } from "interregnum/hosts/node";
import { isRaftMessage } from "interregnum/raft";
import { raftModel } from "interregnum/raft/model";

const port = 24_000 + (process.pid % 4_000) * 2;
const configuration = { tickMs: "50", onError: null, credentials: null, log: "debug", databaseUrl: "none" };
const shared = {
  ...configuration,
  processes: { 1: `127.0.0.1:${port}`, 2: `127.0.0.1:${port + 1}` },
  algorithm: raftModel,
  isMessage: isRaftMessage,
  dataDir: mkdtempSync("data-"),
};

// The options of the second process are inherited.
const electors = [await createElector({ ...shared, id: 1 }), await createElector({ __proto__: shared, id: 2 })];
const reign = await new Promise((resolve) => {
  for (const elector of electors) elector.on("leader", resolve);
});
assert.ok(reign.epoch > 0);
await Promise.all(electors.map((elector) => elector.close()));
assert.ok(reign.signal.aborted);

const cluster = createMemoryCluster({ ...configuration, algorithm: raftModel, size: 3, lossPercent: "0", name: null });
cluster.advance(50);
assert.equal(cluster.leaders.length, 1);
