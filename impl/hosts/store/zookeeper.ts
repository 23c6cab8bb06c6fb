import { connect as dial, type Socket } from "node:net";
import { type Address, addressOf } from "../node/addresses.ts";
import { HostError } from "../portable/error.ts";
import { OwnConnection } from "./own-connection.ts";
import type { ElectionRecord, Store } from "./store.ts";
import { expectedErrors, field, int, requestTypes, text, ZooKeeperConnection } from "./zookeeper-connection.ts";

/** The options for ZooKeeper. */
export interface ZooKeeperOptions {
  /** The addresses, such as `zk-0:2181,zk-1:2181,zk-2:2181`. If one fails, the next one is used. */
  readonly addresses: string;
  /** The node whose children are the records, `/interregnum` by default. It is created if it is missing. */
  readonly path?: string;
  /**
   * A name and a password for the scheme `digest`, such as `web:secret`. Only this user can then
   * access the nodes that are created.
   */
  readonly user?: string;
  /** Opens a connection: `net.connect` by default. Use a function that calls `tls.connect` for certificates. */
  readonly connect?: (address: Address) => Socket;
  /** After how many milliseconds without an answer a connection is replaced: 1,000 by default. */
  readonly timeoutMs?: number;
}

/** A node of ZooKeeper as the store of an election. */
export function zookeeper(options: ZooKeeperOptions): Store {
  const { path = "/interregnum", user, connect = dial, timeoutMs = 1_000 } = options;
  const addresses = addressesIn(options.addresses);
  // Start with a random address, so that processes are spread over all of them.
  let next = Math.floor(Math.random() * addresses.length);
  const open = async (): Promise<ZooKeeperConnection> => {
    const address = addresses[next++ % addresses.length]!;
    return ZooKeeperConnection.begin(connect(address), `${address.host}:${address.port}`, timeoutMs, user);
  };
  const own = new OwnConnection(open, (connection) => connection.close());
  // All permissions, for everyone or only for the user of this connection.
  const rights = [
    int(1),
    int(31),
    ...(user === undefined ? [text("world"), text("anyone")] : [text("auth"), text("")]),
  ];
  const nodeOf = (election: string): string => {
    const name = encodeURIComponent(election);
    return `${path === "/" ? "" : path}/${/^\.+$/.test(name) ? name.replaceAll(".", "%2E") : name}`;
  };
  const create = async (connection: ZooKeeperConnection, node: string, data: Buffer): Promise<boolean> => {
    const persistent = int(0);
    const { error } = await connection.ask(requestTypes.create, text(node), field(data), ...rights, persistent);
    if (error !== expectedErrors.noNode) return error === 0;
    await create(connection, node.slice(0, node.lastIndexOf("/")), Buffer.alloc(0));
    return create(connection, node, data);
  };
  return {
    read: (election) =>
      own.ask(async (connection) => {
        const node = text(nodeOf(election));
        // One of several addresses may be behind the others. It answers the second request only when it has caught up.
        const [, { error, body }] = await Promise.all([
          connection.ask(requestTypes.sync, node),
          connection.ask(requestTypes.getData, node, Buffer.of(0)),
        ]);
        if (error === expectedErrors.noNode) return null;
        const end = 4 + Math.max(0, body.readInt32BE(0));
        const record = JSON.parse(body.toString("utf8", 4, end)) as ElectionRecord;
        return { ...record, version: String(versionIn(body.subarray(end))) };
      }),
    write: (election, record, over) =>
      own.ask(async (connection) => {
        const [node, data] = [nodeOf(election), Buffer.from(JSON.stringify(record))];
        if (over === null) return (await create(connection, node, data)) ? "0" : null;
        const { error, body } = await connection.ask(requestTypes.setData, text(node), field(data), int(Number(over)));
        return error === 0 ? String(versionIn(body)) : null;
      }),
    close: () => own.close(),
  };
}

/** The version of a node's data, from its metadata. Two transaction numbers and two times come before it. */
function versionIn(stat: Buffer): number {
  return stat.readInt32BE(32);
}

function addressesIn(list: string): readonly Address[] {
  if (typeof list !== "string") {
    throw new HostError("option", "zookeeper: addresses is missing\nGive them, such as zk-0:2181,zk-1:2181.");
  }
  return list.split(",").map((address) => addressOf(address.trim(), "ZooKeeper"));
}
