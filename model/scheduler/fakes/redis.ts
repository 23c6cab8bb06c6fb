/** Clients of Redis in memory, with the methods of the packages `ioredis` and `redis`. */
import { EventEmitter } from "node:events";
import { InputError } from "../../checker/util/errors.ts";
import { localMethods } from "../boundary/local.ts";
import { currentProgram } from "../run/caller.ts";
import { loadLua } from "./lua.ts";
import { translateForIoRedis, translateForRedis } from "./redis-arguments.ts";
import { decodeReply } from "./redis-bytes.ts";
import { commands, type Reply, ReplyError } from "./redis-commands.ts";
import { type ConnectionEvents, RedisConnection } from "./redis-connection.ts";
import { isOfIoRedis, isOfNodeRedis, knownCamelNames, knownCommands } from "./redis-names.ts";
import { RedisServer } from "./redis-server.ts";
import { createUnknownMethod, ignoreEvents, ignoreOptions, refuseMembers, refuseUnknown } from "./unknown.ts";

/** A client with the commands that locks use. Cast it to the type of your client. */
export type FakeRedis = {
  /** Loses the scripts, and the writes of the last milliseconds: for the option `recover`. */
  loseWrites(ms: number): void;
} & Readonly<Record<"get" | "set" | "del" | "pexpire" | "eval", (...args: unknown[]) => Promise<unknown>>>;

/** Options of the first client can cause these. Events such as `message` need a command that the fake refuses. */
const unknownEvents = /^(monitor|invalidate|ping-interval)$/;

/** The options of `duplicate` that change nothing, or only whether a call in an outage waits or fails. Both are tried. */
const harmlessOptions =
  /^(host|port|url|username|password|tls|family|name|connectionName|keepAlive|connectTimeout|lazyConnect|enableReadyCheck|maxRetriesPerRequest|(en|dis)ableOfflineQueue)$/;

function toValue(reply: Reply): unknown {
  if (typeof reply === "string") return decodeReply(reply);
  if (typeof reply !== "object" || reply === null) return reply;
  if (Array.isArray(reply)) return reply.map(toValue);
  if ("ok" in reply) return reply.ok;
  throw new ReplyError(reply.err);
}

type Method = (this: Client, ...args: unknown[]) => unknown;

abstract class Client extends EventEmitter {
  readonly options: object = {};
  readonly #server: RedisServer;
  /** All processes get one client, and each has its own connection in it. */
  readonly #connections = new WeakMap<object, RedisConnection>();
  readonly #isOpenAtFirst: boolean;
  /** Whether it has `lazyConnect`, and was not used yet. */
  #isWaiting: boolean;
  protected abstract readonly closedMessage: string;
  protected abstract get connectionEvents(): ConnectionEvents;

