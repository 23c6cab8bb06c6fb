// @module-tag long
/**
 * The programs of the pages on stores and jobs, with real clients and real servers. If a store is missing,
 * its program is skipped, or fails with INTERREGNUM_RUNTIMES=all.
 */
import { execFile } from "node:child_process";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { runInNewContext } from "node:vm";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { complaintsAbout } from "../../../../.ci/test/compiled.ts";
import { snippetsOfPage, written } from "../../../../docs/test/snippets.ts";
import { drizzlePools, fencePage, prismaSchema, readFencePrograms } from "./recipes/orms.ts";
import { addScaffolding } from "./recipes/scaffolding.ts";
import { runAsTwoLeaders } from "./recipes/two-leaders.ts";
import { azuriteAccount } from "./servers/azurite.ts";
import { describeGcsClient } from "./servers/gcs.ts";
import { client } from "./servers/kind.ts";
import { askMongodb } from "./servers/kinds/mongodb.ts";
import { askPostgres } from "./servers/kinds/postgres.ts";
import { clientsFolder, storeKinds, testDirectory } from "./servers/kinds.ts";
import { describeCluster } from "./servers/kubernetes.ts";
import { minioCredentials } from "./servers/minio.ts";
import { startMongodb } from "./servers/mongodb.ts";
import { startPausingProxy } from "./servers/pausing-proxy.ts";
import type { Server } from "./servers/servers.ts";
import { eventually } from "./servers/tools.ts";

/** The parts of a client of `ioredis` that are used. */
interface Counter {
  get(key: string): Promise<string | null>;
  incr(key: string): Promise<number>;
  disconnect(): void;
}

const isPassedOver =
  process.env["INTERREGNUM_RUNTIMES"] !== "all" &&
  storeKinds.some(({ name, missing }) => missing !== null && !name.includes("node:sqlite"));
const pages = readdirSync(new URL("../../../../docs/reference/stores", import.meta.url))
  .filter((file) => file !== "README.md")
  .map((file) => `docs/reference/stores/${file}`);
const ofPages = ["docs/reference/hosts/jobs.md", ...pages].flatMap(snippetsOfPage);
const snippets = [...ofPages, ...readFencePrograms(), drizzlePools].map(addScaffolding);
const programs = written(snippets, "generated", clientsFolder);
// NestJS needs these decorators.
writeFileSync(
  join(clientsFolder, "generated/tsconfig.json"),
  '{ "compilerOptions": { "experimentalDecorators": true } }',
);

/** The programs in which a leader adds 1 to a total. */
const recipes = snippets.filter(({ code }) => code.includes(".lead("));

/** Those with a read-only pool, changed to an ordinary one. */
const overOrdinaryPools = recipes
  .filter(({ code }) => code.includes("readOnlyPool"))
  .map(({ where, code }) => ({
    where: `ordinary ${where}`,
    code: code.replace("read_only=on", "read_only=off").replace("readOnlyPool: true", ""),
  }));

/** Generates the client of Prisma. With these variables, Prisma asks no server. */
async function generatePrismaClient(): Promise<void> {
  const schema = join(clientsFolder, "generated/schema.prisma");
  writeFileSync(schema, prismaSchema);
  const command = [join(clientsFolder, "node_modules/prisma/build/index.js"), "generate", "--schema", schema];
  const env = { ...process.env, CHECKPOINT_DISABLE: "1", PRISMA_SCHEMA_ENGINE_BINARY: process.execPath };
  await promisify(execFile)(process.execPath, command, { cwd: clientsFolder, env });
}

/** Transactions need a replica set. This one soon aborts the transaction of a paused leader. */
async function startMongodbSet(): Promise<Server> {
  const server = await startMongodb("set");
  const members = [{ _id: 0, host: `127.0.0.1:${server.port}` }];
  await askMongodb(server.port, { replSetInitiate: { _id: "set", members } }, "admin");
  await askMongodb(server.port, { setParameter: 1, transactionLifetimeLimitSeconds: 1 }, "admin");
  await eventually(() => askMongodb(server.port, { create: "invoices" }));
  return server;
}

