import { connect as dial, type Socket } from "node:net";
import { type Address, parseAddress } from "../../../node/addresses.ts";
import { HostError } from "../../../portable/error.ts";
import { readAdapterOptions, shareStore } from "../../adapter.ts";
import type { BatchStore, StoreWrite } from "../../batch-store.ts";
import { gatherRequests } from "../../batches.ts";
import { OwnConnection } from "../../own-connection.ts";
import { Releases } from "../../releases.ts";
import { showName } from "../../secrets.ts";
import { parseRecord, type Store, type StoredRecord } from "../../store.ts";
import { expectedErrors, field, int, requestTypes, text, ZooKeeperConnection } from "./zookeeper-connection.ts";

/** The options for ZooKeeper. */
export interface ZooKeeperOptions {
  /** The addresses, such as `zk-0:2181,zk-1:2181,zk-2:2181`. If one fails, the next one is used. */
  readonly addresses: string;
  /**
   * The node whose children are the records. It is created if it is missing. Use it instead of a chroot.
   * @defaultValue `"/interregnum"`
   */
  readonly path?: string;
  /**
   * A name and a password for the scheme `digest`, such as `web:secret`. Only this user can then access the nodes that
   * are created. SASL is not supported.
   * @defaultValue none
   */
  readonly user?: string;
  /** Opens a connection. For TLS, give `(address) => tls.connect({ ...address, ca })`. @defaultValue `net.connect` */
  readonly connect?: (address: Address) => Socket;
  /** After how many milliseconds without an answer a connection is replaced. @defaultValue follows from the tick */
  readonly timeoutMs?: number;
}

const kinds = {
  addresses: "string",
  path: "string",
  user: "string",
  connect: "function",
  timeoutMs: "number",
} as const;

/** ZooKeeper ends a connection after a request of a megabyte, and all elections share the connection. */
const mostNameLength = 100_000;

/**
 * A node of ZooKeeper as the store of an election.
 *
 * @remarks
 * All elections with the same options share one connection, and send up to 500 requests together. A write takes two
 * round trips: ZooKeeper compares only a counter, which begins again in a new node, so the adapter first checks that
 * the node is still the same. A node that is deleted and created between the two can escape this.
 *
 * A wake-up creates and deletes the child `released` of a record.
 *
 * @throws HostError `option` or `address` if an option is wrong
 */
export function zookeeper(given: ZooKeeperOptions): Store {
  const options = readAdapterOptions("zookeeper", given, kinds);
  const { path = "/interregnum", user, connect = dial, timeoutMs } = options;
  const addresses = addressesIn(options.addresses);
  if (!/^\/$|^(\/(?!\.\.?(\/|$))[^/]+)+$/.test(path)) {
    throw new HostError("option", `zookeeper: path is ${showName(path)}\nGive one such as /shop/elections.`);
  }
  const make = (): Store => {
    // Start with a random address, so that processes are spread over all of them.
    let next = Math.floor(Math.random() * addresses.length);
    const open = async (signal: AbortSignal, lost: () => void): Promise<ZooKeeperConnection> => {
      const address = addresses[next++ % addresses.length]!;
      const socket = connect(address).once("close", lost);
      signal.addEventListener("abort", () => socket.destroy());
      return ZooKeeperConnection.begin(socket, `${address.host}:${address.port}`, timeoutMs, user);
    };
    const own = new OwnConnection({ open, end: (connection) => connection.close() }, timeoutMs);
    const releases = new Releases();
    const store = gatherRequests(makeBatches(own, user !== undefined, releases), { timeoutMs, size: 500 });
    return { ...store, watchReleases: (node, wake) => releases.watch(node, wake) };
  };
  return shareStore(connect, ["zookeeper", addresses, user, timeoutMs], make, (election) => {
    const name = encodeURIComponent(Buffer.from(election).toString());
    if (name.length > mostNameLength) {
      throw new HostError("store", `the name of the election is too long for ZooKeeper\nGive a shorter one.`);
    }
    return `${path === "/" ? "" : path}/${/^\.+$/.test(name) ? name.replaceAll(".", "%2E") : name}`;
  });
}

/** A release creates and deletes this child. A watch of the record itself would also fire at each renewal. */
const releasedOf = (node: string): string => `${node}/released`;

