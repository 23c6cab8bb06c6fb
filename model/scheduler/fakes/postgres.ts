/** The advisory locks of PostgreSQL in memory, behind the classes of the package `pg`. */
import { createHash } from "node:crypto";
import { EventEmitter } from "node:events";
import { localMethods } from "../boundary/local.ts";
import { currentCaller, runInClient } from "../run/caller.ts";
import { type Claim, LockQueue } from "./queue.ts";
import { refuseUnknown } from "./unknown.ts";

/** A statement: a text, or a text with its values. */
export type FakePgQuery =
  | string
  | { readonly text: string; readonly values?: readonly unknown[]; readonly rowMode?: "array" };

/** The options of `pg` that change what a lock does. */
type Settings = Readonly<Record<string, number | undefined>>;

/** The answer to a statement. */
export interface FakePgResult {
  /** One row for a `select`. */
  readonly rows: readonly Readonly<Record<string, unknown>>[];
  /** `null` unless it is a `select`. */
  readonly rowCount: number | null;
}

/** One connection. Its locks are released when it ends, and it then emits `error`. */
export interface FakePgClient {
  /** Opens the connection. */
  connect(): Promise<void>;
  /** Runs a statement, after all earlier ones. */
  query(query: FakePgQuery, values?: readonly unknown[]): Promise<FakePgResult>;
  /** Gives a client back to its pool, with its locks. With an error or `true`, its connection ends. */
  release(error?: unknown): void;
  /** Closes the connection. */
  end(): Promise<void>;
  /** It is an `EventEmitter`. */
  on(event: "error" | "end", listener: (error: Error) => void): this;
}

/** As in `pg`, a statement runs in the connection that was idle last, or in a new one. An idle one is closed after 10 seconds. */
export interface FakePgPool {
  /** Takes a client, which you must release. */
  connect(): Promise<FakePgClient>;
  /** Runs a statement in any client. */
  query(query: FakePgQuery, values?: readonly unknown[]): Promise<FakePgResult>;
  /** Closes each client as soon as it is idle. */
  end(): Promise<void>;
  /** It is an `EventEmitter`, with the events of `pg`. */
  on(event: "connect" | "acquire" | "remove", listener: (client: FakePgClient) => void): this;
  /** An idle client has lost its connection, or a client is given back. */
  on(event: "error" | "release", listener: (error: Error, client: FakePgClient) => void): this;
}

/** The exports of `pg` that locks use. */
export interface FakePg {
  /** Makes a connection. */
  readonly Client: new (
    options?: unknown,
  ) => FakePgClient;
  /** Makes a pool of connections. */
  readonly Pool: new (
    options?: unknown,
  ) => FakePgPool;
}

interface Lock extends Claim {
  readonly isOfTransaction: boolean;
}

