import { connect, type Socket } from "node:net";
import { HostError } from "../../../portable/error.ts";
import { checkClient, readAdapterOptions } from "../../adapter.ts";
import { type Connector, OwnConnection, onAbort, untilAborted } from "../../own-connection.ts";
import type { Store } from "../../store.ts";
import type { News } from "./postgres-news.ts";
import {
  awaitSlowStatement,
  createPostgresStore,
  isPostgresAnswer,
  type PostgresLink,
  type PostgresTableOptions,
  tableKinds,
} from "./postgres-sql.ts";

/** The parts of a client of the package `postgres` that are used. */
export interface PostgresJsClient {
  /** Its settings, which the connection of the elections gets too. */
  readonly options: object;
  /** Runs a statement with parameters. */
  unsafe(text: string, values: string[]): PromiseLike<readonly unknown[]>;
  /** Closes its connections. */
  end(options: { timeout: number }): Promise<void>;
}

/** The settings that are looked at. */
interface Settings {
  readonly host: readonly string[];
  readonly port: readonly number[];
  readonly path?: string | false;
  readonly pass?: unknown;
  socket?(...place: unknown[]): Socket | Promise<Socket>;
}

/**
 * A table of PostgreSQL as the store of an election, over postgres.js. It is the same table as that of
 * {@link postgres}.
 *
 * @remarks
 * The connection has the settings of `sql`, such as `connection: { search_path }`, but not its transforms. With
 * several hosts, it tries the next one after a failure. The adapter wraps `sql.end`, to notice the end of the client.
 *
 * @param create - the function that the package `postgres` exports. It opens one connection with the settings
 * of `sql`, because a client cannot end a single connection that has become silent
 * @throws HostError `option` if the client or an option is wrong
 */
export function postgresJs(
  create: (options: never) => unknown,
  sql: PostgresJsClient,
  options: PostgresTableOptions = {},
): Store {
  const remedy = 'Call postgresJs(postgres, sql), after import postgres from "postgres" and sql = postgres(url).';
  checkClient("postgresJs", sql, ["unsafe", "end"], remedy);
  if (typeof create !== "function" || "unsafe" in create || !Array.isArray((sql.options as Settings)?.host)) {
    throw new HostError("option", `postgresJs: the arguments are not the package and its client\n${remedy}`);
  }
  const known = readAdapterOptions("postgresJs", options, tableKinds);
  const connect = (marker: string, news?: News): Connector<Single> =>
    createConnector(create as (options: object) => PostgresJsClient, sql.options as Settings, marker, news);
  return createPostgresStore(
    sql,
    (marker, news) => link(connect(marker, news), connect(marker), sql, known.timeoutMs),
    known,
  );
}

/** A client tells that it has ended only by refusing a statement, which would need one of its connections. */
function watchEnd(sql: PostgresJsClient): () => boolean {
  let hasEnded = false;
  for (const name of ["end", Symbol.asyncDispose]) {
    const original: unknown = Reflect.get(sql, name);
    if (typeof original !== "function") continue;
    Reflect.set(sql, name, (...values: unknown[]): unknown => {
      hasEnded = true;
      return original.apply(sql, values);
    });
  }
  return () => hasEnded;
}

/** A client with one connection, and a function that ends it whatever the server does. */
interface Single {
  readonly sql: PostgresJsClient;
  end(patienceMs: number): void;
}

/** @param other - opens a second connection */
function link(
  connector: Connector<Single>,
  other: Connector<Single>,
  client: PostgresJsClient,
  timeoutMs: number | undefined,
): PostgresLink {
  const own = new OwnConnection(connector, timeoutMs);
  let [running, closing] = [0, undefined as NodeJS.Timeout | undefined];
  const close = (): void => {
    clearTimeout(closing);
    closing = undefined;
    own.close();
  };
  return {
    secrets: [(client.options as Settings).pass],
    hasEnded: watchEnd(client),
    reconnect: (signal) => own.reconnect(signal),
    connect() {
      clearTimeout(closing);
      closing = undefined;
      return own.connect();
    },
    async run(text, values, signal) {
      running += 1;
      try {
        return await own.ask(async ({ sql }) => sql.unsafe(text, values), signal);
      } finally {
        running -= 1;
        if (running === 0 && closing !== undefined) close();
      }
    },
    async openBeside(signal) {
      const single = await other.open(signal, () => {}, null);
      onAbort(signal, () => single.end(0));
      return async (text, values) => single.sql.unsafe(text, values);
    },
    // A last statement may be under way, which ends those that were given up.
    close() {
      if (running === 0) close();
      else closing ??= setTimeout(close, 2_000);
    },
  };
}

