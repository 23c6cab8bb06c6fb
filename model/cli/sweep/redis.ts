/** The connection to the Redis server of a queue. Its packages are loaded only if a queue is used. */
import { createRequire } from "node:module";
import { isIP } from "node:net";
import { join } from "node:path";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { describeWrongVersion } from "../../output/optional-packages.ts";
import type { Terminal } from "../process/terminal.ts";
import type { Bull, Redis, RedisOptions } from "./bull.ts";

/** The address of a server, and the text that shows it without its password. */
export interface Address {
  readonly options: RedisOptions;
  readonly shown: string;
}

/**
 * Reads the URL of a Redis server.
 *
 * @param command - the name of the command, for messages
 * @param password - the password from the environment, used if the URL has none
 * @throws InputError if the URL is invalid; the message does not repeat it, since it may contain a password
 */
export function addressOf(
  url: string,
  command: string,
  password: string | undefined = process.env["REDISCLI_AUTH"],
): Address {
  const wrong = (why: string): InputError =>
    new InputError(
      "queue-url",
      `${command}: the URL of the queue ${why}\nWrite redis://host:6379, or rediss://host:6379 over TLS.`,
    );
  if (!URL.canParse(url)) throw wrong("is not valid");
  const { protocol, hostname, port, username, password: own, pathname } = new URL(url);
  if (protocol !== "redis:" && protocol !== "rediss:") throw wrong(`begins with ${protocol}`);
  const database = /^\/?(\d*)$/.exec(pathname)?.[1];
  if (database === undefined) throw wrong("has a path that is not the number of a database");
  const host = hostname.replace(/^\[(.*)\]$/, "$1") || "127.0.0.1";
  const secret = own === "" ? password : decodeURIComponent(own);
  return {
    shown: `${protocol}//${hostname || host}:${port || 6379}${database === "" ? "" : `/${database}`}`,
    options: {
      host,
      port: Number(port || 6379),
      db: Number(database),
      ...(username === "" ? {} : { username: decodeURIComponent(username) }),
      ...(secret === undefined ? {} : { password: secret }),
      // A certificate contains host names. An IP address has no name to check.
      ...(protocol === "rediss:" ? { tls: isIP(host) === 0 ? { servername: host } : {} } : {}),
    },
  };
}

/** The packages of a queue, and a working connection. */
export interface Connected extends Bull {
  readonly connection: Redis;
}

/**
 * Connects to a server.
 *
 * @param directory - where to look for the packages if they are not installed beside this one
 * @throws InputError if a package is missing, or if the server does not answer or refuses the connection
 */
export async function connected({ options, shown }: Address, terminal: Terminal): Promise<Connected> {
  const { Redis: Client, ...bull } = clientsFor(terminal.directory);
  const isReady = { once: false };
  const connection = new Client({
    ...options,
    // BullMQ waits while the server is away. The first connection must fail early instead.
    maxRetriesPerRequest: null,
    connectTimeout: 10_000,
    lazyConnect: true,
    retryStrategy: (times) => (isReady.once ? Math.min(250 * 2 ** times, 10_000) : null),
  });
  let last: unknown;
  connection.on("error", (error) => {
    last = error;
  });
  try {
    await connection.connect();
    await connection.ping();
    isReady.once = true;
  } catch (error) {
    connection.disconnect();
    throw new InputError(
      "queue-server",
      `the Redis server at ${shown} cannot be used: ${reasonIn(last ?? error)}\nStart it, or correct the URL: redis://:PASSWORD@host:port, or rediss:// over TLS. The password may also be in REDISCLI_AUTH.`,
    );
  }
  let isAway = false;
  connection.on("close", () => {
    if (!isAway) terminal.err(`The Redis server at ${shown} does not answer. Waiting for it.`);
    isAway = true;
  });
  connection.on("ready", () => {
    if (isAway) terminal.err(`The Redis server at ${shown} answers again.`);
    isAway = false;
  });
  return { ...bull, connection };
}

function reasonIn(error: unknown): string {
  const { errors } = error as { readonly errors?: readonly unknown[] };
  const text = said(errors?.[0] ?? error).replace(/^\w*Error: /, "");
  return text.startsWith("NOAUTH") ? "it asks for a password" : text;
}

/** The packages that are installed beside this one, or otherwise in the current directory. */
function clientsFor(directory: string): Bull & { readonly Redis: new (options: RedisOptions) => Redis } {
  let wrong: string | null = null;
  for (const from of [import.meta.url, join(directory, "package.json")]) {
    const require = createRequire(from);
    const here = describeWrongVersion("bullmq", from) ?? describeWrongVersion("ioredis", from);
    wrong ??= here;
    if (here !== null) continue;
    try {
      return { ...(require("bullmq") as Bull), Redis: require("ioredis").Redis };
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "MODULE_NOT_FOUND") throw error;
    }
  }
  throw new InputError(
    "queue-packages",
    wrong === null
      ? "a queue needs the packages bullmq and ioredis, which are not installed\nInstall them here: npm install bullmq@6 ioredis"
      : `a queue cannot be used: ${wrong}\nRun this command in a directory in which you have run: npm install bullmq@6 ioredis`,
  );
}
