// @module-tag long
/** The JavaScript of the main guides, from the text of their pages, as real processes on this machine. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { asserting, atHome } from "../../../../docs/test/snippets.ts";
import { recorded } from "../../../../model/cli/test/fixtures/recorder.ts";
import { freePorts } from "../ports.ts";
import { readRecipe } from "../recipe.ts";
import { until } from "./election.ts";
import { askPostgres } from "./servers/kinds/postgres.ts";
import { clientsFolder, missingPostgres } from "./servers/kinds.ts";
import { type Server, startPostgres } from "./servers/servers.ts";

const isPassedOver = missingPostgres !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";
const tsx = pathToFileURL(createRequire(import.meta.url).resolve("tsx")).href;
const names = ["web-0", "web-1", "web-2"];
const readExample = (page: string): string => readRecipe(page, "A complete example");

/** Code that stops the time of day at this moment. */
function setClock(time: string): string {
  return `(await import("node:test")).mock.timers.enable({ apis: ["Date"], now: ${Date.parse(time)} });\n`;
}

function readBlocks(page: string, language: string): readonly string[] {
  const text = readFileSync(new URL(`../../../../docs/${page}`, import.meta.url), "utf8");
  const [, ...blocks] = text.split(`\`\`\`${language}\n`);
  return blocks.map((block) => block.split("```")[0]!);
}

interface Program {
  readonly child: ChildProcess;
  readonly ended: Promise<unknown>;
  printed: string;
}

function start(code: string, env: NodeJS.ProcessEnv, cwd = clientsFolder): Program {
  const command = ["--import", tsx, "--input-type=module", "--eval", atHome(code, cwd)];
  const child = spawn(process.execPath, command, { cwd, env });
  const program = { child, ended: once(child, "close"), printed: "" };
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (program.printed += text));
  onTestFinished(() => void child.kill("SIGKILL"));
  return program;
}

async function waitForText(programs: readonly Program[], text: string): Promise<Program> {
  const find = (): Program | undefined => programs.find(({ printed }) => printed.includes(text));
  await until(() => `one prints "${text}": ${programs.map(({ printed }) => printed).join("\n")}`, find);
  return find()!;
}

async function stop(program: Program): Promise<void> {
  program.child.kill("SIGTERM");
  expect(await program.ended, program.printed).toEqual([0, null]);
}

/** Stops the leader, which must end by itself, and waits for its successor. */
async function replaceLeader(programs: readonly Program[]): Promise<void> {
  const leader = await waitForText(programs, "leading in epoch");
  await stop(leader);
  const others = programs.filter((program) => program !== leader);
  await waitForText(others, "leading in epoch");
}