function createConnector(
  create: (options: object) => PostgresJsClient,
  given: Settings,
  marker: string,
  news: News | undefined,
): Connector<Single> {
  // A new client begins with its first host, which may be the one that has failed. So each login begins with the next.
  let logins = 0;
  return {
    isAnswer: isPostgresAnswer,
    async open(signal, lost, overdue) {
      const first = logins++ % given.host.length;
      const rotate = <T>(list: readonly T[]): T[] => [...list.slice(first), ...list.slice(0, first)];
      const settings = { ...given, host: rotate(given.host), port: rotate(given.port) };
      const sockets = new Sockets(settings);
      let [isOpen, noteEnd] = [false, (): void => {}];
      const ended = new Promise<void>((resolve) => {
        noteEnd = resolve;
      });
      // The client takes settings that it has parsed itself as they are. Its own `listen` relies on that.
      const sql = create({
        ...settings,
        ...{ max: 1, min: 0, idle_timeout: null, max_lifetime: null, fetch_types: false, types: {} },
        ...{ parameters: {}, shared: { retries: 0, typeArrayMap: {} }, transform: { column: {}, value: {}, row: {} } },
        socket: sockets.open,
        onnotice: () => {},
        onnotify: (channel: string, payload: string) => news?.hear(channel, payload),
        onclose() {
          // The client repeats a login whose connection was closed.
          if (isOpen) noteEnd();
          lost();
        },
      });
      const end = (patienceMs: number): void => {
        sql.end({ timeout: patienceMs / 1_000 }).catch(() => {});
        sockets.destroy(patienceMs);
        noteEnd();
      };
      const logIn = async (): Promise<void> => {
        const backend: unknown = Object(await sql.unsafe("select 1", [])).state?.pid;
        isOpen = true;
        const run = async (text: string): Promise<readonly unknown[]> => sql.unsafe(text, []);
        if (overdue !== null) await awaitSlowStatement(run, marker, signal);
        await news?.prepare(run, backend, ended);
      };
      try {
        await untilAborted(logIn(), signal);
        return { sql, end };
      } catch (error) {
        end(0);
        throw error;
      }
    },
    end({ end }, isBusy) {
      // Nothing is wrong with its host, so the next login begins there again.
      if (!isBusy) logins += given.host.length - 1;
      if (isBusy && news !== undefined) news.retire(() => end(0));
      else end(isBusy ? 0 : 2_000);
    },
  };
}

/**
 * The sockets of one client. Version 3 closes only its own half of a socket. It also connects again at once and
 * without end if a proxy hangs up during the login.
 */
class Sockets {
  readonly #settings: Settings;
  readonly #sockets: Socket[] = [];
  #turns = 0;
  #isDestroyed = false;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Version 4 names the host and the port after its settings. Version 3 gets each host in turn. */
  readonly open = async (...place: unknown[]): Promise<Socket> => {
    const { host: hosts, port: ports, path, socket: custom } = this.#settings;
    const turn = this.#turns++;
    if (this.#isDestroyed || turn >= 3 * hosts.length) throw new Error("the connection was closed during the login");
    const [, host = hosts[turn % hosts.length]!, port = ports[turn % ports.length]!] = place as [
      object,
      string?,
      number?,
    ];
    const socket = custom ? await custom(...place) : path ? connect(path) : connect(port, host);
    this.#sockets.push(socket);
    if (custom) return socket;
    // Version 3 turns to its next host only if it sees a socket fail.
    if (place.length > 1 || hosts.length === 1) await awaitConnection(socket);
    // The client reads the name for TLS from here.
    return Object.assign(socket.setNoDelay(), { host, port });
  };

  destroy(afterMs: number): void {
    this.#isDestroyed = true;
    setTimeout(() => {
      for (const socket of this.#sockets) socket.destroy();
    }, afterMs).unref();
  }
}

function awaitConnection(socket: Socket): Promise<unknown> {
  return new Promise((resolve, reject) => {
    socket.once("connect", resolve).on("error", reject);
    socket.once("close", () => reject(new Error("the connection was closed during the login")));
  });
}
