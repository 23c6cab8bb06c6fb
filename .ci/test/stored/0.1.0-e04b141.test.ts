/**
 * Today's code opens what version 0.1.0-e04b141 stored in formats that it added.
 *
 * | files | how they were made |
 * |---|---|
 * | `bully.vectors.jsonl` | `check bully --nodes 2 --vectors FILE` |
 * | `replays.json` | The option `replay` of the failures of the two checks below. |
 */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { bullyModel } from "../../../impl/algorithms/bully/model.ts";
import { createLease } from "../../../model/bench/scheduler/leases.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { recorded } from "../../../model/cli/test/fixtures/one-scenario.ts";
import { checkElection, checkRuns } from "../../../model/testing/index.ts";

const read = (file: string): string => readFileSync(join(import.meta.dirname, "released", file), "utf8");
const replays = JSON.parse(read("replays.json"));

test("Test vectors are written as they were", { tags: ["long", "gate"] }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-stored-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  await recorded(["check", "bully", "--nodes", "2", "--vectors", "new.jsonl"], { algorithms: registry, directory });
  expect(readFileSync(join(directory, "new.jsonl"), "utf8")).toBe(read("bully.vectors.jsonl"));
});

test("A replay of checkRuns shows its violation", () => {
  const options = { nodes: 3, faults: { partitions: 1 }, claims: ["at most one leads"], replay: replays.checkRuns };
  expect(() => checkRuns(bullyModel, options)).toThrow(/at most one leads.*partition {2}1 \| 2/s);
});

test("A replay of checkElection shows its violation", { tags: ["long", "gate"] }, async () => {
  const election = { ...createLease("deletes any lock"), replay: replays.checkElection };
  await expect(checkElection(election)).rejects.toThrow(/late request \(2203 ms\).*at most one leads: processes/s);
});
