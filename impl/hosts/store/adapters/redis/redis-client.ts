/** What a client of the package `ioredis` or `redis` tells about itself, and how a copy of it begins and ends. */
import { untilAborted } from "../../own-connection.ts";

export interface Address {
  readonly host?: string;
  readonly port?: number;
}

/** The parts of both packages that are used. */
export interface Client {
  readonly isCluster?: boolean;
  readonly status?: string;
  readonly isOpen?: boolean;
  readonly socketEpoch?: number;
  readonly options?: Address & {
    readonly socket?: object;
    readonly password?: unknown;
    readonly db?: number;
    readonly sentinels?: readonly Address[] | null;
    readonly sentinelPassword?: string;
    readonly redisOptions?: { readonly password?: unknown };
  };
  /** The state of a connection of `ioredis`. */
  readonly condition?: { readonly select?: number } | null;
  duplicate(...overrides: readonly object[]): Client;
  on(event: "error" | "end", listener: (error: unknown) => void): unknown;
  on(event: "client-error", listener: (event: { readonly error: unknown }) => void): unknown;
  on(event: "message", listener: (channel: unknown, message: unknown) => void): unknown;
  connect(): Promise<unknown>;
  call(...command: readonly string[]): Promise<unknown>;
  disconnect(): unknown;
  /** Closes a connection of the package `redis` at once. Version 4 has only `disconnect`. */
  destroy?(): unknown;
}

/** The passwords of a client. */
export function listSecrets(client: object): readonly unknown[] {
  const { options } = client as Client;
  return [options?.password, options?.sentinelPassword, options?.redisOptions?.password];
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

/** For each copy whose sockets it would not close itself, the function that does. */
const socketClosers = new WeakMap<Client, () => void>();

/**
 * Connects a copy of a client. It calls `lost` if the connection breaks.
 *
 * @param closeSockets - is called when the copy ends
 */
export async function logIn(
  connection: Client,
  signal: AbortSignal,
  lost: () => void,
  closeSockets?: () => void,
): Promise<Client> {
  if (closeSockets !== undefined) socketClosers.set(connection, closeSockets);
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

/** Closes a copy at once. */
export async function end(connection: Client): Promise<void> {
  socketClosers.get(connection)?.();
  await (connection.destroy === undefined ? connection.disconnect() : connection.destroy());
}
