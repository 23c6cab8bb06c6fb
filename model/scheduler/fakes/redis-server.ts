/** A server of Redis in memory. */
import { createHash } from "node:crypto";
import type { RunScript } from "./lua.ts";
import { commands, type Entry, type Keys, type Reply, ReplyError } from "./redis-commands.ts";
import { refuseUnknown } from "./unknown.ts";

const digests = new Map<string, string>();

function digest(script: string): string {
  return digests.get(script) ?? digests.set(script, createHash("sha1").update(script).digest("hex")).get(script)!;
}

export class RedisServer implements Keys {
  /** The time of the current command. It stands still in a script, as in Redis. */
  nowMs = 0;
  readonly #entries = new Map<string, Entry>();
  readonly #scripts = new Map<string, string>();
  /** What each write has replaced, the oldest first. */
  readonly #undoing: { readonly atMs: number; readonly key: string; readonly before: Entry | undefined }[] = [];
  readonly #runScript: RunScript;

  constructor(runScript: RunScript) {
    this.#runScript = runScript;
  }

  get(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    return entry !== undefined && this.nowMs <= entry.expiresMs ? entry : undefined;
  }

  put(key: string, entry: Entry | undefined): void {
    this.#undoing.push({ atMs: this.nowMs, key, before: this.#entries.get(key) });
    this.#replace(key, entry);
  }

  /** Undoes the writes of the last milliseconds. The scripts are lost, too. */
  loseWrites(ms: number): void {
    this.#scripts.clear();
    while (ms > 0 && (this.#undoing.at(-1)?.atMs ?? Number.NaN) >= Date.now() - ms) {
      const { key, before } = this.#undoing.pop()!;
      this.#replace(key, before);
    }
  }

  run([name = "", ...args]: readonly string[]): Reply {
    this.nowMs = Date.now();
    const command = name.toLowerCase();
    if (command === "eval" || command === "evalsha") return this.#evaluate(command === "eval", args);
    if (command === "script" && args.length === 2 && args[0]!.toLowerCase() === "load") return this.#load(args[1]!);
    if (command !== "flushall" && command !== "flushdb") return this.#runPlain([name, ...args]);
    for (const key of [...this.#entries.keys()]) this.put(key, undefined);
    return { ok: "OK" };
  }

  #runPlain([name = "", ...args]: readonly string[]): Reply {
    const command = name.toLowerCase();
    if (!Object.hasOwn(commands, command)) refuseUnknown(`does not know the command ${command} of Redis`);
    const [least, most, run] = commands[command]!;
    const hasFlag = command === "zadd" && /^(nx|xx|gt|lt|ch|incr)$/i.test(args[1] ?? "");
    if (args.length > most || hasFlag)
      refuseUnknown(`does not know these arguments of the command ${command} of Redis`);
    if (args.length < least) return { err: `ERR wrong number of arguments for '${command}' command` };
    try {
      return run(this, ...args);
    } catch (error) {
      if (error instanceof ReplyError) return { err: error.message };
      throw error;
    }
  }

  #load(script: string): string {
    this.#scripts.set(digest(script), script);
    return digest(script);
  }

  #evaluate(isText: boolean, [given = "", count, ...rest]: readonly string[]): Reply {
    const keys = Number(count);
    if (!Number.isInteger(keys) || keys < 0) return { err: "ERR value is not an integer or out of range" };
    if (keys > rest.length) return { err: "ERR Number of keys can't be greater than number of args" };
    const script = this.#scripts.get(isText ? this.#load(given) : given.toLowerCase());
    if (script === undefined) return { err: "NOSCRIPT No matching script. Please use EVAL." };
    return this.#runScript(script, rest.slice(0, keys), rest.slice(keys), (command) => this.#runPlain(command));
  }

  #replace(key: string, entry: Entry | undefined): void {
    if (entry === undefined) this.#entries.delete(key);
    else this.#entries.set(key, entry);
  }
}
