/**
 * What `fence.transaction` needs in Galera and in Group Replication, where several nodes can accept writes.
 *
 * A node applies the writes of the others late, and its locks hold only on that node. So an old leader can still lock
 * the fence's row and read its own epoch there, after a later leader has raised the fence on another node. The nodes
 * agree on one thing only, which both systems call certification: if two transactions write the same row, and neither
 * has seen the other, the later one is rolled back at its commit.
 *
 * So each fenced transaction must write a row that the next raise writes too. Each transaction writes the row of its
 * connection, which no other transaction uses, and a raise deletes the rows of all earlier epochs. But a raise cannot
 * delete a row that its node has not seen yet. So a connection first *registers* its row for the epoch, in a
 * transaction that also writes one of 32 rows with fixed keys, the *lanes*. A raise has three steps:
 *
 * 1. It writes the fence's own row. That stops a busy old leader, whose commits could make the other steps fail for ever.
 * 2. It writes all lanes. This fails until its node has applied all registrations, and no earlier epoch can register later.
 * 3. It reads the rows of the connections, and deletes them. This fails until its node has applied their transactions.
 *
 * The invariant: the cluster never commits a transaction after a raise that the transaction has not seen. For example,
 * a transaction reads the epoch 1 on node A, and node B raises the fence to 2. Both write a lane or a registered row.
 *
 * - If the raise is certified first, the transaction is rolled back, however late node A applies the raise.
 * - If the transaction is certified first, the raise fails until node B has applied it. So the new leader reads it.
 *
 * `fence.transaction` commits the registration before the work, and repeats it after a conflict. `protect` cannot
 * commit, and would keep a lane during all its work. So it takes no part in this, and is safe only on one node. It counts
 * itself as on a single server, in a row without the number of a node, and so never changes a registered row.
 *
 * The column `connection_id` tells the rows apart. Each node numbers its connections by itself, so the row of a
 * connection has the node's number in its high 32 bits. The lanes have numbers above those of all nodes.
 */
import { randomInt } from "node:crypto";
import { HostError } from "../../portable/error.ts";
import { numberOfError } from "../adapters/mysql/mysql-connection.ts";
import { errors } from "./mysql-errors.ts";
import { findMarked, mark, type Run, selectMarked } from "./row.ts";
import { pause } from "./time-limit.ts";

/**
 * A row after the lanes, which only a raise writes. When InnoDB skips a locked row, it locks the gap after it. After
 * the last lane, that gap would be the place for the rows of a new fence.
 */
const endOfLanes = 2n ** 63n - 1n;

/** The values of `connection_id` for the lanes, in rising order. All processes of a fence must use the same ones. */
const lanes: readonly string[] = Array.from({ length: 32 }, (_, at) => `${endOfLanes - 32n + BigInt(at)}`);

/** The rows that a raise writes in its second step, and never deletes. */
export const fixedRows: readonly string[] = ["0", ...lanes, `${endOfLanes}`];

/** The epoch in the row of a connection that has not registered. */
const unregistered = -1;

/** The time between two looks for a free lane. */
const repeatMs = 20;

/** An expression for the number of this node, from 1 to 2^30, in the high 32 bits. */
export const nodeBits = "((crc32(concat(@@hostname, ':', @@port)) >> 2) + 1) << 32";

/** An expression for the `connection_id` of this connection's row. */
const ownRow = `connection_id() + (${nodeBits})`;

export type Cluster = "Galera" | "Group Replication";

/**
 * The kind of cluster of which the server is a node; `null` for a single server. A group with a single primary counts too. It can
 * change its mode while it runs, and a new primary may accept writes before it has applied those of the old one: see
 * "Single-Primary Mode" and "Group Replication Limitations" in the manual of MySQL.
 */
export async function findCluster(run: Run): Promise<Cluster | null> {
  if (await isTrue(run, "@@wsrep_on")) return "Galera";
  return (await isTrue(run, "length(@@group_replication_group_name)")) ? "Group Replication" : null;
}

/** A condition on a variable that the server does not have is false. */
async function isTrue(run: Run, condition: string): Promise<boolean> {
  try {
    const [answer] = await selectMarked(run, `select concat('${mark}', if(${condition}, 'yes', 'no'))`);
    return answer === "yes";
  } catch (error) {
    if (numberOfError(error) !== errors.noVariable) throw error;
    return false;
  }
}

/** Only one node accepts writes, and a new primary holds them back until it has applied those of the old one. */
const actsAsOneNode = "@@group_replication_single_primary_mode and @@group_replication_consistency <> 'EVENTUAL'";

/** Throws unless `protect` is safe in this cluster. The fence cannot see which nodes the other processes use. */
export async function checkProtectable(run: Run, cluster: Cluster): Promise<void> {
  if (cluster === "Group Replication" && (await isTrue(run, actsAsOneNode))) return;
  const cause = `fence.protect does not run in this cluster of ${cluster}, since an old leader could commit on another node`;
  const remedies = [
    "Use fence.transaction, which is safe on several nodes.",
    "If all connections of all processes lead to one node, give raiseFence the option allowLateWritesOnOtherNodes.",
    ...(cluster === "Galera" ? [] : ["Or use a single primary, and a group_replication_consistency above EVENTUAL."]),
  ];
  throw new HostError("option", `${cause}\n${remedies.join(" ")}`);
}

