/** Connections of the package `pg` that are like those of the user's pool or client. */
import { HostError } from "../../../portable/error.ts";
import { type Connector, untilAborted } from "../../own-connection.ts";
import type { News } from "./postgres-news.ts";
import { awaitSlowStatement, isPostgresAnswer } from "./postgres-sql.ts";

/** The parts of a `Client` that are used. The native client has no `connection`. */
interface Client {
  readonly host: string;
  readonly port: number;
  readonly password?: unknown;
  readonly processID?: number | null;
  readonly secretKey?: number | null;
  readonly connectionParameters?: { readonly password?: unknown };
  readonly connection?: {
    readonly stream?: { destroy(): void; unref?(): void };
    connect(portOrPath: number | string, host?: string): void;
    cancel(processID: number, secretKey: number): void;
    on(event: "connect" | "error" | "end", listener: () => void): unknown;
    on(event: "readyForQuery", listener: (message: object) => void): unknown;
    off(event: "readyForQuery", listener: (message: object) => void): unknown;
  };
  getTransactionStatus?(): string | null;
  connect(): Promise<unknown>;
  query(query: { readonly text: string; readonly values?: unknown[] }): Promise<{ readonly rows: readonly unknown[] }>;
  end(): Promise<void>;
  on(event: "error" | "end", listener: () => void): unknown;
  on(event: "notification", listener: (message: { channel: string; payload?: string }) => void): unknown;
}

type ClientClass = new (options: object) => Client;

/** The parts of a `Pool` by which it creates its connections. */
interface Pool {
  readonly Client?: ClientClass;
  readonly options?: {
    readonly password?: unknown;
    onConnect?(client: Client): unknown;
    verify?(client: Client, done: (error?: unknown) => void): void;
  };
  emit?(event: string, ...values: unknown[]): unknown;
}

/** How to create a connection, and how to prepare it after its login. */
interface Recipe {
  create(): Client;
  prepare(client: Client): Promise<void>;
}

/** How long the end of a connection, or a cancel request, may take in milliseconds. */
const mostEndingMs = 2_000;

/** The passwords of a pool or client. */
export function listSecrets(pool: object): readonly unknown[] {
  return [(pool as Pool).options?.password, (pool as Client).password];
}

/** Whether the program has called `end` of a pool or client, or a client has lost its connection for good. */
export function hasEnded(pool: object): boolean {
  return ["ending", "_ending", "_ended"].some((name) => Reflect.get(pool, name) === true);
}

/**
 * Opens connections like those of a pool or client; `null` if it does not expose its settings.
 *
 * @param marker - the beginning of all statements that are sent over them
 * @param news - gets what the server tells over them
 */
export function findConnector(pool: object, marker: string, news?: News): Connector<Client> | null {
  const recipe = copyPool(pool) ?? copyClient(pool as Client);
  if (recipe === null) return null;
  /** The backend of the last connection that broke, until it is known to be gone. */
  let leftover: number | null = null;
  return {
    isAnswer: isPostgresAnswer,
    async open(signal, lost, overdue) {
      const client = recipe.create();
      const ended = new Promise<void>((resolve) => {
        for (const event of ["error", "end"] as const) client.on(event, resolve);
      });
      client.on("error", lost);
      client.on("end", lost);
      const run = async (text: string): Promise<readonly unknown[]> => (await client.query({ text })).rows;
      const replace = async (): Promise<void> => {
        if (overdue !== null) await awaitSlowStatement(run, marker, signal);
        signal.throwIfAborted();
        // This comes before the hooks, which may change to a role that cannot see the backend.
        const backend = overdue === null ? leftover : (overdue.processID ?? 0);
        if (backend !== null) await terminate(client, backend, marker);
        signal.throwIfAborted();
        leftover = null;
        await recipe.prepare(client);
      };
      const logIn = async (): Promise<void> => {
        await client.connect();
        if (news === undefined) return replace();
        client.on("notification", ({ channel, payload }) => news.hear(channel, payload));
        await news.prepare(run, client.processID, ended, replace);
      };
      try {
        await untilAborted(logIn(), signal);
        return client;
      } catch (error) {
        cancel(client, recipe);
        end(client, 0);
        throw error;
      }
    },
    end(client, isBusy) {
      if (isBusy) {
        leftover = client.processID ?? 0;
        cancel(client, recipe);
      }
      if (isBusy && news !== undefined) news.retire(() => end(client, 0));
      else end(client, isBusy ? 0 : mostEndingMs);
    },
  };
}

