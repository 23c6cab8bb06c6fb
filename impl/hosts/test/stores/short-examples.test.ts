// @module-tag long
/** The JavaScript of the manual that is no whole program. */
import { expect, test } from "vitest";
import { asserting } from "../../../../docs/test/snippets.ts";
import { recorded } from "../../../../model/cli/test/fixtures/recorder.ts";
import { freePorts } from "../ports.ts";
import { readBlocks, readRecipe } from "../recipe.ts";
import { isPassedOver, openPostgresProject } from "./recipes/postgres-project.ts";

const pages = [
  ...["processes", "spread"].map((page) => `reference/hosts/${page}.md`),
  "reference/stores/README.md",
  "production/guarantees.md",
  "production/troubleshooting.md",
];

test.skipIf(isPassedOver)("The short examples have the promised results, and no option that is ignored", async () => {
  const { project, ask } = await openPostgresProject();
  await ask("create table revenue as select 0 as cents");
  expect((await recorded(["certificates", `${project.folder}/tls`, "web-0"])).status).toBe(0);
  const addresses = (await freePorts(3)).map((port, index) => [`web-${index}`, `127.0.0.1:${port}`]);
  const examples = [
    ...pages.flatMap((page) => readBlocks(page, "js")),
    // The recipes for mayLead, withLeader and tabs have their own tests.
    ...readBlocks("reference/hosts/README.md", "js").filter((code) => !/mayLead = |createTabElector/.test(code)),
    ...["Other algorithms", "Your own protocol"].flatMap((part) =>
      readBlocks("reference/hosts/own-host.md", "js", part),
    ),
    // The examples of schedules have their own tests.
    ...readBlocks("reference/hosts/jobs.md", "js", "runOnce"),
  ];
  expect(examples.length).toBeGreaterThan(15);
  const importLine = /^import .*$/gm;
  const calls = examples.map((code) => `await run(async () => {\n${asserting(code.replace(importLine, ""))}});`);
  const imports = examples.flatMap((code) => code.match(importLine) ?? []);
  project.save("all.mjs", [...imports, surroundings, ...calls, "await pool.end();"].join("\n"));
  await project.run(
    `PROCESSES='${JSON.stringify(Object.fromEntries(addresses))}' TICK_MS=1000 MAY_LEAD=no node all.mjs`,
  );
});

test.skipIf(isPassedOver)("The election of the README commits a fenced transaction", async () => {
  const { project, ask } = await openPostgresProject();
  const work = 'await client.query("create table written as select 1"); void elector.close();';
  const code = `import pg from "pg";
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
${readRecipe("../README.md", "Elect a leader").replace("// Read and write here.", `${work} //`)}
await pool.end();`;
  project.save("readme.mjs", code);
  await project.run("node readme.mjs");
  expect(await ask("table written")).toBe(1);
});

/** What the short examples take for granted. Each gets an empty store, in which `web-1` leads the election `cron`. */
const surroundings = `
import { deepStrictEqual as $same } from "node:assert";
import { mkdtempSync } from "node:fs";
import * as overTcp from "interregnum/hosts/node";
import * as overStore from "interregnum/hosts/store";
import { isRaftMessage as isMessage } from "interregnum/raft";
import { raftModel as myModel } from "interregnum/raft/model";
import pg from "pg";

const { postgres, raiseFence, readLastRun, runOnce } = overStore;
const opened = [];
const onWarning = (warning) => {
  console.warn(warning);
  if (warning.code === "option") process.exitCode = 1;
};
const track = (create) => async (options, work) => {
  const created = await create({ ...options, onWarning }, work);
  opened.push(created);
  return created;
};
const createElector = track(overTcp.createElector);
const createStoreElector = track(overStore.createStoreElector);
const spread = track(overStore.spread);
const createStoreObserver = track(overStore.createStoreObserver);

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const store = postgres(pool, { table: "short_examples" });
const id = "web-0";
const options = { id, processes: JSON.parse(process.env.PROCESSES) };
let elector;

async function run(example) {
  options.dataDir = mkdtempSync("data-");
  elector = await createStoreElector({ store, name: "cron", label: "web-1" });
  const reign = await elector.whenLeader();
  elector.lead = (work) => work(reign); // so that it ends, and throws what the work throws
  await example();
  await Promise.all(opened.splice(0).map((each) => each.close()));
  await pool.query("delete from short_examples");
}`;
