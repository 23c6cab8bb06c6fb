/** One connection to the fake of PostgreSQL, and the statements that it runs. */
import { createHash } from "node:crypto";
import { EventEmitter } from "node:events";
import { currentLink, type Link, runInClient } from "../run/caller.ts";
import type { FakePgClient, FakePgQuery, FakePgResult, Settings } from "./postgres-types.ts";
import type { Claim, LockQueue } from "./queue.ts";
import { ignoreOptions, refuseUnknown } from "./unknown.ts";

export interface Lock extends Claim {
  readonly isOfTransaction: boolean;
}

const lockFunction =
  /^select pg_(try_)?advisory_(xact_)?(lock|unlock)(_shared|_all)?\s*\((.*)\)(?:\s+(?:as\s+)?("[^"]+"|\w+))?$/is;
const lostMessage = "Connection terminated unexpectedly";
const nothing: FakePgResult = { rows: [], rowCount: null };

/** The key of a lock. One of two numbers is never the same as one of a single number. */
function readKey(text: string, values: readonly unknown[], statement: string): string {
  const parts = text.match(/(?:'[^']*'|[^,])+/g) ?? [];
  const bits = parts.length > 1 || /::\s*int(4|eger)?\b/i.test(text) ? 32 : 64;
  const readPart = (typed: string): string => {
    if (!hasKeyType(typed.trim(), parts.length))
      refuseUnknown(
        `does not know the type of the key ${typed.trim()}`,
        "PostgreSQL takes one bigint or two integers, and hashtext takes a text.",
      );
    const part = typed.replace(/('[^']*')|::\s*\w+/g, "$1");
    const [, inner] = /^hashtext\s*\((.*)\)$/is.exec(part.trim()) ?? [];
    const [, number, quoted, literal] = /^(?:\$(\d+)|'([^']*)'|(-?\d+))$/.exec((inner ?? part).trim()) ?? [];
    const value = number === undefined ? (quoted ?? literal) : values[Number(number) - 1];
    // Another hash than that of PostgreSQL, which tells texts apart as well.
    if (inner !== undefined && value !== undefined)
      return String(createHash("sha1").update(String(value)).digest().readInt32BE());
    const key = /^-?\d+$/.test(String(value)) ? BigInt(String(value)) : refuseStatement(statement);
    if (BigInt.asIntN(bits, key) === key) return String(key);
    return refuseUnknown(`gets the key ${key}, which PostgreSQL would reject`, `Give a signed number of ${bits} bits.`);
  };
  return parts.length === 1 || parts.length === 2 ? parts.map(readPart).join() : refuseStatement(statement);
}

/** PostgreSQL neither narrows a number for a function, nor converts between numbers and texts. */
function hasKeyType(key: string, count: number): boolean {
  const findCast = (text: string): string | undefined => /::\s*(\w+)\s*$/.exec(text)?.[1]?.toLowerCase();
  const [, hashed = ""] = /^hashtext\s*\((.*)\)/is.exec(key) ?? [];
  const hashedType = findCast(hashed) ?? (/^\s*-?\d/.test(hashed) ? "int" : "text");
  const integers = ["int", "int2", "int4", "integer", "smallint", ...(count === 1 ? ["int8", "bigint"] : [])];
  return ["text", "varchar", "name", "bpchar"].includes(hashedType) && integers.includes(findCast(key) ?? "int");
}

function refuseStatement(statement: string): never {
  return refuseUnknown(`does not know this statement of PostgreSQL: ${statement.slice(0, 200)}`);
}

export function refuseOptions(options: unknown, names: readonly string[]): void {
  const unknown = names.find((name) => Object(options)[name]);
  if (unknown !== undefined)
    refuseUnknown(`does not know the option ${unknown} of pg`, "Leave it out, or use a fake of your own.");
}

/** Lets a method also take a callback, as those of `pg` do. */
export function answer<T>(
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

/** Without a listener, the error is uncaught in the process. That may still add one if it is just getting the client. */
export function emitError(emitter: EventEmitter, link: Link, error: Error, ...more: readonly unknown[]): void {
  const emit = (): void => runInClient(() => emitter.emit("error", error, ...more));
  if (emitter.listenerCount("error") > 0) emit();
  else link.tell(error, emit);
}

export class Client extends EventEmitter implements FakePgClient {
  /** Is called if it belongs to a pool. */
  onRelease: (isBroken: boolean) => void = () => {};
  /** Tells its pool of a lost connection. */
  onLoss: (error: Error, link: Link) => void = () => {};
  /** Whether the process holds it. It does not if the pool does, or if the call of `connect` has failed. */
  isHeld = false;
  uses = 0;
  state: "new" | "open" | "ended" = "new";
  readonly #locks: LockQueue<Lock>;
  #isInTransaction = false;
  /** A connection runs one statement at a time. */
  #last: Promise<unknown> = Promise.resolve();
  /** Rejects the statement that waits for a lock. */
  #interrupt: ((error: Error) => void) | null = null;
  /** Emits the events of a lost connection that the process has not noticed yet. */
  #notice: (() => void) | null = null;

  /** How long a statement may wait for a lock, in milliseconds. */
  readonly #limitMs: number;
  readonly #settings: Settings;

  constructor(locks: LockQueue<Lock>, settings: Settings) {
    super();
    this.#locks = locks;
    this.#settings = settings;
    this.#limitMs = Math.min(settings["statement_timeout"] || Infinity, settings["lock_timeout"] || Infinity);
  }

  /** No connection keeps a simulated process running. */
  ref(): void {}

  unref(): void {}

  connect(done?: unknown, link: Link | null = currentLink()): Promise<void> {
    return answer(done, async () => {
      if (this.state !== "new") throw new Error("Client has already been connected. You cannot reuse a client.");
      if (link?.signal.aborted === true) {
        await this.end();
        throw new Error(lostMessage);
      }
      this.state = "open";
      this.isHeld = link?.isReplyLost !== true;
      link?.signal.addEventListener("abort", () => this.#lose(link));
      if (this.isHeld) runInClient(() => this.emit("connect"));
    });
  }

  /** The server frees the locks at once. A client that sends nothing may notice that late, or without `keepAlive` never. */
  #lose(link: Link): void {
    if (this.state === "ended") return;
    const error = new Error(lostMessage);
    const isSilent = this.isHeld && this.#interrupt === null;
    this.#close(error);
    this.#notice = () => {
      this.#notice = null;
      this.onLoss(error, link);
      if (this.isHeld) emitError(this, link, error);
      runInClient(() => this.emit("end"));
    };
    const delayMs = isSilent ? link.chooseDelayMs(!this.#settings["keepAlive"]) : 0;
    if (delayMs === 0) this.#notice();
    else if (Number.isFinite(delayMs)) setTimeout(() => this.#notice?.(), delayMs);
  }

  query(query: FakePgQuery, ...rest: readonly unknown[]): Promise<FakePgResult> {
    this.#notice?.();
    refuseOptions(query, ["callback", "submit"]);
    ignoreOptions(query, ["query_timeout", "types", "binary"], "pg");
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
      const drain = (): void => {
        if (this.#last === last && this.state === "open") runInClient(() => this.emit("drain"));
      };
      const last: Promise<void> = result.then(drain, drain);
      this.#last = last;
      if (typeof query === "string" || query.rowMode !== "array") return result;
      return result.then((found) => ({ ...found, rows: found.rows.map(Object.values) as never }));
    });
  }

  release(error?: unknown): void {
    this.onRelease(Boolean(error));
  }

  async end(done?: unknown): Promise<void> {
    if (typeof done === "function") queueMicrotask(() => runInClient(() => done(null, undefined)));
    if (this.state === "ended" && this.#notice === null) return;
    this.#notice = null;
    this.#close(new Error("Connection terminated"));
    runInClient(() => this.emit("end"));
  }

  #warn(code: string, message: string): void {
    runInClient(() => this.emit("notice", { name: "notice", severity: "WARNING", code, message }));
  }

  #close(error: Error): void {
    this.state = "ended";
    this.#locks.remove(({ owner }) => owner === this);
    this.#interrupt?.(error);
  }

  async #run(statement: string, values: readonly unknown[]): Promise<FakePgResult> {
    if (this.state === "ended") throw new Error("Client has encountered a connection error and is not queryable");
    if (this.state === "new")
      refuseUnknown("gets a query before connect()", "Call connect() first: pg would wait for it.");
    if (/^select 1$/.test(statement)) return { rows: [{ "?column?": 1 }], rowCount: 1 };
    if (/^(begin|start transaction|commit|end|rollback)$/i.test(statement)) {
      const begins = /^(begin|start)/i.test(statement);
      if (begins && this.#isInTransaction) this.#warn("25001", "there is already a transaction in progress");
      if (!begins && !this.#isInTransaction) this.#warn("25P01", "there is no transaction in progress");
      this.#isInTransaction = begins;
    }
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
      if (held === undefined)
        this.#warn("01000", `you don't own a lock of type ${lock.isShared ? "Share" : "Exclusive"}Lock`);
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
    }).finally(() => {
      clearTimeout(timer);
      this.#interrupt = null;
    });
    return give(tries === "" ? "" : true);
  }
}