/**
 * The number for `kill` of the connection that a row belongs to; `null` for a row of another node, a lane, and the
 * fence's own row. On a single server and under `protect`, a row has no number of a node.
 *
 * @param ownNode - the value of {@link nodeBits}
 */
export function findLocalConnection(id: string, ownNode: string): bigint | null {
  const connection = BigInt.asUintN(32, BigInt(id));
  const node = BigInt(id) - connection;
  return connection !== 0n && (node === 0n || node === BigInt(ownNode)) ? connection : null;
}

/** Whether a row takes part in the three steps. `protect` writes rows without the number of a node. */
export function hasNodeNumber(id: string): boolean {
  return BigInt(id) >> 32n !== 0n;
}

/** Whether a raise to this epoch has taken all three steps. @param rows - of one read, by their `connection_id` */
export function isRaisedInCluster(rows: ReadonlyMap<string, { readonly epoch: number }>, epoch: number): boolean {
  const hasLanes = fixedRows.every((id) => (rows.get(id)?.epoch ?? unregistered) >= epoch);
  const registered = [...rows].filter(([id, row]) => hasNodeNumber(id) && row.epoch !== unregistered);
  return hasLanes && registered.every(([, row]) => row.epoch >= epoch);
}

/**
 * Where this process begins its next look for a free lane. A node sees only its own locks, so registrations on
 * different nodes should begin at different lanes. Safety does not depend on that.
 */
let nextLane = randomInt(lanes.length);

/** What the table has for one connection. */
export interface Entry {
  readonly epoch: number;
  readonly transactions: string;
}

/**
 * The statements of `fence.transaction` in a cluster. All its reads lock, since a plain read would fix the snapshot of the
 * work earlier than a single server does.
 */
export class ClusterRows {
  readonly #table: string;
  /** The name of the fence as an expression. */
  readonly #name: string;

  constructor(table: string, name: string) {
    this.#table = table;
    this.#name = name;
  }

  /** Writes the row of this connection, without registering it. */
  async countTransaction(run: Run): Promise<void> {
    await run(this.#write([ownRow], unregistered));
  }

  /** The row of this connection, as this transaction sees it. The connection has registered for the epoch in it. */
  async readOwnRow(run: Run): Promise<Entry | undefined> {
    const [epoch, transactions] = await this.#lockRow(run, ownRow, "lock in share mode");
    return transactions === undefined ? undefined : { epoch: Number(epoch), transactions };
  }

  /**
   * Throws unless the transaction still has its write to the row of its connection.
   *
   * @remarks
   * A node aborts a transaction whose locks are in the way of another node's write. If the next statement is `savepoint`,
   * MySQL 9.6 undoes the writes on this node, and reports no error. The commit would still send them to the other nodes.
   *
   * @param written - the row after that write
   */
  async checkNotAborted(run: Run, written: Entry | undefined): Promise<void> {
    const now = await this.readOwnRow(run);
    if (now !== undefined && now.transactions === written?.transactions) return;
    const cause = "fence.transaction: the cluster has aborted the transaction because of a write on another node";
    throw new HostError("transaction", `${cause}\nNothing is committed. Try again.`);
  }

  /** The transaction must have locked the fence's own row, and found this epoch there. */
  async register(run: Run, epoch: number): Promise<void> {
    const lane = await this.#takeLane(run);
    await run(`${this.#write([ownRow, lane], epoch)}, epoch = ${epoch}`);
  }

  /** Waits for the first lane that becomes free on this node. The server frees it when the commit has ended. */
  async #takeLane(run: Run): Promise<string> {
    const candidates = [...lanes.slice(nextLane), ...lanes.slice(0, nextLane)];
    nextLane = (nextLane + 1) % lanes.length;
    // Older servers ignore both comments, and wait for the first candidate.
    const skipping = "for update /*!80001 skip locked */ /*M!100600 skip locked */";
    for (;;) {
      for (const lane of candidates) {
        const found = await this.#lockRow(run, lane, skipping);
        if (found.length > 0) return lane;
      }
      const end = await this.#lockRow(run, `${endOfLanes}`, "lock in share mode");
      // Somebody has deleted the lanes. The cluster certifies an insert just as well.
      if (end.length === 0) return candidates[0]!;
      await pause(repeatMs);
    }
  }

  /**
   * Locks one row, and returns its epoch and its count, or an empty list. The statement has the full key. For a list or
   * a range of keys, the server may choose to scan, and then locks the fence's own row and the rows of other fences.
   */
  async #lockRow(run: Run, id: string, lock: string): Promise<readonly string[]> {
    const row = `${this.#table} where name = ${this.#name} and connection_id = ${id}`;
    return findMarked(await run(`select concat('${mark}', epoch, ' ', transactions) from ${row} ${lock}`)).flat();
  }

  /** The statement changes each row, since the cluster would not certify a row that stays the same. */
  #write(ids: readonly string[], epoch: number): string {
    const rows = ids.map((id) => `(${this.#name}, ${id}, ${epoch}, 1)`).join(", ");
    return `insert into ${this.#table} (name, connection_id, epoch, transactions) values ${rows} on duplicate key update transactions = transactions + 1`;
  }
}
