/** What the programs of the reference need in order to end, and to show a result. Their pages leave that out. */
import { basename } from "node:path";
import type { Snippet } from "../../../../../docs/test/snippets.ts";
import { patched } from "../../../../../model/museum/patch.ts";

/** By page: code that reads the total to which a leader adds 1. */
const totals: Readonly<Record<string, string>> = {
  "azure-blob.md": "(await read()).total",
  "etcd.md": "await read()",
  "gcs.md": "(await read()).total",
  "kubernetes.md": 'Number((await core.readNamespacedConfigMap(place)).data!["total"])',
  "mongodb.md": '(await invoices.distinct("number")).length',
  "mysql.md": '(await pool.query<RowDataPacket[]>("select total from totals"))[0][0]!["total"]',
  "postgres-js.md": '(await sql`select total from totals`)[0]!["total"]',
  "postgres.md": '(await pool.query("select total from totals")).rows[0].total',
  "raise-fence.md": '(await pool.query("select total from totals")).rows[0].total',
  "redis.md": 'Number(await client.get("{cron}:total"))',
  "s3.md": "(await read()).total",
  "sqlite.md": "read.get()!.total",
  "zookeeper.md": "(await read()).total",
};

/** Without these options, the client would ask Google. */
const useStandIn = ["new Storage()", 'new Storage(JSON.parse(process.env["STORAGE_OPTIONS"]!))'] as const;

const spyOnLog = `import { vi } from "vitest";
const log = vi.spyOn(console, "log").mockImplementation(() => {});`;

const expectOneRun = `log.mock.calls.length; // 1
log.mockRestore();
await pool.end();`;

/** Code that uses a program without a leader, by the declaration that it uses. */
const uses: Readonly<Record<string, string>> = {
  "class App": `import { NestFactory } from "@nestjs/core";
import { SchedulerRegistry } from "@nestjs/schedule";
${spyOnLog}
const app = await NestFactory.createApplicationContext(App, { logger: ["error"] });
const job = app.get(SchedulerRegistry).getCronJob("reports");
await job.fireOnTick();
await job.fireOnTick();
await app.close();
${expectOneRun}`,

  "function migrate": `${spyOnLog}
await Promise.all([1, 2, 3].map(() => migrate().then(() => pool.query("select * from orders"))));
${expectOneRun}`,

  "const stores": `import { createStoreElector } from "interregnum/hosts/store";
for (const store of stores) {
  const elector = await createStoreElector({ store, name: "drizzle" });
  await elector.whenLeader();
  await elector.close();
}
await Promise.all([a.$client.end(), b.$client.end(), c.$client.end()]);`,
};

/** A leader closes its elector after its work instead of on SIGTERM, and the total must then be 1. */
export function addScaffolding({ where, code }: Snippet): Snippet {
  const page = basename(where).split(":")[0]!;
  const leads = code.includes(".lead(");
  const added = leads ? totals[page] : Object.entries(uses).find(([declaration]) => code.includes(declaration))?.[1];
  if (added === undefined) throw new Error(`Add code to scaffolding.ts that checks the result of ${where}`);
  if (!leads) return { where, code: `${code}${added}\n` };
  const ending = code
    .replace(/^process.once\("SIGTERM".*\n/m, "")
    .replace(
      /^(await elector\.lead\(.*?)^\}\);$/ms,
      (_, work) => `${work}  void elector.close();\n});\n${added}; // 1`,
    );
  return { where, code: page === "gcs.md" ? patched(ending, [useStandIn], where) : ending };
}