describe.skipIf(isPassedOver)("the programs of the pages on stores and jobs", () => {
  let postgresPort = 0;
  let databases = 0;
  const directory = testDirectory();
  const servers: Server[] = [];
  const serve = async (client: string): Promise<number> => {
    const kind = storeKinds.find(({ name }) => name.includes(client))!;
    const server = await (client === "MongoDB" ? startMongodbSet() : kind.serve!());
    servers.push(server);
    return server.port;
  };
  beforeAll(async () => {
    const [pg, redis, etcd, zooKeeper, kubernetes, mysql, mongodb, minio, azurite, gcs] = await Promise.all(
      ["with pg", "ioredis", "etcd", "ZooKeeper", "Kubernetes", "MySQL", "MongoDB", "S3", "Azure", "Google"].map(serve),
    );
    const [kubeconfig, none] = [join(directory.path, "config"), join(directory.path, "none")];
    writeFileSync(kubeconfig, describeCluster(kubernetes!));
    postgresPort = pg!;
    const { name, key } = azuriteAccount;
    const settings = {
      REDIS_URL: `redis://127.0.0.1:${redis}`,
      ETCD_URL: `http://127.0.0.1:${etcd}`,
      ZOOKEEPER_ADDRESSES: `127.0.0.1:${zooKeeper}`,
      DATABASE_FILE: join(directory.path, "data"),
      KUBECONFIG: kubeconfig,
      POD_NAMESPACE: "default",
      MYSQL_URL: `mysql://root@127.0.0.1:${mysql}/test`,
      MONGODB_URL: `mongodb://127.0.0.1:${mongodb}/test`,
      AZURE_STORAGE_CONNECTION_STRING: `DefaultEndpointsProtocol=http;AccountName=${name};AccountKey=${key};BlobEndpoint=http://127.0.0.1:${azurite}/${name}`,
      BUCKET: "test",
      STORAGE_OPTIONS: JSON.stringify(describeGcsClient(gcs!)),
      // With these, the client of S3 uses no profile of this machine, and asks nobody else.
      AWS_ENDPOINT_URL_S3: `http://127.0.0.1:${minio}`,
      AWS_REGION: "us-east-1",
      AWS_ACCESS_KEY_ID: minioCredentials.accessKeyId,
      AWS_SECRET_ACCESS_KEY: minioCredentials.secretAccessKey,
      AWS_EC2_METADATA_DISABLED: "true",
      AWS_DEFAULTS_MODE: "legacy",
      AWS_CONFIG_FILE: none,
      AWS_SHARED_CREDENTIALS_FILE: none,
    };
    for (const other of Object.keys(process.env)) if (other.startsWith("AWS_")) vi.stubEnv(other, undefined);
    for (const [variable, value] of Object.entries(settings)) vi.stubEnv(variable, value);
  });
  beforeAll(generatePrismaClient);
  // Several programs have a table of the same name.
  beforeEach(async () => {
    databases += 1;
    await askPostgres(postgresPort, `create database page_${databases}`);
    vi.stubEnv("DATABASE_URL", `postgres://postgres:none@127.0.0.1:${postgresPort}/page_${databases}`);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await Promise.all(servers.map((server) => server.close()));
    directory.remove();
  });

  test("compile with the types of the real clients", () => {
    expect(complaintsAbout(programs)).toEqual([]);
  });

  test.each(snippets.map(({ where }, index) => [where, programs[index]!]))(
    "run with the promised results: %s",
    async (_where, file) => {
      await import(pathToFileURL(file).href);
    },
  );

  test("the options on the page of Redis keep a command whose answer is lost from being sent twice", async () => {
    const { code } = recipes.find(({ where }) => where.includes("redis.md"))!;
    const optionsOfPage: object = runInNewContext(`(${/new Redis\(.*, (\{.*\})\);/.exec(code)![1]})`);
    const { Redis } = await client<{ Redis: new (port: number, host: string, options: object) => Counter }>("ioredis");
    const proxy = await startPausingProxy(Number(new URL(process.env["REDIS_URL"]!).port));
    onTestFinished(() => proxy.close());
    const addOne = async (key: string, options: object): Promise<unknown> => {
      const redis = new Redis(proxy.port, "127.0.0.1", options);
      onTestFinished(() => redis.disconnect());
      await redis.get(key);
      proxy.loseAnswer();
      const outcome = await redis.incr(key).catch(() => "failed");
      return [outcome, await redis.get(key)];
    };
    expect(await addOne("by default", {})).toEqual([2, "2"]);
    expect(await addOne("as on the page", optionsOfPage)).toEqual(["failed", "1"]);
  });

  describe("as two leaders, of which the old one is held back at each statement", () => {
    test("each page of a store has such a program", () => {
      const pagesWithRecipe = new Set(recipes.map(({ where }) => where.split(":")[0]));
      expect([...pagesWithRecipe]).toEqual([...pages, fencePage]);
    });

    test.each([...recipes, ...overOrdinaryPools].map((recipe) => [recipe.where, recipe] as const))(
      "lose and double nothing: %s",
      async (_where, recipe) => {
        const { faults, refusals } = await runAsTwoLeaders(recipe);
        expect(faults).toEqual([]);
        expect(refusals).toBeGreaterThan(0);
      },
    );

    test("insert a number twice in MongoDB without the fence in the transaction", async () => {
      const { where, code } = recipes.find(({ where }) => where.includes("mongodb.md"))!;
      const unchecked = { where: `unchecked ${where}`, code: code.replace(/^ *const fence = .*\n.*\n/m, "") };
      const { faults } = await runAsTwoLeaders(unchecked, { endsAtFault: true });
      expect(faults).toEqual([expect.stringContaining("2 additions were confirmed, and the total has grown by 1")]);
    });

    test.each(overOrdinaryPools.map((recipe) => [recipe.where, recipe] as const))(
      "lose an addition without fence.protect: %s",
      async (_where, { where, code }) => {
        const unchecked = {
          where: `unchecked ${where}`,
          code: code.replace("fence.protect", "((_run, work) => work())"),
        };
        const { faults } = await runAsTwoLeaders(unchecked, { endsAtFault: true });
        expect(faults).toEqual([expect.stringContaining("2 additions were confirmed, and the total has grown by 1")]);
      },
    );

    test.each(
      recipes.filter(({ code }) => code.includes("readOnlyPool")).map((recipe) => [recipe.where, recipe] as const),
    )("are refused by the server without fence.protect: %s", async (_where, { where, code }) => {
      const stray = { where: `stray ${where}`, code: code.replace("fence.protect", "((_run, work) => work())") };
      const { faults } = await runAsTwoLeaders(stray, { endsAtFault: true });
      expect(faults).toEqual([expect.stringContaining("in a read-only transaction")]);
    });
  });
});
