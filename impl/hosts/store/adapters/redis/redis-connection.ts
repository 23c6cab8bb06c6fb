/** Connections of the packages `ioredis` and `redis` that are like the user's client. */
import { hostTime } from "../../../portable/time.ts";
import { OwnConnection, untilAborted } from "../../own-connection.ts";
import { SpareClient } from "../../spare-client.ts";

/** The way to a server. */
export interface RedisLink<Connection> {
  ask<T>(use: (connection: Connection) => Promise<T>, signal: AbortSignal): Promise<T>;
  connect?(): Promise<unknown>;
  reconnect?(signal: AbortSignal): Promise<unknown>;
  close?(): void;
}

/** The parts of both packages that are used to copy a client. */
export interface Client {
  readonly isCluster?: boolean;
  readonly status?: string;
  readonly isOpen?: boolean;
  readonly socketEpoch?: number;
  readonly options?: {
    readonly socket?: object;
    readonly password?: unknown;
    readonly db?: number;
    readonly name?: string;
    readonly sentinels?: readonly { readonly host?: string; readonly port?: number }[] | null;
    readonly sentinelUsername?: string;
    readonly sentinelPassword?: string;
    readonly sentinelTLS?: object;
    readonly sentinelCommandTimeout?: number;
  };
  /** The state of a connection of `ioredis`. */
  readonly condition?: { readonly select?: number } | null;
  duplicate(...overrides: readonly object[]): Client;
  on(event: "error" | "end", listener: (error: unknown) => void): unknown;
  on(event: "message", listener: (channel: unknown, message: unknown) => void): unknown;
  connect(): Promise<unknown>;
  call(...command: readonly string[]): Promise<unknown>;
  disconnect(): unknown;
  /** Closes a connection of the package `redis` at once. */
  destroy?(): unknown;
}

/** The passwords of a client. */
export function listSecrets(client: object): readonly unknown[] {
  const { options } = client as Client;
  return [options?.password, options?.sentinelPassword];
}

/** The database that a client of `ioredis` has selected now. The package `redis` does not tell. */
export function findDatabase(client: object): number | undefined {
  return (client as Client).condition?.select ?? (client as Client).options?.db;
}

/** Whether a client is that of a cluster. */
export function isCluster(client: object): boolean {
  return (client as Client).isCluster === true || "masters" in client;
}