/** The requests of a batch are sent without waiting for each other. */
function makeBatches(own: OwnConnection<ZooKeeperConnection>, hasUser: boolean, releases: Releases): BatchStore {
  // All permissions, for everyone or only for the user of this connection.
  const rights = [int(1), int(31), ...(hasUser ? [text("auth"), text("")] : [text("world"), text("anyone")])];
  const create = async (connection: ZooKeeperConnection, node: string, data: Buffer): Promise<boolean> => {
    const persistent = int(0);
    const { error } = await connection.ask(requestTypes.create, text(node), field(data), ...rights, persistent);
    if (error !== expectedErrors.noNode) return error === 0;
    await create(connection, node.slice(0, node.lastIndexOf("/")), Buffer.alloc(0));
    return create(connection, node, data);
  };
  const write = async (connection: ZooKeeperConnection, request: StoreWrite): Promise<string | null> => {
    const { election: node, record, over } = request;
    const data = Buffer.from(JSON.stringify(record));
    if (over === null && !(await create(connection, node, data))) return null;
    // ZooKeeper compares only the number of writes, which begins again if the node is deleted and created.
    const found = await read(connection, node);
    if (over === null) return found?.version.endsWith(":0") && found.holder === record.holder ? found.version : null;
    if (found?.version !== over) return null;
    const writes = int(Number(over.split(":")[1]));
    const writing = connection.ask(requestTypes.setData, text(node), field(data), writes);
    if (record.holder === null) await Promise.all([writing, announce(connection, text(releasedOf(node)))]);
    const { error, body } = await writing;
    return error === 0 ? versionIn(body) : null;
  };
  const announce = (connection: ZooKeeperConnection, child: Buffer): Promise<unknown> => {
    const [ephemeral, anyVersion] = [int(1), int(-1)];
    return Promise.allSettled([
      connection.ask(requestTypes.create, child, field(Buffer.alloc(0)), ...rights, ephemeral),
      connection.ask(requestTypes.delete, child, anyVersion),
    ]);
  };
  const watchAndRead = (connection: ZooKeeperConnection, node: string): Promise<StoredRecord | null> => {
    if (releases.has(node)) connection.watch(releasedOf(node), () => releases.wake(node));
    return read(connection, node);
  };
  const askAll = <Item, Answer>(
    items: readonly Item[],
    ask: (connection: ZooKeeperConnection, item: Item) => Promise<Answer>,
    signal: AbortSignal,
  ): Promise<(Answer | Error)[]> =>
    own.ask(async (connection) => {
      // One of several servers may be behind the others. It answers what follows only when it has caught up.
      const synced = connection.ask(requestTypes.sync, text("/"));
      const answers = items.map((item) => ask(connection, item).catch((error: Error) => error));
      return (await Promise.all([synced, Promise.all(answers)]))[1];
    }, signal);
  return {
    connect: () => own.connect(),
    reconnect: (signal) => own.reconnect(signal),
    readMany: (nodes, signal) => askAll(nodes, watchAndRead, signal),
    writeMany: (writes, signal) => askAll(writes, write, signal),
    close: () => own.close(),
  };
}

async function read(connection: ZooKeeperConnection, node: string): Promise<StoredRecord | null> {
  const { error, body } = await connection.ask(requestTypes.getData, text(node), Buffer.of(0));
  if (error === expectedErrors.noNode) return null;
  const end = 4 + Math.max(0, body.readInt32BE(0));
  const record = parseRecord(node, body.toString("utf8", 4, end), versionIn(body.subarray(end)));
  if (record instanceof Error) throw record;
  return record;
}

/** The transaction that created a node, and the number of its writes, from its metadata. */
function versionIn(stat: Buffer): string {
  return `${stat.readBigInt64BE(0)}:${stat.readInt32BE(32)}`;
}

function addressesIn(list: string): readonly Address[] {
  if (typeof list !== "string") {
    throw new HostError("option", "zookeeper: addresses is missing\nGive them, such as zk-0:2181,zk-1:2181.");
  }
  const addresses = list.split(",").map((address) => parseAddress(address.trim()));
  // The text is not shown, since it may have a login.
  if (addresses.every((address) => address !== null) && !list.includes("@")) return addresses;
  const remedy = "Write them as zk-0:2181,zk-1:2181. Give a login as the option user, and a chroot as path.";
  throw new HostError("address", `zookeeper: addresses is no list of hosts with ports\n${remedy}`);
}
