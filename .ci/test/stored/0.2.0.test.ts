/**
 * Today's code opens what version 0.2.0 stored in formats that it added, and talks to its adapters.
 *
 * | files | how they were made |
 * |---|---|
 * | `0.2.0-records.json` | What `runOnce` gave to a store, with another name for the machine, and what `gcs` gave to a bucket. |
 * | `adapter.mjs` | By hand, from the manual of that release. Its checker found the counts below. |
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { gcs, readLastRun, runOnce, type Store } from "../../../impl/hosts/store/index.ts";
import { calmScenario, explore } from "../../../model/checker/index.ts";
import { exploreNaively } from "../../../model/checker/test/naive/explore.ts";
import { open } from "../../../model/foreign/test/harness.ts";

const locate = (file: string): string => join(import.meta.dirname, "released", file);
const { jobs, objects } = JSON.parse(readFileSync(locate("0.2.0-records.json"), "utf8"));

test.each(["running", "done", "failed"])("The record of a job that is %s keeps its slot", async (status) => {
  const store: Store = {
    read: async (name) => (name === jobs[status].name ? jobs[status].record : null),
    write: () => Promise.reject(new Error("nothing is to be written")),
  };
  const at = new Date("2025-03-01T03:00Z");
  const job = { store, name: "fees", at, everyMs: 86_400_000, onWarning() {} };
  expect(await readLastRun(job)).toEqual({ at, status, epoch: 882_928_965, runner: "web-0" });
  expect(await runOnce(job, () => {})).toMatchObject({ hasRun: false, reason: status });
});

test.each([
  ["größe/held", "wéb 0_6f1c2a9e"],
  ["free", null],
])("The object of the election %s in Google Cloud Storage opens", async (election, holder) => {
  const bucket = { getFiles() {}, file: (name: string) => ({ getMetadata: async () => [objects[name]] }) };
  const record = await gcs(bucket).read(election, new AbortController().signal);
  expect(record).toEqual({ epoch: 41, holder, leaseMs: 18_000, version: "1740798000000000.1" });
});

test("An adapter for version 1 of the protocol has the same states", { tags: ["long"] }, () => {
  const model = { protocol: open([process.execPath, locate("adapter.mjs")]), requests: () => ["stand"], claims: [] };
  const scenario = { ...calmScenario, nodes: 2, crashes: 1, restarts: 1, requests: 1 };
  for (const search of [explore, exploreNaively]) {
    expect(search(model, scenario)).toMatchObject({ states: 442, transitions: 1_000 });
  }
});
