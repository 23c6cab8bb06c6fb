// @module-tag long
/** The program of the guide on `spread` with 64 partitions, as real processes over PostgreSQL. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { atHome } from "../../../../docs/test/snippets.ts";
import { patched } from "../../../../model/museum/patch.ts";
import { readBlocks, readRecipe } from "../recipe.ts";
import { until } from "./election.ts";
import { askPostgres } from "./servers/kinds/postgres.ts";
import { clientsFolder, missingPostgres } from "./servers/kinds.ts";
import { startPostgres } from "./servers/servers.ts";

const page = "guides/share-partitions.md";
const isPassedOver = missingPostgres !== null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

/** The test learns the shares. The first process pauses itself at the worst moment: between a read and its write. */
const changes = [
  ["[0, 1, 2, 3]", "[...Array(64).keys()]"],
  ["await fence.transaction(", "pause();\nawait fence.transaction("],
  ["await new Promise(", "setInterval(() => process.send(shards.owned.length), 100).unref();\nawait new Promise("],
] as const;
const code = `${patched(readRecipe(page, "The program"), changes, page)}
function pause() {
  if (process.argv.splice(1).includes("pauses")) process.kill(process.pid, "SIGSTOP");
}
`;

test.skipIf(isPassedOver)("No order is lost or doubled if processes are paused, killed and stopped", async () => {
  const server = await startPostgres();
  onTestFinished(() => server.close());
  const ask = (statement: string): Promise<unknown> => askPostgres(server.port, statement);
  for (const table of readBlocks(page, "sh")[0]!.match(/create table [^"]*/g)!)
    await ask(table.replace("0, 3", "0, 63"));
  const command = ["--import", "tsx", "--input-type=module", "--eval", atHome(code, clientsFolder)];
  const env = { ...process.env, DATABASE_URL: `postgres://postgres:none@127.0.0.1:${server.port}/postgres` };
  const shares = new Map<ChildProcess, unknown>();
  let printed = "";
  const start = (role: string): ChildProcess => {
    const child = spawn(process.execPath, [...command, role], {
      env,
      cwd: clientsFolder,
      stdio: [0, "ignore", "pipe", "ipc"],
    });
    child.on("message", (share) => shares.set(child, share)).on("close", () => shares.delete(child));
    child.stderr!.on("data", (text) => (printed += text));
    onTestFinished(() => void child.kill("SIGKILL"));
    return child;
  };
  const reach = (wanted: string): Promise<void> =>
    until(
      () => `the shares are ${wanted}: ${printed}`,
      () => [...shares.values()].sort().join() === wanted,
    );
  const order = (): Promise<unknown> =>
    ask("insert into orders (part, cents) select n % 64, 1 from generate_series(1, 12800) n");
  const finish = (): Promise<void> =>
    until("all is counted", async () => (await ask("select count(*) from orders")) === "0");

  const [paused, killed, stopped] = ["pauses", "is killed", "is stopped", "stays"].map(start);
  await reach("16,16,16,16");
  await order();
  await finish();
  await until("the fence refuses the paused process", () => paused!.kill("SIGCONT") && printed.includes("fenced"));
  await order();
  killed!.kill("SIGKILL");
  await reach("21,21,22");
  await order();
  stopped!.kill("SIGTERM");
  expect(await once(stopped!, "exit")).toEqual([0, null]);
  await reach("32,32");
  await finish();
  expect(await ask("select array_agg(distinct cents) from revenue")).toEqual([600]);
});
