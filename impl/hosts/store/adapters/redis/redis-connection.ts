/** The way of requests to Redis: which copy of the user's client carries them, and when it is replaced. */
import { OwnConnection } from "../../own-connection.ts";
import type { Copier } from "../../spare/copies.ts";
import { SpareClient } from "../../spare/spare-client.ts";
import * as ioRedis from "./ioredis-copies.ts";
import * as nodeRedis from "./node-redis-copies.ts";
import { type Client, end, isCluster } from "./redis-client.ts";

/** The way to a server. In a cluster, the key of a request is its `part`; otherwise that is the empty text. */
export interface RedisLink<Connection> {
  readonly warnings?: readonly Error[];
  ask<T>(use: (connection: Connection) => Promise<T>, signal: AbortSignal, part: string): Promise<T>;
  connect?(part: string): Promise<unknown>;
  reconnect?(signal: AbortSignal, part: string): Promise<unknown>;
  close?(): void;
}

/**
 * Whether an error is a reply that another connection would get, too, such as that of twemproxy for a shard that is
 * down. A server that has become a replica is left.
 */
export function isReply(error: unknown): boolean {
  return /^(NOPERM|OOM|MISCONF|NOREPLICAS|BUSY|WRONGTYPE|ERR Connection)\b/.test(
    String((error as Error | null)?.message),
  );
}

/** Whether a client can be copied. A pool or a wrapper cannot. */
export function canCopy(client: object): boolean {
  return typeof (client as Client).duplicate === "function";
}

/** Whether a copy of a client finds its servers by itself, and outlasts the failure of one. */
export function findsServers(client: object): boolean {
  return isCluster(client) || nodeRedis.isSentinel(client);
}

/**
 * Opens a connection to the primary of a client that is not that of a cluster.
 *
 * @param settings - further options for `ioredis`
 * @param sentinels - those of the client, if it is of `ioredis` and has any
 */
export function openPrimary(
  client: Client,
  settings: object,
  sentinels: ioRedis.Sentinels | null,
  signal: AbortSignal,
  lost: () => void,
): Promise<Client> {
  if (sentinels !== null) return sentinels.openPrimary(settings, signal, lost);
  if ("defineCommand" in client) return ioRedis.openServer(client, settings, signal, lost);
  if (nodeRedis.isSentinel(client)) return nodeRedis.openSentinel(client, [client], signal, lost);
  return nodeRedis.openServer(client, signal, lost);
}

/** One connection to the primary, which is replaced after each failure. */
export function linkToPrimary<Connection extends object>(
  original: Connection,
  database?: number,
  timeoutMs?: number,
): RedisLink<Connection> {
  const client = original as unknown as Client;
  const sentinels = ioRedis.findSentinels(client);
  const selected = database === undefined ? {} : { db: database };
  const own = new OwnConnection<Client>(
    {
      open: (signal, lost) => openPrimary(client, selected, sentinels, signal, lost),
      end(connection, hasFailed) {
        if (hasFailed) sentinels?.close();
        return end(connection);
      },
      isAnswer: isReply,
    },
    timeoutMs,
  );
  return {
    async connect() {
      if (sentinels?.hasMoved) own.close();
      await own.connect();
      void sentinels?.check();
    },
    reconnect: (signal) => own.reconnect(signal),
    ask: (use, signal) => own.ask((connection) => use(connection as unknown as Connection), signal),
    close() {
      own.close();
      sentinels?.close();
    },
  };
}

/** A copy of a client that finds its servers by itself. The user's client serves while there is none. */
export function linkToServers<Connection extends object>(
  original: Connection,
  { probe, describe }: Pick<Copier<Connection>, "probe" | "describe">,
): RedisLink<Connection> {
  const client = original as unknown as Client;
  const open: Copier<Client>["open"] = (known, signal, report) => {
    if (!isCluster(client)) return nodeRedis.openSentinel(client, known, signal, () => {}, report);
    if (client.isCluster === true) return ioRedis.openCluster(client, known, signal, report);
    return nodeRedis.openCluster(client, known, signal, report);
  };
  const spare = new SpareClient<Client>(client, {
    open,
    probe: (connection, part) => probe(connection as unknown as Connection, part),
    end,
    describe,
  });
  return {
    warnings: spare.warnings,
    // A client that the program has not opened cannot serve.
    connect: (part) => spare.findRoute(part).connect(client.isOpen === false),
    reconnect: (_signal, part) => spare.findRoute(part).reconnect(),
    ask: (use, signal, part) =>
      spare.findRoute(part).ask((connection) => use(connection as unknown as Connection), signal),
    close: () => spare.close(),
  };
}
