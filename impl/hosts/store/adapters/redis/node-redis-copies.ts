/** Copies of the clients of the package `redis`. Each begins with the servers that are known by now. */
import { type Address, type Client, logIn } from "./redis-client.ts";

/** The options for the connections to one kind of server. */
interface NodeOptions {
  readonly socket?: object;
}

/** The options of `createCluster` and `createSentinel` that are changed or used. */
interface Options {
  readonly rootNodes: readonly object[];
  readonly defaults?: NodeOptions;
  readonly nodeAddressMap?: Readonly<Record<string, Address>> | ((address: string) => Address | undefined);
  readonly sentinelRootNodes: readonly Address[];
  readonly nodeClientOptions?: NodeOptions;
  readonly sentinelClientOptions?: NodeOptions;
}

interface Cluster extends Client {
  readonly masters: readonly (Address & { readonly address: string })[];
  readonly replicas: Cluster["masters"];
}

interface Sentinel extends Client {
  /** The sentinel whose events it follows. */
  getSentinelNode(): Address | undefined;
}

/** Opens a connection to one server. It is replaced after a failure, so it does not reconnect. */
export function openServer(client: Client, signal: AbortSignal, lost: () => void): Promise<Client> {
  const sockets = new Sockets();
  const socket = { ...sockets.adopt(client.options).socket, reconnectStrategy: false };
  return logIn(client.duplicate({ socket }), signal, lost, sockets.close);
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
  const nodes = (known as readonly Cluster[]).flatMap(({ masters, replicas }) => [...masters, ...replicas]);
  const { rootNodes, defaults, nodeAddressMap: map } = readOptions(client);
  const found = listOnce(nodes).map(({ address, host, port }) => {
    const mapped = typeof map === "function" ? map(address) : map?.[address];
    return { socket: mapped ?? { host, port } };
  });
  const sockets = new Sockets();
  const copy = client.duplicate({
    rootNodes: [...found, ...rootNodes],
    defaults: sockets.adopt(defaults),
    minimizeConnections: true,
    useReplicas: false,
  });
  copy.on("error", report);
  return logIn(copy, signal, () => {}, sockets.close);
}

/** Whether a client is from `createSentinel`. */
export function isSentinel(client: object): boolean {
  return "getSentinelNode" in client;
}

/** The logins since the last one that has succeeded, for each client from `createSentinel`. */
const sentinelLogins = new WeakMap<Client, number>();

/**
 * Opens a client that follows the sentinels. It would wait for ever for a silent one, so logins take turns.
 *
 * @param known - the clients with whose sentinels it begins
 * @param report - takes each error of the copy
 */
export async function openSentinel(
  client: Client,
  known: readonly Client[],
  signal: AbortSignal,
  lost: () => void,
  report: (error: unknown) => void = () => {},
): Promise<Client> {
  const { sentinelRootNodes, nodeClientOptions, sentinelClientOptions } = readOptions(client);
  const followed = known.flatMap((each) => (each as Sentinel).getSentinelNode() ?? []);
  const all = listOnce([...followed, ...sentinelRootNodes]);
  const first = (sentinelLogins.get(client) ?? 0) % all.length;
  sentinelLogins.set(client, first + 1);
  const sockets = new Sockets();
  const copy = client.duplicate({
    sentinelRootNodes: [...all.slice(first), ...all.slice(0, first)],
    nodeClientOptions: sockets.adopt(nodeClientOptions),
    sentinelClientOptions: sockets.adopt(sentinelClientOptions),
    masterPoolSize: 1,
    replicaPoolSize: 0,
  });
  copy.on("error", report);
  // Only this event tells why the primary refuses the login.
  copy.on("client-error", ({ error }) => report(error));
  await logIn(copy, signal, lost, sockets.close);
  sentinelLogins.delete(client);
  return copy;
}

/** Leaves out repeated addresses. A silent server would hold up the login once for each. */
function listOnce<Node extends Address>(nodes: readonly Node[]): readonly Node[] {
  const byAddress = new Map(nodes.map((node) => [`${node.host}:${node.port}`, node]));
  return [...byAddress.values()];
}

/**
 * These clients keep their options private, and `duplicate` can only replace a nested one as a whole. It passes them to
 * the constructor of its prototype. So a copy that is never opened gets `Object` for that, which returns its argument.
 */
function readOptions(client: Client): Options {
  const copy = client.duplicate();
  Object.setPrototypeOf(copy, Object.create(Object.getPrototypeOf(copy), { constructor: { value: Object } }));
  return copy.duplicate() as unknown as Options;
}

/**
 * The sockets of one copy. `destroy` of the client misses those that still connect, and those with which it looks for
 * its servers. So each socket gets this object as its `signal`. An `AbortSignal` would not do: if it has aborted
 * already, `net.connect` reports an error and still connects.
 */
class Sockets {
  readonly aborted = false;
  readonly #listeners = new Set<() => void>();
  #isClosed = false;

  /** The same options, for sockets that end with the copy. `socketTimeout` would end them while they are idle. */
  adopt(options: NodeOptions | undefined): Required<NodeOptions> {
    const reconnectStrategy = (retries: number): number | Error =>
      this.#isClosed ? new Error("the copy has ended") : Math.min(50 * retries, 500);
    return { ...options, socket: { ...options?.socket, socketTimeout: 0, reconnectStrategy, signal: this } };
  }

  addEventListener(_event: "abort", destroy: () => void): void {
    if (this.#isClosed) queueMicrotask(destroy);
    else this.#listeners.add(destroy);
  }

  removeEventListener(_event: "abort", destroy: () => void): void {
    this.#listeners.delete(destroy);
  }

  readonly close = (): void => {
    this.#isClosed = true;
    for (const destroy of this.#listeners) destroy();
  };
}