/** A directory with certificates, and the source of `processes` with addresses of this machine. */
async function prepareCluster(): Promise<{ readonly directory: string; readonly processes: string }> {
  const directory = mkdtempSync(join(tmpdir(), "guides-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
  expect((await recorded(["certificates", join(directory, "tls"), ...names])).status).toBe(0);
  const addresses = (await freePorts(3)).map((port, index) => [names[index], `127.0.0.1:${port}`]);
  return { directory, processes: JSON.stringify(Object.fromEntries(addresses)) };
}

test("processes.md: three processes elect over TLS, and hand over the lead on SIGTERM", async () => {
  const { directory, processes } = await prepareCluster();
  writeFileSync(join(directory, "package.json"), '{ "type": "module" }');
  writeFileSync(join(directory, "devices.js"), "export const pollDevices = () => console.log('polled');");
  const code = readExample("reference/hosts/processes.md").replace(/(?<=const processes = ).*/, `${processes};`);
  expect(code).toContain(processes);
  const programs = names.map((name) => start(code, { NAME: name, DATA_DIR: name }, directory));
  await waitForText(programs, "polled");
  await replaceLeader(programs);
});

describe.skipIf(isPassedOver)("Over PostgreSQL", () => {
  let server: Server;
  let env: NodeJS.ProcessEnv;
  const ask = (statement: string): Promise<unknown> => askPostgres(server.port, statement);
  const waitUntilEmpty = (table: string): Promise<void> =>
    until(`${table} is empty`, async () => (await ask(`select count(*) from ${table}`)) === "0");

  beforeAll(async () => {
    server = await startPostgres();
    env = { DATABASE_URL: `postgres://postgres:none@127.0.0.1:${server.port}/postgres` };
    for (const page of ["stores/README", "hosts/jobs"]) await ask(readBlocks(`reference/${page}.md`, "text")[0]!);
  });
  afterAll(() => server.close());

  test("hosts.md: the service deletes expired rows, answers probes, and ends on SIGTERM", async () => {
    await ask("create table tokens as select now() as expires_at");
    const [port] = await freePorts(1);
    const program = start(readExample("reference/hosts/README.md"), { ...env, HOST: "127.0.0.1", PORT: `${port}` });
    await waitUntilEmpty("tokens");
    await until("it is ready", async () => (await fetch(`http://127.0.0.1:${port}/ready`)).ok);
    expect(await (await fetch(`http://127.0.0.1:${port}/metrics`)).text()).toContain("interregnum_leads{");
    await stop(program);
  });

  test("store.md: each order is counted once, before and after a handover", async () => {
    const order = (): Promise<unknown> => ask("insert into orders (cents) select 1 from generate_series(1, 500)");
    await ask("update revenue set cents = 0");
    await order();
    await replaceLeader([1, 2].map(() => start(readExample("reference/stores/README.md"), env)));
    await order();
    await waitUntilEmpty("orders");
    expect(await ask("select cents from revenue")).toBe(1_000);
  });

  /** Starts the program of once.md at a time, with a table and a job of this name. */
  const startJob = (name: string, time: string, change: (code: string) => string = String): Program => {
    const code = readExample("reference/hosts/jobs.md")
      .replace("update accounts", `update ${name}`)
      .replaceAll('"fees"', `"${name}"`);
    return start(setClock(time) + change(code), env);
  };
  const runUntil = async (text: string, program: Program): Promise<void> => stop(await waitForText([program], text));

  test("once.md: two processes catch up three nights, and charge each once", async () => {
    await ask("create table accounts as select 100 as cents");
    await runUntil("charged 2025-01-01", startJob("accounts", "2025-01-01T02:00Z"));
    const programs = [1, 2].map(() => startJob("accounts", "2025-01-04T12:00Z"));
    await stop(await waitForText(programs, "charged 2025-01-04"));
    expect(await ask("select cents from accounts")).toBe(60);
  });

  test("once.md: a run that has failed after its commit is repeated, and charges nothing more", async () => {
    await ask("create table wallets as select 100 as cents");
    const failLate = (code: string): string => code.replace(/console.log.*/, 'throw new Error("after the commit");');
    await runUntil("Error: after the commit", startJob("wallets", "2025-02-01T02:00Z", failLate));
    await runUntil("charged 2025-02-01", startJob("wallets", "2025-02-01T05:00Z"));
    expect(await ask("select cents from wallets")).toBe(90);
  });

  test("once.md: after a wrong clock and a repair, each night is charged once", async () => {
    await ask("create table purses as select 100 as cents");
    const repair = `import { runOnce } from "interregnum/hosts/store";
const at = new Date("2025-03-01T02:00Z");
await runOnce({ store: job.store, name: job.name, at, toleranceMs: 0, takeOver: true, repair: true }, () => {});
await pool.query(charge, [at]);`;
    await runUntil("charged 2025-03-02", startJob("purses", "2025-03-02T02:00Z"));
    await runUntil("lies in the future", startJob("purses", "2025-03-01T02:00Z"));
    const repairing = startJob("purses", "2025-03-01T04:00Z", (code) => code.replace(/await runOnSchedule.*/, repair));
    expect(await repairing.ended, repairing.printed).toEqual([0, null]);
    await runUntil("charged 2025-03-02", startJob("purses", "2025-03-02T02:00Z"));
    expect(await ask("select cents from purses")).toBe(80);
  });

  test("The short examples have the promised results, and no option that is ignored", async () => {
    const { directory, processes } = await prepareCluster();
    const examples = [
      ...["hosts/README", "stores/README", "hosts/processes", "hosts/jobs"].flatMap((page) =>
        readBlocks(`reference/${page}.md`, "js").slice(1),
      ),
      ...readBlocks("reference/hosts/run-once.md", "js"),
      ...readBlocks("production/troubleshooting.md", "js"),
      // `stateful-set.test.ts` runs the example that needs the names of pods.
    ].filter((code) => !code.includes("REPLICAS"));
    expect(examples.length).toBeGreaterThan(20);
    const importLine = /^import .*$/gm;
    const calls = examples.map((code) => `await run(async () => {\n${asserting(code.replace(importLine, ""))}});`);
    const imports = examples.flatMap((code) => code.match(importLine) ?? []);
    const given = { ...env, DIRECTORY: directory, PROCESSES: processes, TICK_MS: "1000", MAY_LEAD: "no" };
    const program = start([...imports, surroundings, ...calls, "await pool.end();"].join("\n"), given);
    expect(await program.ended, program.printed).toEqual([0, null]);
  });
});

/** What the short examples take for granted. Each gets an empty store, in which `web-1` leads the election `cron`. */
const surroundings = `
import { deepStrictEqual as $same } from "node:assert";
import { mkdtempSync, readFileSync } from "node:fs";
import * as overTcp from "interregnum/hosts/node";
import * as overStore from "interregnum/hosts/store";
import { isRaftMessage as isMessage } from "interregnum/raft";
import { raftModel as myModel } from "interregnum/raft/model";
import pg from "pg";

const { askToResign, postgres, raiseFence, readLastRun, runDue, runOnce } = overStore;
const opened = [];
const onWarning = (warning) => {
  console.warn(warning);
  if (warning.code === "option") process.exitCode = 1;
};
const track = (create) => async (options) => {
  const created = await create({ ...options, onWarning });
  opened.push(created);
  return created;
};
const createElector = track(overTcp.createElector);
const createStoreElector = track(overStore.createStoreElector);
const createStoreObserver = track(overStore.createStoreObserver);

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const store = postgres(pool, { table: "short_examples" });
const id = "web-0";
const read = (file) => readFileSync(process.env.DIRECTORY + "/tls/" + file);
const options = { id, processes: JSON.parse(process.env.PROCESSES) };
let elector;

async function run(example) {
  options.dataDir = mkdtempSync(process.env.DIRECTORY + "/data-");
  elector = await createStoreElector({ store, name: "cron", label: "web-1" });
  const reign = await elector.whenLeader();
  elector.lead = (work) => work(reign); // so that it ends, and throws what the work throws
  await example();
  await Promise.all(opened.splice(0).map((each) => each.close()));
  await pool.query("delete from short_examples");
}`;
