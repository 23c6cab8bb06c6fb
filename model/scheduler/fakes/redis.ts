/** Clients of Redis in memory, with the methods of the packages `ioredis` and `redis`. */
import { EventEmitter } from "node:events";
import { InputError } from "../../checker/util/errors.ts";
import { localMethods } from "../boundary/local.ts";
import { currentProgram, runInClient } from "../run/caller.ts";
import { loadLua } from "./lua.ts";
import { commands, type Reply, ReplyError } from "./redis-commands.ts";
import { RedisServer } from "./redis-server.ts";
import { refuseUnknown } from "./unknown.ts";

/** A client with the commands that locks use. Cast it to the type of your client. */
export type FakeRedis = {
  /** Loses the scripts, and the writes of the last milliseconds: for the option `recover`. */
  loseWrites(ms: number): void;
} & Readonly<Record<"get" | "set" | "del" | "pexpire" | "eval", (...args: unknown[]) => Promise<unknown>>>;

/** Commands that locks sometimes use, and that the server does not know. A call of one gives no verdict. */
const unknownCommands =
  "blpop brpop bzpopmin client config discard exec fcall function getdel getex hmset hsetnx info keys lindex llen lpop lpush lrange lrem mset msetnx psubscribe publish rpop rpush sadd scan scard sismember smembers srem subscribe unsubscribe unwatch wait watch xadd xread zcount zpopmin zrangebyscore zremrangebyrank";

const names = [
  ...Object.keys(commands),
  ...unknownCommands.split(" "),
  "eval",
  "evalsha",
  "script",
  "flushall",
  "flushdb",
];

function toValue(reply: Reply): unknown {
  if (typeof reply !== "object" || reply === null) return reply;
  if (Array.isArray(reply)) return reply.map(toValue);
  if ("ok" in reply) return reply.ok;
  throw new ReplyError(reply.err);
}

function toTexts(args: readonly unknown[]): string[] {
  return args.flatMap((arg) => {
    if (Array.isArray(arg)) return toTexts(arg);
    const isBag = typeof arg === "object" && arg !== null && !ArrayBuffer.isView(arg) && !(arg instanceof Date);
    return isBag ? toTexts(arg instanceof Map ? [...arg] : Object.entries(arg)) : String(arg ?? "");
  });
}

type Method = (this: Client, ...args: unknown[]) => unknown;

/** What one program has done with a client. */
interface Use {
  isOpen: boolean;
  hasLooked: boolean;
  /** Its listeners for the end of the connection. */
  readonly atEnd: (readonly [event: string, listener: () => void])[];
}

abstract class Client extends EventEmitter {
  readonly options: object = {};
  readonly #server: RedisServer;
  /** All processes get one client. For each it is open or closed, and each may have seen that. */
  readonly #uses = new WeakMap<object, Use>();
  readonly #isOpenAtFirst: boolean;
  protected abstract readonly closedMessage: string;

  constructor(server: RedisServer, isOpen = true) {
    super();
    this.#server = server;
    this.#isOpenAtFirst = isOpen;
    // It is connected already. A program that has not seen this waits for the event.
    this.on("newListener", (event: unknown, listener: () => void) => {
      const use = this.#use;
      if (event === "ready" || event === "connect") setTimeout(() => use.hasLooked || runInClient(listener), 1);
      if (event === "end" || event === "close") use.atEnd.push([event, listener]);
    });
  }

