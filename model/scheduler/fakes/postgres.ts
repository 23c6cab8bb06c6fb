/** The advisory locks of PostgreSQL in memory, behind the classes of the package `pg`. */
import { EventEmitter } from "node:events";
import { localMethods } from "../boundary/local.ts";
import { currentLink, runInClient } from "../run/caller.ts";
import { answer, Client, emitError, type Lock, refuseOptions } from "./postgres-client.ts";
import type { FakePg, FakePgClient, FakePgPool, FakePgQuery, FakePgResult, Settings } from "./postgres-types.ts";
import { LockQueue } from "./queue.ts";
import { createUnknownMethod, ignoreOptions, refuseMembers, refuseUnknown } from "./unknown.ts";

class Pool extends EventEmitter implements FakePgPool {
  readonly #locks: LockQueue<Lock>;
  readonly #settings: Settings;
  readonly #all = new Set<Client>();
  /** The idle clients, each with the timer that ends it. */
  readonly #idle = new Map<Client, ReturnType<typeof setTimeout> | undefined>();
  readonly #waiting: (() => void)[] = [];
  #hasEnded = false;

  constructor(locks: LockQueue<Lock>, settings: Settings) {
    super();
    this.#locks = locks;
    this.#settings = settings;
  }

  get ending(): boolean {
    return this.#hasEnded;
  }

  get ended(): boolean {
    return this.#hasEnded && this.#all.size === 0;
  }

  get totalCount(): number {
    return this.#all.size;
  }

  get idleCount(): number {
    return this.#idle.size;
  }

  get waitingCount(): number {
    return this.#waiting.length;
  }

  connect(done?: unknown): Promise<FakePgClient> {
    return answer(
      done,
      () => this.#take(true),
      (client) => [(error?: unknown) => client.release(error)],
    );
  }

  query(query: FakePgQuery, ...rest: readonly unknown[]): Promise<FakePgResult> {
    return answer(rest.at(-1), async () => {
      const client = await this.#take(false);
      const result = client.query(query, rest.find(Array.isArray));
      // After any error, the pool closes the connection.
      await result.then(
        () => client.release(),
        (error: unknown) => client.release(error),
      );
      return result;
    });
  }