function copyPool(pool: Pool): Recipe | null {
  const { Client, options } = pool;
  if (Client === undefined || options === undefined) return null;
  return {
    // The password is not enumerable in the settings of the pool, so it is copied separately.
    create: () => new Client({ ...options, password: options.password }),
    // The hooks, in the order of the pool. Programs choose their schema and role in them.
    async prepare(client) {
      await options.onConnect?.(client);
      pool.emit?.("connect", client);
      client.on("end", () => pool.emit?.("remove", client));
      pool.emit?.("acquire", client);
      client.on("end", () => pool.emit?.("release", undefined, client));
      if (options.verify === undefined) return;
      await new Promise<void>((resolve, reject) => {
        options.verify!(client, (error) => (error ? reject(error) : resolve()));
      });
    },
  };
}

const passwordFunctions = new WeakMap<Client, unknown>();

/** Whether a client's function for its password is known, since the adapter has got the client before its login. */
export function hasPasswordFunction(pool: object): boolean {
  return passwordFunctions.has(pool as Client);
}

/** Whether this is a single client that has logged in, and that tells when it is in a transaction. */
export function isUsableClient(pool: object): boolean {
  const { processID, getTransactionStatus } = pool as Client;
  return typeof processID === "number" && getTransactionStatus !== undefined;
}

/** A single client has no hooks. Its schema and role are asked once, and set in each connection. */
function copyClient(original: Client): Recipe | null {
  const { connectionParameters } = original;
  if (connectionParameters === undefined) return null;
  const Client = original.constructor as ClientClass;
  // At its login, a client replaces a function for the password by its result.
  if (typeof original.password === "function") passwordFunctions.set(original, original.password);
  const findPassword = (): unknown =>
    passwordFunctions.get(original) ?? original.password ?? connectionParameters.password;
  let asking: Promise<Place> | null = null;
  const ask = async (client: Client): Promise<Place> => {
    const [place, usual] = [await readPlace(original), await readPlace(client)];
    if (!place.isInTransaction || (place.path === usual.path && place.role === usual.role)) return place;
    throw new HostError(
      "store",
      "the client of PostgreSQL is in a transaction, and its search_path or role may end with that\nEnd the transaction first, or give a Pool.",
    );
  };
  return {
    create: () => new Client({ ...connectionParameters, password: findPassword() }),
    async prepare(client) {
      asking ??= ask(client);
      const { path, role } = await asking.catch((error: unknown) => {
        asking = null;
        throw error;
      });
      await client.query({
        text: "select set_config(name, value, false) from (values ('search_path', $1, current_setting('search_path')), ('role', $2, current_user::text)) as wanted (name, value, now) where value <> now",
        values: [path, role],
      });
    },
  };
}

/** What decides which table a client finds. */
interface Place {
  readonly path: string;
  readonly role: string;
  readonly isInTransaction: boolean;
}

/** Unlike a `select`, a `show` takes no snapshot, so a transaction can still set its isolation level afterwards. */
async function readPlace(client: Client): Promise<Place> {
  let status: string | undefined;
  const note = (message: { readonly status?: string }): void => {
    status = message.status;
  };
  client.connection?.on("readyForQuery", note);
  try {
    const all: unknown = await client.query({ text: "show search_path; show role; show session_authorization" });
    const [path, role, user] = (all as { rows: object[] }[]).map(({ rows }) => String(Object.values(rows[0]!)[0]));
    const isInTransaction = (status ?? client.getTransactionStatus?.()) === "T";
    return { path: path!, role: role === "none" ? user! : role!, isInTransaction };
  } finally {
    client.connection?.off("readyForQuery", note);
  }
}

/**
 * Ends backends that a broken network or a lost cancel request has left behind. Behind a pooler the
 * number of a backend means nothing, so the marker must match too.
 */
async function terminate(client: Client, backend: number, marker: string): Promise<void> {
  const text = `select pg_terminate_backend(pid) from pg_stat_activity where query like '${marker}%' and (state = 'active' or pid = ${backend})`;
  await client.query({ text }).catch((error: unknown) => {
    if (!isPostgresAnswer(error)) throw error;
  });
}

/**
 * Sends a cancel request. It also ends the wait for a synchronous standby, which `statement_timeout`
 * does not, and it needs no free connection in the server.
 */
function cancel({ processID, secretKey, host, port }: Client, recipe: Recipe): void {
  if (typeof processID !== "number" || typeof secretKey !== "number") return;
  const { connection } = recipe.create();
  if (connection === undefined) return;
  connection.on("error", () => {});
  connection.on("connect", () => connection.cancel(processID, secretKey));
  if (host.startsWith("/")) connection.connect(`${host}/.s.PGSQL.${port}`);
  else connection.connect(port, host);
  setTimeout(() => connection.stream?.destroy(), mostEndingMs).unref();
}

/** `end` of the client waits for the server, which may be silent. */
function end(client: Client, patienceMs: number): void {
  client.end().catch(() => {});
  setTimeout(() => client.connection?.stream?.destroy(), patienceMs).unref();
}
