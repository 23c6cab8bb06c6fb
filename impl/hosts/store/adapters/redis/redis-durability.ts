/**
 * Asks a Redis whether it can lose a write that it has confirmed.
 *
 * `INFO` tells of the append-only file and of eviction. A script with the record's key asks for it, so the answer comes
 * from the server that has the record, also in a cluster and behind a proxy. A server that does not tell counts as one
 * that forgets, since the default settings do.
 *
 * Only `CONFIG GET` tells how often that file is synced. No script may call it, managed servers forbid it, and it can
 * show passwords, so few users have the right. A server that refuses it is judged by `INFO` alone.
 */
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { untilAborted } from "../../own-connection.ts";
import { isCluster } from "./redis-client.ts";
import { canCopy, linkToPrimary, type RedisLink } from "./redis-connection.ts";

/** Fields of `INFO`, or parameters of `CONFIG GET`, by their names. */
type Fields = Readonly<Record<string, string | undefined>>;

/** The parts of both packages that send a command without a key. */
interface Client {
  call(...command: readonly string[]): Promise<unknown>;
  pipeline(commands: readonly (readonly string[])[]): { exec(): Promise<readonly (readonly [unknown, unknown])[]> };
  info(): Promise<unknown>;
  configGet(pattern: string): Promise<unknown>;
  getNodeClientForKey?(key: string): Promise<Client>;
  sendCommand(key: string, isReadOnly: boolean, command: readonly string[]): Promise<unknown>;
}

/** Gives the sections of `INFO` that the user may read. Before Redis 7, each call takes one section. */
export const infoScript = `local text = ''
for _, section in ipairs({ 'server', 'memory', 'persistence' }) do
  local r = redis.pcall('INFO', section)
  if type(r) == 'string' then text = text .. r end
end
return text`;

/** It also matches `no-appendfsync-on-rewrite`. */
const syncPattern = "*appendfsync*";

/** How long the questions outside a script may take with their login, in milliseconds. */
const mostDirectMs = 10_000;

export class Durability {
  readonly #client: object;
  /** What each server has said outside a script, by its `run_id`. That takes a login, so it is asked only once. */
  readonly #answers = new Map<string, Promise<Fields>>();
  /** Ends the questions outside a script. */
  #closing = new AbortController();

  constructor(client: object) {
    this.#client = client;
  }

  /**
   * How the server of a key can lose it, and in a second line the remedy; `null` if it cannot.
   *
   * @param answer - that of `infoScript` for this key
   */
  async findLoss(key: string, answer: unknown): Promise<string | null> {
    const info = parseInfo(answer);
    const hasTold = info["aof_enabled"] !== undefined;
    const loss = hasTold ? judge(info) : null;
    if (loss !== null) return loss;
    const server = info["run_id"] ?? "";
    const asking = this.#answers.get(server) ?? askDirectly(this.#client, key, !hasTold, this.#closing.signal);
    this.#answers.set(server, asking);
    let isFit = false;
    try {
      const verdict = judge({ ...(await asking), ...info });
      isFit = verdict === null;
      return verdict;
    } finally {
      // The operator may correct the server before the next call.
      if (!isFit) this.#answers.delete(server);
    }
  }

  close(): void {
    this.#closing.abort(new HostError("store", "the store was closed during a question\nAsk again."));
    this.#closing = new AbortController();
  }
}

function judge(fields: Fields): string | null {
  const { aof_enabled: hasFile, maxmemory, maxmemory_policy: policy = "", appendfsync = "always" } = fields;
  if (hasFile === undefined) {
    return "Redis does not say whether it has appendonly on, and by default it loses writes in a crash\nAllow this user the command INFO.";
  }
  if (hasFile === "0") {
    return "Redis has appendonly off, so it loses writes in a crash\nSet appendonly yes and appendfsync always.";
  }
  // Without a limit nothing is evicted, and the policies `volatile-…` evict only keys that expire.
  if (maxmemory !== "0" && policy.startsWith("allkeys")) {
    return `Redis has the maxmemory-policy ${policy}, so it can evict any key\nSet it to noeviction, or to a policy that begins with volatile.`;
  }
  if (appendfsync !== "always") {
    return `Redis has appendonly with appendfsync ${appendfsync}, so it loses the last writes if its machine fails\nSet appendfsync always.`;
  }
  if (fields["no-appendfsync-on-rewrite"] === "yes") {
    return "Redis has no-appendfsync-on-rewrite, so it loses writes if its machine fails while it saves\nSet that to no.";
  }
  return null;
}

/**
 * Asks over a connection of its own, since a proxy such as twemproxy ends the connection at a command that it does not
 * know. So each failure counts as no answer. The client of a cluster talks to the nodes themselves.
 *
 * @param needsInfo - whether the script has got no `INFO`
 * @throws HostError `store` if it takes too long
 */
async function askDirectly(client: object, key: string, needsInfo: boolean, closing: AbortSignal): Promise<Fields> {
  const own = canCopy(client) && !isCluster(client) ? linkToPrimary(client) : null;
  const link: RedisLink<object> = own ?? { ask: (use) => use(client) };
  const controller = new AbortController();
  const { signal } = controller;
  const late = `Redis has not told its settings within ${mostDirectMs} ms\nCheck that it runs, and accepts connections.`;
  const cancel = hostTime.wait(mostDirectMs, () => controller.abort(new HostError("store", late)));
  const stop = (): void => controller.abort(closing.reason);
  closing.addEventListener("abort", stop);
  const ask = (command: readonly string[]): Promise<unknown> => {
    const answer = link.ask((connection) => send(connection as Client, key, command), signal, "").catch(() => null);
    return untilAborted(answer, signal);
  };
  try {
    const info = needsInfo ? parseInfo(await ask(["info"])) : {};
    return { ...info, ...parseConfig(await ask(["config", "get", syncPattern])) };
  } finally {
    cancel();
    closing.removeEventListener("abort", stop);
    own?.close?.();
  }
}

/** Sends `INFO` or `CONFIG GET` to the primary that has a key. */
async function send(client: Client, key: string, command: readonly string[]): Promise<unknown> {
  const isIoRedis = "defineCommand" in client;
  if (!isCluster(client)) {
    if (isIoRedis) return client.call(...command);
    return command[0] === "info" ? client.info() : client.configGet(syncPattern);
  }
  // A pipeline goes to the node of its keys.
  if (isIoRedis) return (await client.pipeline([["hlen", key], command]).exec())[1]![1];
  // Versions that have this function choose the node of `sendCommand` by the command.
  if (client.getNodeClientForKey !== undefined) return send(await client.getNodeClientForKey(key), key, command);
  return client.sendCommand(key, false, command);
}

/** A client may be set to return buffers. */
function parseInfo(answer: unknown): Fields {
  const lines = String(answer).matchAll(/^(run_id|aof_enabled|maxmemory|maxmemory_policy):(\S+)/gm);
  return Object.fromEntries([...lines].map(([, name, value]) => [name, value]));
}

/** The answer is a list of names and values, a map or an object, depending on the client and its protocol. */
function parseConfig(answer: unknown): Fields {
  const pairs = answer instanceof Map ? [...answer] : Array.isArray(answer) ? answer : Object.entries(answer ?? {});
  const texts = pairs.flat().map(String);
  return Object.fromEntries(texts.flatMap((name, index) => (index % 2 === 0 ? [[name, texts[index + 1]]] : [])));
}