  constructor(server: RedisServer, isOpen = true, isLazy = false) {
    super();
    this.#server = server;
    this.#isOpenAtFirst = isOpen;
    this.#isWaiting = isOpen && isLazy;
    // Each process adds its own listeners.
    this.setMaxListeners(0);
    ignoreEvents(this, unknownEvents, "Redis");
    this.on("newListener", (event: string, listener: () => void) => this.#connection.addListener(event, listener));
  }

  get #connection(): RedisConnection {
    const program = currentProgram();
    let connection = this.#connections.get(program);
    if (connection === undefined) {
      connection = new RedisConnection(this, this.connectionEvents, this.#isOpenAtFirst);
      // Only a duplicate of `redis` is closed at first. The first client has its listener from the code that connected it.
      connection.needsListener = !this.#isOpenAtFirst;
      this.#connections.set(program, connection);
    }
    return connection;
  }

  protected look(): RedisConnection["state"] | "wait" {
    return this.#isWaiting ? "wait" : this.#connection.look();
  }

  static run(client: Client, command: readonly string[]): unknown {
    if (client.#connection.state === "end") throw new Error(client.closedMessage);
    client.#isWaiting = false;
    const value = toValue(client.#server.run(command));
    if (command[0]!.toLowerCase() !== "hgetall") return value;
    const texts = value as readonly string[];
    return Object.fromEntries(texts.flatMap((field, i) => (i % 2 === 0 ? [[field, texts[i + 1]]] : [])));
  }

  loseWrites(ms: number): void {
    this.#server.loseWrites(ms);
  }

  duplicate({ db, database, keyPrefix, ...others }: Readonly<Record<string, unknown>> = {}): this {
    if (db || database || keyPrefix) refuseUnknown("has only the database 0 of Redis, and no keyPrefix");
    const unknown = Object.keys(others).filter((name) => !harmlessOptions.test(name));
    ignoreOptions(others, unknown, "duplicate");
    // A client of `ioredis` connects by itself.
    return Reflect.construct(this.constructor, [this.#server, "status" in this, Boolean(others["lazyConnect"])]);
  }

  async connect(): Promise<this | undefined> {
    this.#isWaiting = false;
    this.#connection.open();
    return this instanceof NodeRedis ? this : undefined;
  }

  disconnect(reconnects?: unknown): void {
    if (reconnects === true) refuseUnknown("does not know disconnect(true) of ioredis");
    this.#isWaiting = false;
    this.#connection.close();
  }

  async quit(): Promise<string> {
    Client.run(this, ["ping"]);
    this.disconnect();
    return "OK";
  }

  /** Collects commands. `finish` gets the error or the value of each. */
  protected collect(
    translate: (name: string, args: unknown[]) => readonly string[],
    finish: (results: readonly (readonly [unknown, unknown])[]) => unknown,
    isTransaction = true,
  ): object {
    const queue: (readonly string[])[] = [];
    const attempt = (command: readonly string[]): readonly [unknown, unknown] => {
      try {
        return [null, Client.run(this, command)];
      } catch (error) {
        if (error instanceof ReplyError) return [error, undefined];
        throw error;
      }
    };
    const execute = (isAtomic: boolean): unknown => {
      if (isAtomic && queue.some(([name = "", ...args]) => args.length < (commands[name.toLowerCase()]?.[0] ?? 0)))
        throw new ReplyError("EXECABORT Transaction discarded because of previous errors.");
      return finish(queue.map(attempt));
    };
    const chain: object = new Proxy(
      {},
      {
        get: (_, name) => {
          if (typeof name === "symbol" || name === "then") return undefined;
          return name.startsWith("exec")
            ? async () => execute(isTransaction && name !== "execAsPipeline")
            : (...args: unknown[]) => queue.push(translate(name, args)) && chain;
        },
      },
    );
    return chain;
  }
}

/** As in `ioredis`: arguments are flattened, and the last one may be a callback. */
function withCallback(translate: (args: unknown[]) => readonly string[]): Method {
  return async function (...args) {
    const done = typeof args.at(-1) === "function" ? (args.pop() as (...values: unknown[]) => void) : null;
    if (done === null) return Client.run(this, translate(args));
    let value: unknown;
    try {
      value = Client.run(this, translate(args));
    } catch (error) {
      return void done(error, undefined);
    }
    done(null, value);
    return value;
  };
}

class IoRedis extends Client {
  protected readonly closedMessage = "Connection is closed.";

  protected get connectionEvents(): ConnectionEvents {
    return {
      lost: ["close", "reconnecting"],
      refused: ["connecting", "error", "close", "reconnecting"],
      connected: ["connecting", "connect", "ready"],
      closed: ["close", "end"],
    };
  }

  get status(): string {
    return this.look();
  }

  defineCommand(name: string, { lua, numberOfKeys }: { readonly lua: string; readonly numberOfKeys?: number }): void {
    Reflect.set(
      this,
      name,
      withCallback((args) => translateForIoRedis("eval", [lua, numberOfKeys ?? [], args])),
    );
    Reflect.set(this, `${name}Buffer`, createUnknownMethod(`${name}Buffer`, "ioredis"));
  }

  multi(queued: readonly unknown[][] = []): object {
    return this.#begin(queued, true);
  }

  #begin(queued: readonly unknown[][], isTransaction: boolean): object {
    if (!Array.isArray(queued)) refuseUnknown("does not know the options of multi");
    const chain = this.collect(
      translateForIoRedis,
      (results) => results.map((each) => (each[0] === null ? each : [each[0]])),
      isTransaction,
    );
    for (const [name, ...args] of queued) Reflect.get(chain, String(name))(...args);
    return chain;
  }

  pipeline(queued?: readonly unknown[][]): object {
    return this.#begin(queued ?? [], false);
  }
}

for (const name of knownCommands) {
  const method = withCallback((args) => translateForIoRedis(name, args));
  Reflect.set(IoRedis.prototype, name, method);
}
Reflect.set(
  IoRedis.prototype,
  "call",
  withCallback(([name, ...args]) => translateForIoRedis(String(name), args)),
);

class NodeRedis extends Client {
  protected readonly closedMessage = "The client is closed";

  protected get connectionEvents(): ConnectionEvents {
    const failed = ["error", "reconnecting"];
    return { lost: failed, refused: failed, connected: ["connect", "ready"], closed: ["end"] };
  }

  get isOpen(): boolean {
    return this.look() !== "end";
  }

  get isReady(): boolean {
    return this.look() === "ready";
  }

  async close(): Promise<void> {
    await this.quit();
  }

  /** No connection keeps a simulated process running. */
  ref(): void {}

  unref(): void {}

  destroy(): void {
    this.disconnect();
  }

  multi(): object {
    return this.collect(translateForRedis, (results) => {
      const failed = results.filter(([error]) => error !== null).length;
      if (failed > 0)
        throw new ReplyError(`${failed} commands failed, see .replies and .errorIndexes for more information`);
      return results.map(([, value]) => value);
    });
  }
}

for (const method of [Client.prototype.disconnect, NodeRedis.prototype.destroy]) localMethods.set(method, "reliable");
for (const method of [NodeRedis.prototype.ref, NodeRedis.prototype.unref]) localMethods.set(method, "immediate");

const upperNames = knownCamelNames.map((name) => name.toUpperCase());

for (const name of [...knownCamelNames, ...upperNames, "scriptLoad", "SCRIPT_LOAD", "sendCommand"]) {
  const method: Method = async function (...args) {
    const value = Client.run(this, translateForRedis(name, args));
    if (name.toLowerCase() === "select") return undefined;
    return name.toLowerCase() === "zscore" && value !== null ? Number(String(value).replace("inf", "Infinity")) : value;
  };
  Reflect.set(NodeRedis.prototype, name, method);
}

/** Gives a class the hundreds of other methods of the real client, each when it is asked for. A call of one is refused. */
function addUnknownMethods(prototype: object, client: string, isReal: (name: string) => boolean): void {
  const lookup = new Proxy(Object.create(Client.prototype), {
    get: (parent, name, self) =>
      typeof name === "string" && !(name in parent) && isReal(name)
        ? createUnknownMethod(name, client)
        : Reflect.get(parent, name, self),
    has: (parent, name) => name in parent || (typeof name === "string" && isReal(name)),
  });
  Object.setPrototypeOf(prototype, lookup);
}

addUnknownMethods(IoRedis.prototype, "ioredis", isOfIoRedis);
addUnknownMethods(NodeRedis.prototype, "redis", isOfNodeRedis);
refuseMembers(NodeRedis.prototype, ["json", "ft", "ts", "bf", "cf", "cms", "tDigest", "topK"], "redis");

/**
 * Loads a fake of Redis with the commands that locks use. Scripts need the package `wasmoon`.
 *
 * @remarks
 * It has one database, with strings, hashes, sorted sets, expiry and `multi`. The client of `redis` follows version 5:
 * it has no `v4`, and replies with 0 or 1 where version 4 gives a boolean.
 *
 * These end the check with `scheduler-fake`: pub/sub, `WATCH`, some rare commands and options (such as `TYPE`, `EXPIRE
 * GT`, `ZRANGE WITHSCORES`, `keyPrefix` and `withAbortSignal`), and a callback of a single command in a `pipeline` or
 * `multi`. So does a script that uses `cjson`, `redis.log`, flags after `#!lua`, a rare function such as
 * `table.foreach`, or syntax that Lua 5.1 lacks.
 *
 * It differs from the real clients in these ways:
 *
 * - `connect()` succeeds although the client is connected already.
 * - A `duplicate` with `lazyConnect` has the status `wait` until its first call, but emits `ready` without that call.
 * - `commandTimeout` is ignored, and the `timeout` of `sendCommand` never ends.
 * - In an outage, it rejects calls, makes one failed attempt, and connects as soon as the outage ends. A real client
 *   may queue the calls, which the fault `late request` covers. It never sends a command twice, as `ioredis` can.
 * - With `redis`, only a `duplicate()` needs a listener for `error`.
 * - Scripts run in Lua 5.4, with the conversions of 5.1. The order of `pairs`, `math.random`, the texts of errors, and
 *   `%` for fractions and numbers above 2^53 can differ. A `Buffer` that is not UTF-8 has another length and other
 *   bytes.
 *
 * @param client - the package whose methods it has; `ioredis` by default
 * @returns a function for the option `shared`: each call makes an empty server, and a client of it
 */
export async function loadFakeRedis(client: "ioredis" | "redis" = "ioredis"): Promise<() => FakeRedis> {
  if (client !== "ioredis" && client !== "redis")
    throw new InputError(
      "scheduler-option",
      `loadFakeRedis: the client is ${String(client)}\nGive "ioredis" or "redis".`,
    );
  const runScript = await loadLua();
  return () => new (client === "redis" ? NodeRedis : IoRedis)(new RedisServer(runScript)) as unknown as FakeRedis;
}
