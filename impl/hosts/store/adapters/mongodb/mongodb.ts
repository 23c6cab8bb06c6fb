import { randomUUID } from "node:crypto";
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { checkClient, codeOf, describeFailure, endWithClient, readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchStore, StoreWrite } from "../../batch-store.ts";
import { gatherParts } from "../../batches.ts";
import { checkLabel, checkName } from "../../limits.ts";
import { showName } from "../../secrets.ts";
import { SpareClient } from "../../spare/spare-client.ts";
import { describeForeignRecord, type Store, type StoredRecord } from "../../store.ts";
import { createCopier, hasEnded, type MongoClient } from "./mongodb-client.ts";

/** The methods of a `Db` of the package `mongodb` that are used. */
export interface MongoDatabase {
  /** Runs a command. It inherits neither the read preference nor the concerns of the client. */
  command(command: object, options?: object): Promise<object>;
}

/** The options for MongoDB. */
export interface MongoOptions {
  /** The collection: `interregnum_elections` by default. */
  readonly collection?: string;
  /**
   * After how many milliseconds without an answer a command is ended. By default this follows from the
   * tick.
   */
  readonly timeoutMs?: number;
}

const kinds = { collection: "string", timeoutMs: "number" } as const;

/** With this limit and that of labels, a batch stays below the 16 MB of a command. */
const mostNameBytes = 2_000;

/**
 * A collection of MongoDB as the store of an election. Many elections share one collection.
 *
 * @remarks
 * Whatever the client's settings are, it uses the primary, and a write counts when a majority has it on disk.
 *
 * Elections use the pool of the client, and the renewals of up to 2,000 are one command. Once a command is overdue or
 * fails repeatedly, they move to a copy of the client, which begins with the servers that are known by then. If no
 * copy works while the client answers, they use the client again, with a warning.
 *
 * A command waits for each document that a transaction holds. It is then split into 16, once a tick, unless the server
 * holds up all writes. Other elections can lose their reigns before the held documents are alone: if several are held,
 * if the machine is busy, or if a process has more than 256 elections. So keep this collection out of your transactions.
 *
 * @throws HostError `option` if the database or an option is wrong
 */
export function mongodb(database: MongoDatabase, options: MongoOptions = {}): Store {
  checkClient("mongodb", database, ["command"], "Give a Db of the package mongodb, such as client.db().");
  const { collection = "interregnum_elections", timeoutMs } = readAdapterOptions("mongodb", options, kinds);
  if (/^$|^system\.|[$\0]/.test(collection)) {
    const remedy = "Give a name without $ that does not begin with system.";
    throw new HostError("option", `mongodb: collection is ${showName(collection)}\n${remedy}`);
  }
  // Each call of `client.db()` returns another object.
  const { client = database, databaseName } = database as Partial<Database>;
  const make = (): Store => {
    const batches = new Collection(database, collection);
    const store = gatherParts(
      (election, write) => (write === null ? "" : (batches.parts.get(election) ?? "")),
      () => [batches, { timeoutMs }],
    );
    return endWithClient(
      { ...store, warnings: batches.warnings },
      "MongoDB",
      () => hasEnded(client as MongoClient),
      () => batches.close(),
    );
  };
  const store = shareStore(client, ["mongodb", databaseName, collection, timeoutMs], make, (election) =>
    checkName("MongoDB", election, mostNameBytes),
  );
  return {
    ...store,
    write: async (election, record, over, signal) => store.write(election, checkLabel("MongoDB", record), over, signal),
  };
}

/** Further parts of a `Db`. */
interface Database {
  readonly databaseName: string;
  readonly client: MongoClient;
}

/** Into how many parts a batch of writes is split if it has waited in vain. */
const splits = 16;

/** Whether the server accepts writes, says that they have to wait, or gives no answer. */
type Verdict = "free" | "paused" | "silent";

interface Failure {
  readonly code: number;
  readonly errmsg: string;
}

interface UpdateAnswer {
  readonly nModified: number;
  readonly writeErrors?: readonly (Failure & { readonly index: number })[];
  readonly writeConcernError?: Failure;
}

interface FindAnswer {
  readonly cursor: { readonly firstBatch: readonly Readonly<Record<string, unknown>>[] };
}

/** Remedies by the numbers in the page "Error Codes" of MongoDB's manual. */
const remedies: readonly (readonly [readonly number[], string])[] = [
  [[18], "Check the user, the password and authSource."],
  [[13], "Log in with a user that may find, insert and update in the collection."],
  [[64, 100], "A majority of the replica set must have each write. Start the members that are down."],
  [[50, 262], "Find what holds up the collection with $currentOp, and check that a majority of the members is up."],
  [
    [189, 10107, 11602, 13435, 13436],
    "Connect to the replica set, not to one member, and check that it has a primary.",
  ],
  [[121, 166], "Another collection or a view has this name. Give the option collection."],
];

