/** The advisory locks of PostgreSQL in memory, behind the classes of the package `pg`. */
import { createHash } from "node:crypto";
import { EventEmitter } from "node:events";
import { currentCaller } from "../boundary/caller.ts";
import { type Claim, LockQueue } from "./queue.ts";
import { refuseUnknown } from "./unknown.ts";

/** A statement: a text, or a text with its values. */
type Query = string | { readonly text: string; readonly values?: readonly unknown[] };

interface Result {
  readonly rows: readonly Readonly<Record<string, unknown>>[];
  readonly rowCount: number | null;
}

/** One session. Its locks are released when its connection ends, and it then emits `error`. */
export interface FakePgClient extends EventEmitter {
  connect(): Promise<void>;
  query(query: Query, values?: readonly unknown[]): Promise<Result>;
  /** Gives a client back to its pool, with its locks. With an error or `true`, its session ends. */
  release(error?: unknown): void;
  end(): Promise<void>;
}

/** As in `pg`, a statement runs in the session that was idle last, or in a new one. */
export interface FakePgPool extends EventEmitter {
  connect(): Promise<FakePgClient>;
  query(query: Query, values?: readonly unknown[]): Promise<Result>;
  end(): Promise<void>;
}

/** The exports of `pg` that locks use. */
export interface FakePg {
  readonly Client: new (options?: unknown) => FakePgClient;
  readonly Pool: new (options?: unknown) => FakePgPool;
}

interface Lock extends Claim {
  readonly isOfTransaction: boolean;
}

const lockFunction =
  /^select pg_(try_)?advisory_(xact_)?(lock|unlock)(_shared|_all)?\s*\((.*)\)(?:\s+(?:as\s+)?("[^"]+"|\w+))?$/is;
const nothing: Result = { rows: [], rowCount: null };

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
  onRelease: (client: Client) => void = () => {};
  state: "new" | "open" | "ended" = "new";
  readonly #locks: LockQueue<Lock>;
  #isInTransaction = false;
  /** A session runs one statement at a time. */
  #last: Promise<unknown> = Promise.resolve();
  #interrupt: (error: Error) => void = () => {};

  constructor(locks: LockQueue<Lock>) {
    super();
    this.#locks = locks;
  }

  connect(done?: unknown): Promise<void> {
    const { signal } = currentCaller();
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

  query(query: Query, ...rest: readonly unknown[]): Promise<Result> {
    const { text, values = Array.isArray(rest[0]) ? rest[0] : [] } =
      typeof query === "string" ? { text: query } : query;
    return answer(rest.at(-1), () => {
      const result = this.#last.then(() =>
        this.#run(
          text
            .trim()
            .replace(/\s*;$/, "")
            .replace(/^select\s+/i, "select "),
          values,
        ),
      );
      this.#last = result.catch(() => {});
      return result;
    });
  }

  release(error?: unknown): void {
    if (error) void this.end();
    else this.onRelease(this);
  }

  async end(): Promise<void> {
    if (this.state === "ended") return;
    this.#close(new Error("Connection terminated"));
    this.emit("end");
  }

  #close(error: Error): void {
    this.state = "ended";
    this.#locks.remove(({ owner }) => owner === this);
    this.#interrupt(error);
  }

  async #run(statement: string, values: readonly unknown[]): Promise<Result> {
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

  async #callFunction(statement: string, values: readonly unknown[]): Promise<Result> {
    const [, tries = "", xact = "", verb = "", suffix = "", args = "", alias] =
      lockFunction.exec(statement) ?? refuseStatement(statement);
    const name = `pg_${tries}advisory_${xact}${verb}${suffix}`.toLowerCase();
    const column = alias === undefined ? name : alias.startsWith('"') ? alias.slice(1, -1) : alias.toLowerCase();
    const give = (value: unknown): Result => ({ rows: [{ [column]: value }], rowCount: 1 });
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
    await new Promise<void>((granted, reject) => {
      this.#interrupt = reject;
      locks.request({ ...lock, granted });
    });
    return give(tries === "" ? "" : true);
  }
}

class Pool extends EventEmitter implements FakePgPool {
  readonly #locks: LockQueue<Lock>;
  readonly #all: Client[] = [];
  #idle: Client[] = [];

  constructor(locks: LockQueue<Lock>) {
    super();
    this.#locks = locks;
  }

  connect(done?: unknown): Promise<FakePgClient> {
    return answer(
      done,
      () => this.#take(),
      (client) => [(error?: unknown) => client.release(error)],
    );
  }

  query(query: Query, ...rest: readonly unknown[]): Promise<Result> {
    return answer(rest.at(-1), async () => {
      const client = await this.#take();
      return client.query(query, rest.find(Array.isArray)).finally(() => client.release());
    });
  }

  async end(): Promise<void> {
    for (const client of this.#idle.splice(0)) await client.end();
    for (const client of this.#all) client.onRelease = () => void client.end();
  }

  async #take(): Promise<Client> {
    this.#idle = this.#idle.filter(({ state }) => state === "open");
    const idle = this.#idle.pop();
    if (idle !== undefined) return idle;
    const client = new Client(this.#locks);
    this.#all.push(client);
    client.onRelease = () => this.#idle.includes(client) || this.#idle.push(client);
    client.on(
      "error",
      (error) => this.#idle.includes(client) && this.listenerCount("error") > 0 && this.emit("error", error, client),
    );
    await client.connect();
    return client;
  }
}

/** For the option `shared`: a database with advisory locks. Each process makes its own `Pool` or `Client` of it. */
export function fakePostgres(): FakePg {
  const locks = new LockQueue<Lock>();
  return {
    Client: class extends Client {
      constructor() {
        super(locks);
      }
    },
    Pool: class extends Pool {
      constructor() {
        super(locks);
      }
    },
  };
}