const lockFunction =
  /^select pg_(try_)?advisory_(xact_)?(lock|unlock)(_shared|_all)?\s*\((.*)\)(?:\s+(?:as\s+)?("[^"]+"|\w+))?$/is;
const nothing: FakePgResult = { rows: [], rowCount: null };

/** The key of a lock. One of two numbers is never the same as one of a single number. */
function readKey(text: string, values: readonly unknown[], statement: string): string {
  const parts = text.replace(/::\s*\w+/g, "").match(/(?:'[^']*'|[^,])+/g) ?? [];
  const readPart = (part: string): string => {
    const [, inner] = /^hashtext\s*\((.*)\)$/is.exec(part.trim()) ?? [];
    const [, number, quoted, literal] = /^(?:\$(\d+)|'([^']*)'|(-?\d+))$/.exec((inner ?? part).trim()) ?? [];
    const value = number === undefined ? (quoted ?? literal) : values[Number(number) - 1];
    // Another hash than that of PostgreSQL, which tells texts apart as well.
    if (inner !== undefined && value !== undefined)
      return String(createHash("sha1").update(String(value)).digest().readInt32BE());
    return /^-?\d+$/.test(String(value)) ? String(BigInt(String(value))) : refuseStatement(statement);
  };
  return parts.length === 1 || parts.length === 2 ? parts.map(readPart).join() : refuseStatement(statement);
}

function refuseStatement(statement: string): never {
  return refuseUnknown(`does not know this statement of PostgreSQL: ${statement.slice(0, 200)}`);
}

/** Lets a method also take a callback, as those of `pg` do. */
function answer<T>(
  done: unknown,
  result: () => Promise<T>,
  more: (value: T) => readonly unknown[] = () => [],
): Promise<T> {
  if (typeof done !== "function") return result();
  result().then(
    (value) => void done(null, value, ...more(value)),
    (error: unknown) => void done(error, undefined),
  );
  return undefined as never;
}

class Client extends EventEmitter implements FakePgClient {
  /** Is called if it belongs to a pool. */
  onRelease: (isBroken: boolean) => void = () => {};
  uses = 0;
  state: "new" | "open" | "ended" = "new";
  readonly #locks: LockQueue<Lock>;
  #isInTransaction = false;
  /** A connection runs one statement at a time. */
  #last: Promise<unknown> = Promise.resolve();
  #interrupt: (error: Error) => void = () => {};

  /** How long a statement may wait for a lock, in milliseconds. */
  readonly #limitMs: number;
  readonly #settings: Settings;

  constructor(locks: LockQueue<Lock>, settings: Settings) {
    super();
    this.#locks = locks;
    this.#settings = settings;
    this.#limitMs = Math.min(settings["statement_timeout"] || Infinity, settings["lock_timeout"] || Infinity);
  }

  connect(done?: unknown, signal = currentCaller().signal): Promise<void> {
    return answer(done, async () => {
      if (this.state !== "new") throw new Error("Client has already been connected. You cannot reuse a client.");
      this.state = "open";
      const lose = (): void => {
        if (this.state === "ended") return;
        const error = new Error("Connection terminated unexpectedly");
        this.#close(error);
        if (this.listenerCount("error") > 0) this.emit("error", error);
        this.emit("end");
      };
      if (signal.aborted) lose();
      signal.addEventListener("abort", lose);
    });
  }

  query(query: FakePgQuery, ...rest: readonly unknown[]): Promise<FakePgResult> {
    const { text, values = Array.isArray(rest[0]) ? rest[0] : [] } =
      typeof query === "string" ? { text: query } : query;
    return answer(rest.at(-1), () => {
      const result = this.#last.then(() =>
        this.#run(
          text
            .trim()
            .replace(/\s*;$/, "")
            .replace(/^select\s+(\*\s+from\s+)?/i, "select ")
            .replace(/^(begin|start transaction)\s+isolation level[\s\w]+$/i, "$1"),
          values,
        ),
      );
      this.#last = result.catch(() => {});
      if (typeof query === "string" || query.rowMode !== "array") return result;
      return result.then((found) => ({ ...found, rows: found.rows.map(Object.values) as never }));
    });
  }

  release(error?: unknown): void {
    this.onRelease(Boolean(error));
  }

  async end(): Promise<void> {
    if (this.state === "ended") return;
    this.#close(new Error("Connection terminated"));
    runInClient(() => this.emit("end"));
  }

  #close(error: Error): void {
    this.state = "ended";
    this.#locks.remove(({ owner }) => owner === this);
    this.#interrupt(error);
  }

  async #run(statement: string, values: readonly unknown[]): Promise<FakePgResult> {
    if (this.state === "ended") throw new Error("Client has encountered a connection error and is not queryable");
    if (this.state === "new")
      refuseUnknown("gets a query before connect()", "Call connect() first: pg would wait for it.");
    if (/^select 1$/.test(statement)) return { rows: [{ "?column?": 1 }], rowCount: 1 };
    if (/^(begin|start transaction|commit|end|rollback)$/i.test(statement))
      this.#isInTransaction = /^(begin|start)/i.test(statement);
    const found = /^(begin|start transaction|commit|end|rollback)$/i.test(statement)
      ? nothing
      : await this.#callFunction(statement, values);
    if (!this.#isInTransaction) this.#locks.remove(({ owner, isOfTransaction }) => owner === this && isOfTransaction);
    return found;
  }

  async #callFunction(statement: string, values: readonly unknown[]): Promise<FakePgResult> {
    const [, tries = "", xact = "", verb = "", suffix = "", args = "", alias] =
      lockFunction.exec(statement) ?? refuseStatement(statement);
    const name = `pg_${tries}advisory_${xact}${verb}${suffix}`.toLowerCase();
    const column = alias === undefined ? name : alias.startsWith('"') ? alias.slice(1, -1) : alias.toLowerCase();
    const give = (value: unknown): FakePgResult => ({ rows: [{ [column]: value }], rowCount: 1 });
    const locks = this.#locks;
    const isOwn = ({ owner, isOfTransaction }: Lock): boolean => owner === this && !isOfTransaction;
    if (name === "pg_advisory_unlock_all") return give(locks.remove(isOwn) ?? "");
    if (!/^pg_((try_)?advisory_(xact_)?lock|advisory_unlock)(_shared)?$/.test(name)) refuseStatement(statement);
    const lock = {
      name: readKey(args, values, statement),
      owner: this,
      isShared: suffix !== "",
      isOfTransaction: xact !== "",
      granted() {},
    };
    if (name.includes("unlock")) {
      const held = locks.held.find((each) => isOwn(each) && each.name === lock.name && each.isShared === lock.isShared);
      locks.remove((each) => each === held);
      return give(held !== undefined);
    }
    if (tries !== "" && !locks.isFree(lock)) return give(false);
    const isHeld = locks.held.some(
      ({ owner, name, isShared }) => owner === this && name === lock.name && isShared === lock.isShared,
    );
    if (tries !== "" && !isHeld && locks.waiting.some(({ name }) => name === lock.name))
      refuseUnknown("cannot say whether PostgreSQL grants a lock in a second mode while others wait for it");
    let timer: ReturnType<typeof setTimeout> | undefined;
    await new Promise<void>((granted, reject) => {
      const request = { ...lock, granted };
      const cancel = (): void => {
        if (this.#isInTransaction) refuseUnknown("does not know a transaction that has failed");
        locks.remove((each) => each === request);
        const [what, code] =
          this.#limitMs === this.#settings["lock_timeout"] ? ["lock", "55P03"] : ["statement", "57014"];
        reject(Object.assign(new Error(`canceling statement due to ${what} timeout`), { code }));
      };
      if (!locks.isFree(request) && Number.isFinite(this.#limitMs)) timer = setTimeout(cancel, this.#limitMs);
      this.#interrupt = reject;
      locks.request(request);
    }).finally(() => clearTimeout(timer));
    return give(tries === "" ? "" : true);
  }
}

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
      () => this.#take(),
      (client) => [(error?: unknown) => client.release(error)],
    );
  }

  query(query: FakePgQuery, ...rest: readonly unknown[]): Promise<FakePgResult> {
    return answer(rest.at(-1), async () => {
      const client = await this.#take();
      return client.query(query, rest.find(Array.isArray)).finally(() => client.release());
    });
  }

  async end(): Promise<void> {
    this.#hasEnded = true;
    for (const client of [...this.#idle.keys()]) await client.end();
  }

  async #take(): Promise<Client> {
    const { signal } = currentCaller();
    if (this.#hasEnded) throw new Error("Cannot use a pool after calling end on the pool");
    while (this.#idle.size === 0 && this.#all.size >= (this.#settings["max"] || 10)) await this.#wait();
    const client = [...this.#idle.keys()].at(-1) ?? this.#add();
    this.#wake(client);
    if (client.state === "new") {
      await client.connect(undefined, signal);
      this.#tell("connect", client);
    }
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
    client.on(
      "error",
      (error) => this.#idle.has(client) && this.listenerCount("error") > 0 && this.emit("error", error, client),
    );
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

localMethods.set(Client.prototype.release, "immediate");
for (const { prototype } of [Client, Pool]) localMethods.set(prototype.end, "reliable");

function readSettings(options: unknown): Settings {
  const settings = Object(options) as Settings;
  const unknown = ["query_timeout", "idle_in_transaction_session_timeout", "maxLifetimeSeconds"].find(
    (name) => settings[name],
  );
  return unknown === undefined ? settings : refuseUnknown(`does not know the option ${unknown} of pg`);
}

/** For the option `shared`: a database with advisory locks. Each process makes its own `Pool` or `Client` of it. */
export function fakePostgres(): FakePg {
  const locks = new LockQueue<Lock>();
  return {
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
}
