import { type MongoDatabase, mongodb } from "../../../../store/index.ts";
import { findMissing } from "../installed.ts";
import { client, type Repair, type StoreKind } from "../kind.ts";
import { startMongodb } from "../mongodb.ts";

/** The parts of a `MongoClient` that tests use. */
export interface MongoClient {
  db(name?: string): MongoDatabase;
  on(event: "commandStarted", listener: (event: { readonly commandName: string }) => void): unknown;
  close(): Promise<void>;
}

export async function openMongoClient(port: number, options: object = {}, host = "127.0.0.1"): Promise<MongoClient> {
  const { MongoClient } = await client<{ MongoClient: new (url: string, options: object) => MongoClient }>("mongodb");
  return new MongoClient(`mongodb://${host}:${port}/test`, options);
}

/** Runs a command over a client of its own. */
export async function askMongodb<Answer>(port: number, command: object, database = "test"): Promise<Answer> {
  const own = await openMongoClient(port, { directConnection: true });
  return (own.db(database).command(command) as Promise<Answer>).finally(() => own.close());
}

/** Keeps a pool of two connections busy until its client is closed. */
export async function occupyMongoClient(own: MongoClient): Promise<Repair> {
  const sleep = (): Promise<unknown> => own.db("admin").command({ sleep: 1, secs: 600, lock: "none" });
  for (const _ of [1, 2]) sleep().catch(() => {});
  return async () => {};
}

const collection = "interregnum_elections";

export const mongodbKinds: readonly StoreKind[] = [
  {
    name: "MongoDB with mongodb",
    missing: findMissing("mongodb", "mongod"),
    serve: () => startMongodb(),
    async open(port, _directory, host) {
      const own = await openMongoClient(port, { maxPoolSize: 2 }, host);
      const occupy = (): Promise<Repair> => occupyMongoClient(own);
      return { store: mongodb(own.db()), close: () => own.close(), end: () => own.close(), occupy };
    },
    remove: (port, _directory, _id) => askMongodb(port, { delete: collection, deletes: [{ q: { _id }, limit: 1 }] }),
    async addOtherData(port, _directory, _id) {
      await askMongodb(port, { update: collection, updates: [{ q: { _id }, u: { $set: { note: "kept" } } }] });
      const count = { count: collection, query: { _id, note: "kept" } };
      return async () => (await askMongodb<{ n: number }>(port, count)).n === 1;
    },
    async block(port) {
      await askMongodb(port, { fsync: 1, lock: true }, "admin");
      return () => askMongodb(port, { fsyncUnlock: 1 }, "admin");
    },
    // Each client also has connections that watch the server. What could add up is the commands that wait.
    async countConnections(port) {
      const command = { currentOp: 1, active: true, ns: /^test\./ };
      return (await askMongodb<{ inprog: unknown[] }>(port, command, "admin")).inprog.length;
    },
    async openRefused(port, _directory, password) {
      await askMongodb(port, { dropAllUsersFromDatabase: 1 });
      const own = await openMongoClient(port, { auth: { username: "late", password } });
      const repair = (): Promise<unknown> =>
        askMongodb(port, { createUser: "late", pwd: password, roles: ["readWrite"] });
      return { store: mongodb(own.db()), close: () => own.close(), repair };
    },
  },
];
