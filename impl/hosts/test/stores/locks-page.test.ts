// @module-tag long
/** The programs of the page "Replace a lock", as real processes that lose their lock. */
import { onTestFinished, test } from "vitest";
import { readRecipe } from "../recipe.ts";
import { isPassedOver, openPostgresProject } from "./recipes/postgres-project.ts";
import { Project, stop, waitForOutput } from "./recipes/project.ts";
import { programOf, startRedis } from "./servers/servers.ts";

const work = `import { once } from "node:events";
export async function work(signal) {
  console.log("begin");
  await once(signal, "abort");
  console.log("end");
}`;

/** The work must stop when the lock is lost, and begin again in the same process. */
async function expectToSurvive(project: Project, heading: string, loseLock: () => Promise<unknown>): Promise<void> {
  project.save("work.mjs", work);
  project.save("main.mjs", readRecipe("reference/hosts/locks.md", heading));
  const program = await waitForOutput([project.start("node main.mjs")], "begin");
  await loseLock();
  await stop(await waitForOutput([program], "begin\nend\nbegin"));
}

test.skipIf(isPassedOver)("The connection of an advisory lock ends", async () => {
  const { project, ask } = await openPostgresProject();
  const statement = "select pg_terminate_backend(pid) from pg_locks where locktype = 'advisory' and objid = 42";
  await expectToSurvive(project, "With an advisory lock", () => ask(statement));
});

const lacksRedis = programOf("redis-server") === null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

test.skipIf(isPassedOver || lacksRedis)("The key of a redlock is deleted", async () => {
  const server = await startRedis();
  onTestFinished(() => server.close());
  const project = new Project({ REDIS_URL: `redis://127.0.0.1:${server.port}` });
  await expectToSurvive(project, "Change over", () => project.run('redis-cli -u "$REDIS_URL" del jobs'));
});
