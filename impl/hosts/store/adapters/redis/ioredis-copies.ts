/** Copies of the clients of the package `ioredis`. Each begins with the servers that are known by now. */
import { hostTime } from "../../../portable/time.ts";
import { OwnConnection, untilAborted } from "../../own-connection.ts";
import { type Address, type Client, end, logIn } from "./redis-client.ts";

/** The parts of a `Cluster` that are used. */
interface Cluster extends Client {
  readonly startupNodes: readonly unknown[];
  readonly options: Client["options"] & { readonly redisOptions?: object; readonly slotsRefreshTimeout: number };
  nodes(role: "all"): readonly Client[];
}

/** The parts of a client with `sentinels` that are used. */
interface Watched extends Client {
  readonly options: Client["options"] & {
    readonly name: string;
    readonly tls?: object;
    readonly enableTLSForSentinelMode?: boolean;
    readonly sentinelUsername?: string;
    readonly sentinelTLS?: object;
  };
  readonly connector: {
    /** The sentinels of the options, and those that they have named. */
    readonly sentinelIterator: { readonly sentinels: readonly Address[] };
    /** Applies the option `natMap`. */
    sentinelNatResolve(address: Address): Address;
  };
}

/** `disconnect` waits this many milliseconds for the server to close its half of the socket. */
const disconnectTimeout = 10;
/** How long a node of a cluster may take to name the slots, in milliseconds. `disconnect` does not end that question. */
const mostSlotsMs = 3_000;
/** How long a sentinel may take to answer, in milliseconds. */
const sentinelMs = 1_000;

/** Opens a connection to one server. It is replaced after a failure, so it does not reconnect. */
export function openServer(client: Client, settings: object, signal: AbortSignal, lost: () => void): Promise<Client> {
  const withoutRetries = { lazyConnect: true, retryStrategy: () => null, disconnectTimeout };
  return logIn(client.duplicate({ ...withoutRetries, ...settings }), signal, lost);
}

/**
 * Opens a client of a cluster. It connects to a node only when it needs it, since another one may hang.
 *
 * @param known - the clients with whose nodes it begins
 * @param report - takes each error of the copy
 */
export function openCluster(
  client: Client,
  known: readonly Client[],
  signal: AbortSignal,
  report: (error: unknown) => void,
): Promise<Client> {
  const cluster = client as Cluster;
  const nodes = known.flatMap((each) => (each as Cluster).nodes("all"));
  const found = nodes.map(({ options }) => ({ host: options!.host, port: options!.port }));
  // A listed node may have its own password, and the later of two equal addresses counts.
  const copy = cluster.duplicate([...found, ...cluster.startupNodes], {
    lazyConnect: true,
    enableReadyCheck: false,
    clusterRetryStrategy: () => 100,
    slotsRefreshTimeout: Math.min(cluster.options.slotsRefreshTimeout, mostSlotsMs),
    redisOptions: { ...cluster.options.redisOptions, disconnectTimeout },
  });
  copy.on("error", report);
  return logIn(copy, signal, () => {});
}

/** The sentinels through which a client finds its primary; `null` if it has none. */
export function findSentinels(client: Client): Sentinels | null {
  return Array.isArray(client.options?.sentinels) ? new Sentinels(client) : null;
}

/**
 * Asks the sentinels of a client who the primary is, and opens connections to that server. A copy that asked by itself
 * could not be ended while a sentinel hangs. It would also miss a planned failover, after which the old primary accepts
 * writes for about ten seconds more.
 */
export class Sentinels {
  readonly #client: Watched;
  /** The connection to one sentinel. After a failure, the next one in the list gets it. */
  readonly #own: OwnConnection<Client>;
  #logins = 0;
  /** The last answer, and the primary of the last connection; `null` before the first. */
  #named: Address | null = null;
  #opened: Address | null = null;
  /** Why the last question had no answer. */
  #failure: unknown;
  #checking: { readonly done: Promise<boolean>; readonly controller: AbortController } | null = null;

  constructor(client: Client) {
    this.#client = client as Watched;
    const { sentinelUsername: username, sentinelPassword: password, sentinelTLS: tls } = this.#client.options;
    const settings = { enableReadyCheck: false, db: 0, username, password, tls, port: 26_379 };
    this.#own = new OwnConnection({
      open: (signal, lost) => {
        const address = this.#addresses[this.#logins++ % this.#addresses.length];
        return this.#openDirectly({ ...settings, ...address }, signal, lost);
      },
      end,
    });
  }

  /** Whether the sentinels have named another primary since the last connection was opened. */
  get hasMoved(): boolean {
    return this.#opened !== null && JSON.stringify(this.#opened) !== JSON.stringify(this.#named);
  }

  /** Opens a connection to the primary. If no sentinel answers, the last answer counts. */
  async openPrimary(settings: object, signal: AbortSignal, lost: () => void): Promise<Client> {
    for (const _ of this.#addresses) {
      const isAnswered = await this.check();
      signal.throwIfAborted();
      if (isAnswered) break;
    }
    const [named, { options, connector }] = [this.#named, this.#client];
    if (named === null) throw new Error(`no sentinel has named the primary: ${Object(this.#failure).message}`);
    const tls = options.enableTLSForSentinelMode === true ? options.tls : undefined;
    const place = { ...connector.sentinelNatResolve(named), tls };
    try {
      const connection = await this.#openDirectly({ ...settings, ...place }, signal, lost);
      this.#opened = named;
      return connection;
    } catch (error) {
      this.close();
      throw error;
    }
  }

  /** Asks one sentinel, and tells whether it has answered. */
  check(): Promise<boolean> {
    if (this.#checking !== null) return this.#checking.done;
    const controller = new AbortController();
    const cancel = hostTime.wait(sentinelMs, () => controller.abort(new Error(`no answer within ${sentinelMs} ms`)));
    const asking = this.#own.ask((sentinel) => this.#ask(sentinel), controller.signal);
    const done = untilAborted(asking, controller.signal)
      .then(
        (address) => {
          this.#named = address;
          return true;
        },
        (error: unknown) => {
          this.#failure = error;
          return false;
        },
      )
      .finally(() => {
        cancel();
        this.#checking = null;
      });
    this.#checking = { done, controller };
    return done;
  }

  /**
   * Ends the connection, so that the next question goes to the next sentinel. Call this also when the primary has
   * failed: a sentinel that is cut off from the others would go on naming it.
   */
  close(): void {
    this.#checking?.controller.abort();
    this.#own.close();
  }

  get #addresses(): readonly Address[] {
    return this.#client.connector.sentinelIterator.sentinels;
  }

  async #ask(sentinel: Client): Promise<Address> {
    const { name } = this.#client.options;
    const address = await sentinel.call("sentinel", "get-master-addr-by-name", name);
    if (!Array.isArray(address)) throw new Error(`the name ${name} is unknown`);
    return { host: address[0], port: Number(address[1]) };
  }

  #openDirectly(settings: object, signal: AbortSignal, lost: () => void): Promise<Client> {
    return openServer(this.#client, { ...settings, sentinels: null, Connector: undefined }, signal, lost);
  }
}
