// @module-tag long
/** What is special about MongoDB, in a replica set of two. The rules for all stores are tested elsewhere. */
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { type MongoOptions, mongodb, type Store } from "../../store/index.ts";
import { freePort } from "../ports.ts";
import { Election, later, until } from "./election.ts";
import { askMongodb, type MongoClient, mongodbKinds, openMongoClient } from "./servers/kinds/mongodb.ts";
import { startMongodb } from "./servers/mongodb.ts";
import { startProxy } from "./servers/proxy.ts";
import type { Server } from "./servers/servers.ts";
import { awkwardNames, eventually, isPassedOver, never, record, writeAndReadNames } from "./servers/tools.ts";

describe.skipIf(isPassedOver(mongodbKinds[0]!))("MongoDB", () => {
  let primary: Server;
  let secondary: Server;
  beforeAll(async () => {
    [primary, secondary] = await Promise.all([startMongodb("set"), startMongodb("set")]);
    const members = [primary, secondary].map(({ port }, _id) => ({
      _id,
      host: `127.0.0.1:${port}`,
      priority: 1 - _id,
    }));
    await askMongodb(primary.port, { replSetInitiate: { _id: "set", members } }, "admin");
    // This holds the first election at once. Afterwards, a busy machine must not cause another one.
    await eventually(() => askMongodb(primary.port, { replSetStepUp: 1 }, "admin"));
    const config = { _id: "set", version: 2, members, settings: { electionTimeoutMillis: 600_000 } };
    await eventually(() => askMongodb(primary.port, { replSetReconfig: config }, "admin"));
  });
  afterAll(() => Promise.all([primary?.close(), secondary?.close()]));

  const connect = async (settings: object = {}, port = primary.port): Promise<MongoClient> => {
    const client = await openMongoClient(port, settings);
    onTestFinished(() => client.close());
    return client;
  };
  const open = (client: MongoClient, options: MongoOptions = {}): Store =>
    mongodb(client.db(), { timeoutMs: 60_000, ...options });

  test("keeps names apart and unchanged, whatever the settings of the client are", async () => {
    const store = open(await connect({ promoteValues: false, raw: true, readPreference: "secondary" }));
    expect(await writeAndReadNames(store, awkwardNames)).toEqual(awkwardNames);
    await expect(store.read("x".repeat(2_001), never())).rejects.toThrow(/MongoDB takes 2000/);
  });

  test("takes over a record in the format of the first version of this adapter", async () => {
    const documents = [{ _id: "stored", epoch: 7, holder: "web-1", leaseMs: 3_000, version: "v" }];
    await askMongodb(primary.port, { insert: "interregnum_elections", documents, writeConcern: { w: "majority" } });
    const store = open(await connect());
    expect(await store.read("stored", never())).toEqual({ ...record, version: "v" });
    expect(await store.write("stored", record, "v", never())).not.toBeNull();
  });

  test("confirms and shows a write only when a majority has it, although the client does not ask for that", async () => {
    const client = await connect({ w: 1, journal: false, readConcernLevel: "local" });
    const [patient, hasty] = [open(client), open(client, { timeoutMs: 500 })];
    const version = await patient.write("majority", record, null, never());
    await askMongodb(secondary.port, { fsync: 1, lock: true }, "admin");
    const next = { ...record, epoch: 8 };
    try {
      await eventually(async () => {
        await expect(hasty.write("majority", next, version, never())).rejects.toThrow(/replica/);
        const count = { count: "interregnum_elections", query: { _id: "majority", epoch: 8 } };
        expect(await askMongodb(primary.port, count)).toMatchObject({ n: 1 });
      });
      expect(await patient.read("majority", never())).toMatchObject({ epoch: 7 });
      const waiting = { currentOp: 1, "command.update": "interregnum_elections" };
      await eventually(async () =>
        expect(await askMongodb(primary.port, waiting, "admin")).toMatchObject({ inprog: [] }),
      );
    } finally {
      await askMongodb(secondary.port, { fsyncUnlock: 1 }, "admin");
    }
    await eventually(async () => expect(await patient.read("majority", never())).toMatchObject({ epoch: 8 }));
  });

  test("renews a thousand elections in one command, also if each has its own adapter", async () => {
    const client = await connect({ monitorCommands: true });
    const names = Array.from({ length: 1_000 }, (_, index) => `tenant-${index}`);
    const first = await Promise.all(names.map((name) => open(client).write(name, record, null, never())));
    const commands: string[] = [];
    client.on("commandStarted", ({ commandName }) => commands.push(commandName));
    const second = await Promise.all(names.map((name, at) => open(client).write(name, record, first[at]!, never())));
    expect([...first, ...second]).not.toContain(null);
    expect(commands).toEqual(["update"]);
  });

  test("lets a document that a transaction holds cost no other election its reign", () =>
    Election.run(async (election) => {
      const store = mongodb((await connect()).db());
      const names = Array.from({ length: 12 }, (_, index) => `held-${index}`);
      const [held, ...free] = await Promise.all(names.map((name) => election.join(store, { name })));
      const hold = async (): Promise<void> => {
        await election.findLeader([held!]);
        const client = await connect();
        const update = {
          update: "interregnum_elections",
          updates: [{ q: { _id: names[0] }, u: { $inc: { note: 1 } } }],
        };
        // It stays open until its client is closed. A renewal may come between.
        let txnNumber = 0n;
        await eventually(() =>
          client.db().command({ ...update, txnNumber: ++txnNumber, startTransaction: true, autocommit: false }),
        );
        await until("it has lost its leader", () => held!.elector.reign === null);
        await later(2_000);
        await client.db("admin").command({ killAllSessions: [] });
      };
      // The end of the transaction also interrupts other commands.
      await election.outlast(free, hold, true);
    }, 1_000));

  test("recovers if the server was down at first, and does not open a client that the program has closed", async () => {
    const port = await freePort();
    const client = await connect({ directConnection: true, serverSelectionTimeoutMS: 1_000 }, port);
    const store = open(client);
    await expect(store.read("late", never())).rejects.toThrow(/ECONNREFUSED|Server selection timed out/);
    const proxy = await startProxy(primary.port, { host: "127.0.0.1", port });
    onTestFinished(() => proxy.close());
    expect(await eventually(() => store.read("late", never()))).toBeNull();
    await client.close();
    for (const _ of [1, 2]) await expect(store.read("late", never())).rejects.toThrow(/Close the elector before/);
  });

  test("leaves other documents alone, and notices a collation that makes names equal", async () => {
    const client = await connect();
    const writeConcern = { w: "majority" };
    await client.db().command({ insert: "users", documents: [{ _id: "cron", password: "secret" }], writeConcern });
    const users = open(client, { collection: "users" });
    await expect(users.read("cron", never())).rejects.toMatchObject({ code: "record" });
    await expect(users.write("cron", record, null, never())).rejects.toMatchObject({ code: "record" });
    const unchanged = { count: "users", query: { password: "secret", epoch: { $exists: false } } };
    expect(await client.db().command(unchanged)).toMatchObject({ n: 1 });

    await client.db().command({ create: "words", collation: { locale: "en", strength: 1 } });
    const words = open(client, { collection: "words" });
    await words.write("cron", record, null, never());
    await expect(words.read("CRON", never())).rejects.toThrow(/collation/);
  });

  test("refuses a client instead of a database, and wrong options", async () => {
    const client = await connect();
    expect(() => mongodb(client as never)).toThrow(/Give a Db/);
    expect(() => open(client, { collection: "system.users" })).toThrow(/collection is "system.users"/);
  });
});