  async end(done?: unknown): Promise<void> {
    this.#hasEnded = true;
    for (const client of [...this.#idle.keys()]) await client.end();
    if (typeof done === "function") runInClient(() => done(null, undefined));
  }

  /** @param isForProcess - whether the process gets the client, or the pool uses it for one statement */
  async #take(isForProcess: boolean): Promise<Client> {
    const link = currentLink();
    if (this.#hasEnded) throw new Error("Cannot use a pool after calling end on the pool");
    while (this.#idle.size === 0 && this.#all.size >= (this.#settings["max"] || this.#settings["poolSize"] || 10))
      await this.#wait();
    const client = [...this.#idle.keys()].at(-1) ?? this.#add();
    this.#wake(client);
    if (client.state === "new") {
      await client.connect(undefined, link);
      this.#tell("connect", client);
    }
    client.isHeld = isForProcess && link?.isReplyLost !== true;
    this.#tell("acquire", client);
    client.onRelease = (isBroken) => this.#takeBack(client, isBroken);
    return client;
  }

  #wait(): Promise<void> {
    return new Promise((resolve, reject) => {
      const ms = this.#settings["connectionTimeoutMillis"];
      const giveUp = (): void => {
        this.#waiting.splice(this.#waiting.indexOf(go), 1);
        reject(new Error("timeout exceeded when trying to connect"));
      };
      const timer = ms ? setTimeout(giveUp, ms) : undefined;
      const go = (): void => resolve(clearTimeout(timer));
      this.#waiting.push(go);
    });
  }

  #tell(event: string, ...values: readonly unknown[]): void {
    runInClient(() => this.emit(event, ...values));
  }

  #add(): Client {
    const client = new Client(this.#locks, this.#settings);
    this.#all.add(client);
    client.onLoss = (error, link) => {
      if (this.#idle.has(client)) emitError(this, link, error, client);
      // A listener stays on a client that is back in the pool.
      if (!client.isHeld && client.listenerCount("error") > 0) emitError(client, link, error);
    };
    client.on("end", () => {
      this.#wake(client);
      this.#all.delete(client);
      this.#tell("remove", client);
      this.#waiting.shift()?.();
    });
    return client;
  }

  #wake(client: Client): void {
    clearTimeout(this.#idle.get(client));
    this.#idle.delete(client);
  }

  #takeBack(client: Client, isBroken: boolean): void {
    const { idleTimeoutMillis = 10_000, maxUses, min = 0 } = this.#settings;
    client.onRelease = () => {
      throw new Error("Release called on client which has already been released to the pool.");
    };
    client.isHeld = false;
    this.#tell("release", isBroken ? true : undefined, client);
    if (isBroken || this.#hasEnded || client.state === "ended" || ++client.uses >= (maxUses || Infinity)) {
      void client.end();
      return;
    }
    const end = (): unknown => this.#all.size > min && client.end();
    this.#idle.set(client, idleTimeoutMillis > 0 ? setTimeout(end, idleTimeoutMillis) : undefined);
    this.#waiting.shift()?.();
  }
}

for (const name of ["release", "ref", "unref"] as const) localMethods.set(Client.prototype[name], "immediate");
for (const { prototype } of [Client, Pool]) localMethods.set(prototype.end, "reliable");

for (const name of "cancel escapeIdentifier escapeLiteral getTransactionStatus getTypeParser setTypeParser".split(" "))
  Reflect.set(Client.prototype, name, createUnknownMethod(name, "pg"));
refuseMembers(Client.prototype, ["connection"], "pg");

/** These end a connection, and its locks, without any fault. A pass without them would be wrong. */
const endingOptions: readonly string[] = ["idle_in_transaction_session_timeout", "maxLifetimeSeconds"];
const endingSettings = /(session|transaction)[_-]timeout=(?!0\b)/i;

/** The other options of `pg` 8 that can matter to a lock, and that the fake lacks. */
const ignoredOptions: readonly string[] = [
  ...["query_timeout", "options", "onConnect", "verify"],
  ...["types", "binary", "pipeline", "replication", "stream", "connection"],
];

/** The settings of the server, within `options`, that change nothing about an advisory lock. */
const harmlessSettings =
  /(-c\s*|--)(search_path|application_name|timezone|datestyle|intervalstyle|work_mem|jit)=(\\.|\S)*/gi;

/** As in `pg`, the parameters of an address count more than the options beside it. */
function readSettings(options: unknown): Settings {
  const given = typeof options === "string" ? { connectionString: options } : Object(options);
  const parameters = Object.fromEntries(new URLSearchParams(String(given.connectionString).split("?")[1]));
  const otherSettings = String(parameters["options"] || given.options || "")
    .replace(harmlessSettings, "")
    .trim();
  const all = { ...given, ...parameters, options: otherSettings || undefined };
  refuseOptions(all, endingSettings.test(otherSettings) ? ["options"] : endingOptions);
  ignoreOptions(all, ignoredOptions, "pg");
  const readMs = (name: string): number => Number.parseInt(parameters[name] ?? given[name], 10);
  return { ...given, statement_timeout: readMs("statement_timeout"), lock_timeout: readMs("lock_timeout") };
}

/** The numbers of `bool`, `int4` and `void`. No result of the fake has another type. */
const resultTypes: readonly number[] = [16, 23, 2278];

function setTypeParser(type: unknown): void {
  if (resultTypes.includes(Number(type))) refuseUnknown(`does not know setTypeParser of pg for the type ${type}`);
}
localMethods.set(setTypeParser, "immediate");

/**
 * For the option `shared`: a database with advisory locks. Each process makes its own `Pool` or `Client` of it.
 *
 * @remarks
 * It has transactions, `SELECT 1`, `statement_timeout` and `lock_timeout`, but no tables. A result has only `rows` and
 * `rowCount`. If a connection is lost, its client emits `error` and `end`, or its pool emits `error` if the client is
 * idle. A client that sends nothing can notice the loss late, and without `keepAlive` never.
 *
 * These end the check with `scheduler-fake`: `LISTEN`, `client.connection`, a type parser for `bool`, `int4` or `void`,
 * and a setting that ends a healthy connection, such as `maxLifetimeSeconds` or `idle_session_timeout`.
 *
 * It differs from `pg` in these ways:
 *
 * - It ignores `query_timeout`, `types`, `onConnect` and other settings in `options`.
 * - `connectionTimeoutMillis` only limits the wait for a full pool, and does not end a late `connect`.
 * - `end()` frees the locks at once. A real server may keep them until a waiting statement has ended.
 */
export function fakePostgres(): FakePg {
  const locks = new LockQueue<Lock>();
  const pg = {
    Client: class extends Client {
      constructor(options?: unknown) {
        super(locks, readSettings(options));
      }
    },
    Pool: class extends Pool {
      constructor(options?: unknown) {
        super(locks, readSettings(options));
      }
    },
  };
  const types = { setTypeParser };
  refuseMembers(types, ["getTypeParser", "builtins", "arrayParser"], "pg");
  Object.defineProperty(pg, "types", { get: () => types });
  refuseMembers(pg, ["defaults", "Query", "DatabaseError", "escapeIdentifier", "escapeLiteral"], "pg");
  return pg;
}
