// `.ci/newest-node` runs this in a project with the packed package and the newest fast-check.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import * as fc from "fast-check";
import { changRobertsModel } from "interregnum/chang-roberts/model";
import { arbitraryRuns } from "interregnum/testing";

const page = readFileSync("node_modules/interregnum/docs/reference/testing/README.md", "utf8");
const [, example] = /```ts\n(import [^\n]*"fast-check";\n.*?)```/s.exec(page);
writeFileSync("example.mjs", example);
await import("./example.mjs");

// Only a property that fails makes fast-check shrink a run.
const sizes = [];
const isFalse = fc.property(arbitraryRuns(changRobertsModel, { nodes: [2, 20], faults: {} }), ({ scenario }) => {
  sizes.push(scenario.nodes);
  return false;
});
await assert.rejects(async () => fc.assert(isFalse, { seed: 1979 }), /Property failed/);
assert.ok(sizes[0] > 2);
assert.equal(sizes.at(-1), 2);
console.log(`arbitraryRuns works with fast-check ${fc.__version}.`);
