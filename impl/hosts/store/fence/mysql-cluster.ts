/**
 * What a fence needs in Galera and in Group Replication, where several nodes can accept writes.
 *
 * A node applies the writes of the others late, and its locks hold only on that node. So an old leader can still lock
 * the fence's row and read its own epoch there, after a later leader has raised the fence on another node. The nodes
 * agree on one thing only, which both systems call certification: if two transactions write the same row, and neither
 * has seen the other, the later one is rolled back at its commit.
 *
 * So each fenced transaction must write a row that the next raise writes too. If that were the fence's own row, the
 * transactions of one leader would run one at a time, and abort each other across nodes. A fence therefore has 32
 * further rows, its *lanes*. A transaction writes one lane, and a raise writes all of them.
 *
 * The invariant: the cluster never commits a transaction after a raise that the transaction has not seen. For example,
 * a transaction reads the epoch 1 on node A, and writes lane 7. Node B raises the fence to 2.
 *
 * - If the raise is certified first, the transaction is rolled back, however late node A applies the raise.
 * - If the transaction is certified first, the raise fails until node B has applied it. So the new leader reads it.
 *
 * The column `connection_id` tells the rows apart. Each node numbers its connections by itself, so the row of a
 * connection has the node's number in its high 32 bits. The lanes have numbers above those of all nodes.
 */
import { numberOfError } from "../adapters/mysql/mysql-connection.ts";
import { errors } from "./mysql-errors.ts";
import { mark, type Run, selectMarked } from "./row.ts";

/**
 * The values of `connection_id` for the lanes. Version 0.5.0 takes them for connections, and MySQL's `kill` reads only
 * the low 32 bits, so those are high too.
 */
export const lanes: readonly string[] = Array.from({ length: 32 }, (_, at) => `${2n ** 63n - 1n - BigInt(at)}`);

/** An expression for the number of this node, from 1 to 2^30, in the high 32 bits. */
export const nodeBits = "((crc32(concat(@@hostname, ':', @@port)) >> 2) + 1) << 32";

/** Whether the server is a node of Galera or of Group Replication. One with a single primary can change that. */
export async function isInCluster(run: Run): Promise<boolean> {
  for (const condition of ["@@wsrep_on", "length(@@group_replication_group_name)"]) {
    try {
      const [isTrue] = await selectMarked(run, `select concat('${mark}', if(${condition}, 'yes', 'no'))`);
      if (isTrue === "yes") return true;
    } catch (error) {
      if (numberOfError(error) !== errors.noVariable) throw error;
    }
  }
  return false;
}

/**
 * The number for `kill` of the connection that a row belongs to; `null` for a row of another node, a lane, and the
 * fence's own row. On a single server, and in version 0.5.0, a row has no number of a node.
 *
 * @param ownNode - the value of {@link nodeBits}
 */
export function findLocalConnection(id: string, ownNode: string): bigint | null {
  const connection = BigInt.asUintN(32, BigInt(id));
  const node = BigInt(id) - connection;
  return connection !== 0n && (node === 0n || node === BigInt(ownNode)) ? connection : null;
}

/** The lanes that transactions of this process have taken, each with the name of its fence. */
const taken = new Set<string>();

/** Gives out the lanes of one fence in turn, so that all nodes can apply a write to a lane before the next one. */
export class LaneChooser {
  readonly #fence: string;
  #next = 0;

  constructor(fence: string) {
    this.#fence = fence;
  }

  /** If all lanes are taken, two transactions share one, and the second waits for its lock. */
  take(): { readonly lane: string; giveBack(): void } {
    const inTurn = [...lanes.slice(this.#next), ...lanes.slice(0, this.#next)];
    const keyOf = (lane: string): string => `${lane} ${this.#fence}`;
    const lane = inTurn.find((each) => !taken.has(keyOf(each))) ?? inTurn[0]!;
    this.#next = (lanes.indexOf(lane) + 1) % lanes.length;
    taken.add(keyOf(lane));
    return { lane, giveBack: () => void taken.delete(keyOf(lane)) };
  }
}