/** Returns a function that tells whether a client is closed. One that was never opened is not. */
export function watchEnd(original: object): () => boolean {
  const client = original as Client;
  let wasOpen = client.isOpen === true;
  return () => {
    wasOpen ||= client.isOpen === true || (client.socketEpoch ?? 0) > 0;
    return client.status === "end" || (wasOpen && client.isOpen === false);
  };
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

/** A connection with the settings of a client; `null` if this is impossible. */
export function linkBeside<Connection extends object>(
  original: Connection,
  database: number | undefined,
  timeoutMs: number | undefined,
): RedisLink<Connection> | null {
  const client = original as unknown as Client;
  if (typeof client.duplicate !== "function") return null;
  if (isCluster(client)) return linkBesideCluster(original);
  const sentinels = Array.isArray(client.options?.sentinels) ? new Sentinels(client) : null;
  const isIoRedis = "defineCommand" in client;
  const selected = database === undefined ? {} : { db: database };
  /** The primary as the sentinels named it before the connection was opened. */
  let primary: string | null = null;
  const own = new OwnConnection<Client>(
    {
      async open(signal, lost) {
        await sentinels?.check();
        signal.throwIfAborted();
        const named = sentinels?.primary ?? null;
        // It is replaced after a failure, so it need not reconnect. `socketTimeout` of `redis` would end it while idle.
        const settings = isIoRedis
          ? { ...withoutRetries, ...sentinels?.listSettings() }
          : { socket: { ...client.options?.socket, socketTimeout: 0, reconnectStrategy: false, signal } };
        const connection = await logIn(client.duplicate({ ...settings, ...selected }), signal, lost);
        primary = named;
        return connection;
      },
      end,
      isAnswer: isReply,
    },
    timeoutMs,
  );
  return {
    async connect() {
      if (sentinels !== null && primary !== sentinels.primary) own.close();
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

/** A copy of the client of a cluster. It connects to a node only when it needs it, since another one may hang. */
function linkBesideCluster<Connection extends object>(original: Connection): RedisLink<Connection> {
  const client = original as unknown as Client;
  const copy = (): Client =>
    client.isCluster === true
      ? client.duplicate([], { lazyConnect: true, enableReadyCheck: false, clusterRetryStrategy: () => 100 })
      : client.duplicate({ minimizeConnections: true, useReplicas: false });
  const spare = new SpareClient<Client>({ open: (signal) => logIn(copy(), signal, () => {}), end });
  return {
    async connect() {
      if (spare.client === null) spare.reconnect().catch(() => {});
    },
    reconnect: () => spare.reconnect(),
    ask: (use, signal) => {
      const own = spare.client as Connection | null;
      // What waits in a copy ends with it. What waits in the user's client is counted, and limited.
      return own === null ? use(original) : untilAborted(use(own), signal);
    },
    close: () => spare.close(),
  };
}

export const withoutRetries: object = { lazyConnect: true, retryStrategy: () => null, disconnectTimeout: 10 };

/** Connects a copy of a client. It calls `lost` if the connection breaks. */
export async function logIn(connection: Client, signal: AbortSignal, lost: () => void): Promise<Client> {
  // `connect` of `ioredis` only says that the connection is closed. The reason comes as an event.
  let reason: unknown;
  connection.on("error", (error) => {
    reason ??= error;
    lost();
  });
  connection.on("end", lost);
  try {
    await untilAborted(connection.connect(), signal);
    // `ioredis` would go on in the database 0 if it may not select another one.
    if ((reason as { command?: { name?: string } } | undefined)?.command?.name === "select") throw reason;
    return connection;
  } catch (error) {
    end(connection).catch(() => {});
    throw reason ?? error;
  }
}

/** Closes a connection at once. */
export async function end(connection: Client): Promise<void> {
  await (connection.destroy === undefined ? connection.disconnect() : connection.destroy());
}

/** How long a sentinel may take to answer, in milliseconds. */
const sentinelMs = 1_000;

/**
 * Asks the sentinels of an `ioredis` client who the primary is. After a planned failover the old one
 * accepts writes for about ten seconds more, and its clients do not notice.
 */
class Sentinels {
  /** The last answer; `null` before the first. */
  primary: string | null = null;
  readonly #client: Client;
  readonly #own: OwnConnection<Client>;
  /** The sentinel that is asked comes first. */
  #addresses: readonly { readonly host?: string; readonly port?: number }[];
  #checking: { readonly done: Promise<void>; readonly controller: AbortController } | null = null;

  constructor(client: Client) {
    const { sentinels, sentinelUsername: username, sentinelPassword: password, sentinelTLS: tls } = client.options!;
    [this.#client, this.#addresses] = [client, sentinels!];
    const plain = { ...withoutRetries, sentinels: null, enableReadyCheck: false, db: 0, username, password, tls };
    this.#own = new OwnConnection({
      open: (signal, lost) => {
        this.#addresses = [...this.#addresses.slice(1), ...this.#addresses.slice(0, 1)];
        return logIn(client.duplicate({ ...plain, port: 26_379, ...this.#addresses[0] }), signal, lost);
      },
      end,
    });
  }

  /** The settings with which a client asks the same sentinel first, and reports a failure. */
  listSettings(): object {
    const { sentinelCommandTimeout = 5 * sentinelMs } = this.#client.options!;
    return { sentinels: [...this.#addresses], role: "master", sentinelRetryStrategy: null, sentinelCommandTimeout };
  }

  /** Updates `primary`. Without an answer it stays, so that elections go on while the sentinels are down. */
  check(): Promise<void> {
    if (this.#checking !== null) return this.#checking.done;
    const controller = new AbortController();
    const cancel = hostTime.wait(sentinelMs, () => controller.abort());
    const command = ["sentinel", "get-master-addr-by-name", this.#client.options!.name ?? ""];
    const asking = this.#own.ask((sentinel) => sentinel.call(...command), controller.signal);
    const done = untilAborted(asking, controller.signal)
      .then((address) => {
        if (Array.isArray(address)) this.primary = address.join(":");
      })
      .catch(() => {})
      .finally(() => {
        cancel();
        this.#checking = null;
      });
    this.#checking = { done, controller };
    return done;
  }

  close(): void {
    this.#checking?.controller.abort();
    this.#own.close();
  }
}