  get #use(): Use {
    const program = currentProgram();
    return (
      this.#uses.get(program) ??
      this.#uses.set(program, { isOpen: this.#isOpenAtFirst, hasLooked: false, atEnd: [] }).get(program)!
    );
  }

  protected look(): boolean {
    const use = this.#use;
    use.hasLooked ||= use.isOpen;
    return use.isOpen;
  }

  static run(client: Client, command: readonly string[]): unknown {
    if (!client.#use.isOpen) throw new Error(client.closedMessage);
    const value = toValue(client.#server.run(command));
    if (command[0]!.toLowerCase() !== "hgetall") return value;
    const texts = value as readonly string[];
    return Object.fromEntries(texts.flatMap((field, i) => (i % 2 === 0 ? [[field, texts[i + 1]]] : [])));
  }

  loseWrites(ms: number): void {
    this.#server.loseWrites(ms);
  }

  duplicate({ db, database, keyPrefix }: Readonly<Record<string, unknown>> = {}): this {
    if (db || database || keyPrefix) refuseUnknown("has only the database 0 of Redis, and no keyPrefix");
    // A client of `ioredis` connects by itself.
    return Reflect.construct(this.constructor, [this.#server, "status" in this]);
  }

  async connect(): Promise<void> {
    this.#use.isOpen = true;
  }

  disconnect(): void {
    this.#use.isOpen = false;
    for (const [event, listener] of this.#use.atEnd.splice(0)) {
      if (this.listeners(event).includes(listener)) runInClient(listener);
    }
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
    const chain: object = new Proxy(
      {},
      {
        get: (_, name) => {
          if (typeof name === "symbol" || name === "then") return undefined;
          return name.startsWith("exec")
            ? async () => finish(queue.map(attempt))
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

  get status(): string {
    return this.look() ? "ready" : "end";
  }

  defineCommand(name: string, { lua, numberOfKeys }: { readonly lua: string; readonly numberOfKeys?: number }): void {
    Reflect.set(
      this,
      name,
      withCallback((args) => toTexts(["eval", lua, numberOfKeys ?? [], args])),
    );
  }

  multi(queued: readonly unknown[][] = []): object {
    const chain = this.collect(
      (name, args) => toTexts([name, args]),
      (results) => results.map((each) => (each[0] === null ? each : [each[0]])),
    );
    for (const [name, ...args] of queued) Reflect.get(chain, String(name))(...args);
    return chain;
  }

  pipeline(queued?: readonly unknown[][]): object {
    return this.multi(queued);
  }
}

for (const name of names)
  Reflect.set(
    IoRedis.prototype,
    name,
    withCallback((args) => toTexts([name, args])),
  );
for (const name of names)
  Reflect.set(IoRedis.prototype, `${name}Buffer`, async () => refuseUnknown(`does not know ${name}Buffer`));
Reflect.set(IoRedis.prototype, "call", withCallback(toTexts));

interface Expiration {
  readonly type: string;
  readonly value?: number;
}

/** The command for a call of the package `redis`, which takes options as objects. */
function translateForRedis(method: string, args: unknown[]): readonly string[] {
  const name = method.toLowerCase();
  const [first, second, third] = args;
  if (name === "scriptload") return toTexts(["script", "load", first]);
  if (name === "sendcommand" || name === "addcommand") return toTexts([first]);
  if (name === "eval" || name === "evalsha") {
    const { keys = [], arguments: values = [] } = (second ?? {}) as Record<string, readonly unknown[] | undefined>;
    return toTexts([name, first, keys.length, keys, values]);
  }
  if (name === "zadd")
    return toTexts([
      name,
      first,
      third ? ["nx"] : [],
      ([second].flat() as { score: number; value: string }[]).map(({ score, value }) => [score, value]),
    ]);
  if (name !== "set") return toTexts([name, args]);
  const { expiration, condition, ...flags } = (third ?? {}) as { expiration?: string | Expiration; condition?: string };
  const time = typeof expiration === "object" ? [expiration.type, expiration.value ?? []] : (expiration ?? []);
  const others = Object.entries(flags).map(([flag, value]) => (value === true ? flag : value ? [flag, value] : []));
  return toTexts([name, first, second, time, condition ?? [], others]);
}

class NodeRedis extends Client {
  protected readonly closedMessage = "The client is closed";

  get isOpen(): boolean {
    return this.look();
  }

  get isReady(): boolean {
    return this.look();
  }

  async close(): Promise<void> {
    await this.quit();
  }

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

const camelNames =
  "mGet setNX setEx pSetEx getSet pExpire expireAt pExpireAt pTTL incrBy decrBy hGet hmGet hGetAll hExists hLen hSet hDel hIncrBy zAdd zRem zRemRangeByScore zCard zScore zRank zRange evalSha scriptLoad flushAll flushDb sendCommand " +
  "blPop brPop getDel getEx hSetNX lPush lPop lRange lRem mSet rPush rPop sAdd sRem sMembers sIsMember xAdd zCount zRangeByScore";

for (const name of new Set([...names, ...names.map((each) => each.toUpperCase()), ...camelNames.split(" ")])) {
  const method: Method = async function (...args) {
    const value = Client.run(this, translateForRedis(name, args));
    if (name.toLowerCase() === "select") return undefined;
    return name.toLowerCase() === "zscore" && value !== null ? Number(String(value).replace("inf", "Infinity")) : value;
  };
  Reflect.set(NodeRedis.prototype, name, method);
}

/**
 * Loads a fake of Redis with the commands that locks use. Scripts need the package `wasmoon`.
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
