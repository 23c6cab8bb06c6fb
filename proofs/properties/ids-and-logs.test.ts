/** The reducers do the same with the ids that hosts make as with 1 to n, and keep their claims with long logs. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import { raftLogModel, raftLogModelWith } from "../../impl/algorithms/raft-log/model.ts";
import { raftProductionModelWith } from "../../impl/algorithms/raft-production/model.ts";
import { anyModel, registry } from "../../model/catalogue/registry.ts";
import { patched } from "../../model/museum/patch.ts";
import { moduleOf } from "../../model/museum/sources.ts";
import { packageRoot } from "../../model/package-root.ts";
import { checkRuns } from "../../model/testing/index.ts";
import { somebodyLeads } from "../../spec/claims/election.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { algorithmsWithLogs, logPositions, withLongLogs } from "./test/hosted.ts";
import { compareIds, compareLogPositions, compareLogs } from "./test/twins.ts";

const { seed = 1 } = fc.readConfigureGlobal();
const allOptions = {
  preVote: true,
  checkQuorum: true,
  leaderLease: true,
  transfer: true,
  resign: true,
  campaign: true,
};

test.each(Object.keys(registry))("%s depends only on the order of the ids", { tags: "long" }, (name) => {
  expect(compareIds(registry[name]!.model)).toBeNull();
});

test.each([
  ["raft-log with joint consensus", anyModel(raftLogModelWith({ ...raftLogModel.parameters!, membership: "joint" }))],
  ["raft-log with single changes", anyModel(raftLogModelWith({ ...raftLogModel.parameters!, membership: "single" }))],
  ["raft-production with its options", anyModel(raftProductionModelWith(allOptions))],
])("%s depends only on the order of the ids", { tags: "long" }, (_, model) => {
  expect(compareIds(model)).toBeNull();
});

test.each(Object.keys(logPositions))("%s depends only on the order of the logs' ends", { tags: "long" }, (name) => {
  expect(compareLogPositions(registry[name]!.model)).toBeNull();
});

test("raft-log does the same after a thousand entries as after a few batches", { tags: "long" }, () => {
  expect(compareLogs(raftLogModel)).toBeNull();
});

test.each(algorithmsWithLogs)(
  "%s keeps its claims with logs of a thousand entries or more",
  { tags: "long" },
  (name) => {
    const runs = name in logPositions ? 5 : 1;
    const tested: string[] = [];
    // ZooKeeper elects in only a third of such rounds, so three do not always test its claims.
    for (let round = 0; round < (tested.includes(somebodyLeads.name) ? 3 : 30); round++) {
      const model = withLongLogs(registry[name]!.model, seed + round);
      tested.push(...checkRuns(model, { nodes: 3, runs, steps: 80, seed: seed + round }).tested);
    }
    expect(tested).toContain(somebodyLeads.name);
  },
);

test.each([
  ["bully", "compares 32 bits of the ids", "process > cluster.self", "(process | 0) > (cluster.self | 0)", compareIds],
  [
    "zookeeper",
    "votes with 10 bits of its counter",
    "leader: self, zxid,",
    "leader: self, zxid: { ...zxid, counter: zxid.counter % 1024 },",
    compareLogPositions,
  ],
])("a mistake is found: %s %s", { tags: "long" }, async (name, _, right, mistake, compare) => {
  const file = `impl/algorithms/${name}/${name}.ts`;
  const text = patched(readFileSync(join(packageRoot(), file), "utf8"), [[right, mistake]], file);
  const exports = await moduleOf<Readonly<Record<string, Protocol>>>(text, file, file);
  expect(compare({ ...registry[name]!.model, protocol: exports[name]! })).not.toBeNull();
});