class Collection implements BatchStore {
  /** A command waits for each document that a transaction holds. These elections may be such, and are kept apart. */
  readonly parts = new Map<string, string>();
  readonly #database: MongoDatabase;
  readonly #name: string;
  /** It takes over once the user's client was too busy or has failed. */
  readonly #spare: SpareClient<MongoClient> | null;
  #hasGivenUp = false;
  #isClosed = false;
  /** The write to no document that is under way, and what the last one has shown. */
  #trying: Promise<Verdict> | null = null;
  #tried: { readonly verdict: Verdict; readonly atMs: number } | null = null;
  /** How long the last write has taken, in milliseconds. */
  #writeMs = 0;

  constructor(database: MongoDatabase, name: string) {
    [this.#database, this.#name] = [database, name];
    const { client } = database as Partial<Database>;
    this.#spare = client?.s?.options === undefined ? null : new SpareClient(client, createCopier(client, describe));
  }

  get warnings(): readonly Error[] {
    return this.#spare?.warnings ?? [];
  }

  async reconnect(): Promise<void> {
    // Another connection would wait too, so the batch goes on.
    if ((await this.#tryWrite()) === "paused") throw new HostError("store", "MongoDB holds up all writes\nWait.");
    // The batch may wait for a document, so its split must not wait for a login. Until then, the user's client serves.
    void this.#openCopy();
  }

  /** Settles when a new copy serves, or has failed. */
  async #openCopy(): Promise<void> {
    const route = this.#isClosed ? undefined : this.#spare?.findRoute();
    await route?.reconnect().catch(() => {});
  }

  close(): void {
    this.#isClosed = true;
    this.#spare?.close();
    this.parts.clear();
  }

  /** A client whose first connection has failed refuses all commands until it is told to connect again. */
  async connect(): Promise<void> {
    this.#isClosed = false;
    const { client } = this.#database as Partial<Database>;
    if (!this.#hasGivenUp || !client?.topology) return;
    await client.connect().catch((error: unknown) => Promise.reject(describe(error)));
    this.#hasGivenUp = false;
  }

  async readMany(elections: readonly string[], signal: AbortSignal, limitMs: number): Promise<Found[]> {
    const find = { find: this.#name, filter: { _id: { $in: elections } }, readConcern: { level: "majority" } };
    const form = { projection: { epoch: 1, holder: 1, leaseMs: 1, version: 1 }, batchSize: elections.length + 1 };
    const { cursor } = await this.#run<FindAnswer>({ ...find, ...form, singleBatch: true }, signal, limitMs);
    const documents = new Map(cursor.firstBatch.map((document) => [document["_id"], document]));
    const asked = new Set<unknown>(elections);
    if ([...documents.keys()].some((name) => !asked.has(name))) {
      throw new HostError(
        "store",
        `the collation of the collection ${this.#name} makes two names of elections equal\nUse a collection without a collation.`,
      );
    }
    return elections.map((election) => {
      const document = documents.get(election);
      if (document === undefined) return null;
      const { epoch, holder, leaseMs, version } = document;
      if (typeof version !== "string") return describeForeignRecord(election);
      return { epoch: Number(epoch), holder: holder as string | null, leaseMs: Number(leaseMs), version };
    });
  }

  async writeMany(writes: readonly StoreWrite[], signal: AbortSignal, limitMs: number): Promise<Written[]> {
    const begunMs = hostTime.steadyMs();
    const splitAfter = (verdict: Verdict): void => {
      // Each part needs a connection. So without proof that only some documents are held, there is one split at most.
      if (verdict === "paused" || (verdict === "silent" && this.parts.has(writes[0]!.election))) return;
      // A part has the name of one of its elections.
      for (const [index, { election }] of writes.entries()) {
        this.parts.set(election, `${writes.length} ${writes[index % splits]!.election}`);
      }
    };
    const split = (): void => {
      if (this.#tried !== null && this.#tried.atMs > begunMs) splitAfter(this.#tried.verdict);
      else if (this.#isClosed) return;
      else void this.#tryWrite().then(splitAfter);
    };
    signal.addEventListener("abort", split);
    const answers = await this.#write(writes, signal, limitMs).catch((error: Error) => {
      // 50: `maxTimeMS` has run out.
      if (codeOf(error.cause) === "50") split();
      throw error;
    });
    if (answers.some((answer) => answer instanceof Error && codeOf(answer.cause) === "50")) split();
    else if (!signal.aborted) {
      for (const { election } of writes) this.parts.delete(election);
      this.#writeMs = hostTime.steadyMs() - begunMs;
    }
    return answers;
  }

  /** Updates a document that does not exist. That waits for all that a write waits for, except a held document. */
  #tryWrite(): Promise<Verdict> {
    // A closed client would connect again.
    if (hasEnded((this.#database as Partial<Database>).client)) return Promise.resolve("paused");
    this.#trying ??= new Promise<Verdict>((resolve) => {
      const limitMs = Math.ceil(Math.min(1_000, Math.max(100, 2 * this.#writeMs)));
      const updates = [{ q: { _id: randomUUID() }, u: { $set: { version: "" } } }];
      const command = { update: this.#name, updates, writeConcern: { w: "majority", j: true, wtimeout: limitMs } };
      // It may have to open a connection first. So it gets as much more time as another login takes.
      const cancel = hostTime.wait(2 * limitMs, async () => {
        await this.#openCopy();
        resolve("silent");
      });
      // It goes on after that, so that the client keeps its connection.
      this.#run<UpdateAnswer>(command, AbortSignal.timeout(2_000 + limitMs), limitMs)
        .then(
          ({ writeErrors = [], writeConcernError }) => {
            // 64: `wtimeout` has run out.
            const isLate = [...writeErrors, writeConcernError].some((each) => each?.code === 50 || each?.code === 64);
            resolve(isLate ? "paused" : "free");
          },
          (error: Error) => resolve(codeOf(error.cause) === "50" ? "paused" : "silent"),
        )
        .finally(cancel);
    }).then((verdict) => {
      this.#trying = null;
      this.#tried = { verdict, atMs: hostTime.steadyMs() };
      return verdict;
    });
    return this.#trying;
  }

  async #write(writes: readonly StoreWrite[], signal: AbortSignal, limitMs: number): Promise<Written[]> {
    const versions = writes.map(() => randomUUID());
    // `$set` keeps the fields that others have added.
    const updates = writes.map(({ election: _id, record: { epoch, holder, leaseMs }, over }, index) => {
      const fields = { epoch, holder, leaseMs, version: versions[index] };
      return over === null
        ? { q: { _id }, u: { $setOnInsert: fields }, upsert: true }
        : { q: { _id, version: over }, u: { $set: fields } };
    });
    const writeConcern = { w: "majority", j: true, wtimeout: limitMs };
    const command = { update: this.#name, updates, ordered: false, writeConcern };
    const { nModified, writeErrors = [], writeConcernError } = await this.#run<UpdateAnswer>(command, signal, limitMs);
    if (writeConcernError !== undefined) throw describeAnswer(writeConcernError);
    if (nModified === writes.length) return versions;

    // The answer does not say which documents were written.
    const elections = writes.map(({ election }) => election);
    const records = await this.readMany(elections, signal, limitMs);
    const answers: Written[] = records.map((record, index) =>
      record instanceof Error ? record : record?.version === versions[index] ? versions[index]! : null,
    );
    // 11000: another process has created the document at the same time.
    for (const failure of writeErrors) if (failure.code !== 11000) answers[failure.index] = describeAnswer(failure);
    return answers;
  }

  /** `signal` ends the command in the client, and `maxTimeMS` in the server. */
  async #run<Answer>(command: object, signal: AbortSignal, limitMs: number): Promise<Answer> {
    try {
      const { client: original, databaseName } = this.#database as Partial<Database>;
      const send = (client: MongoClient | undefined): Promise<object> => {
        const database = client === original ? this.#database : client!.db(databaseName!);
        return database.command({ ...command, maxTimeMS: limitMs }, { readPreference: "primary", signal });
      };
      return (await (this.#spare?.findRoute().ask(send, signal) ?? send(original))) as Answer;
    } catch (error) {
      this.#hasGivenUp ||= Object(error).name === "MongoTopologyClosedError";
      throw describe(error);
    }
  }
}

type Found = StoredRecord | null | Error;
type Written = string | null | Error;

function describeAnswer({ code, errmsg }: Failure): HostError {
  return describe(Object.assign(new Error(errmsg), { code }));
}

function describe(error: unknown): HostError {
  if (Object(error).name === "MongoNotConnectedError") {
    return describeFailure("MongoDB", error, "Close the elector before the client.");
  }
  const remedy = remedies.find(([codes]) => codes.includes(Number(codeOf(error))))?.[1];
  // The server quotes a command that it refuses, which differs each time.
  const short = codeOf(error) === "13" ? String(Object(error).message).replace(/ to execute command .*/s, "") : null;
  return describeFailure("MongoDB", short === null ? error : Object.assign(new Error(short), { code: 13 }), remedy);
}
