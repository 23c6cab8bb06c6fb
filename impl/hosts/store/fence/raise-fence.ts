import { type Kind, readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { showName } from "../secrets.ts";
import { awaitPool, type Raising } from "./busy-pool.ts";
import { createFence, describeRefusal, type Fence } from "./fence.ts";
import { mostNameBytes } from "./mysql-row.ts";
import { type FencePool, recognisePool } from "./pools.ts";
import type { FenceRow, RowPlace } from "./row.ts";

/** The options of {@link raiseFence}. */
export interface FenceOptions {
  /**
   * The table of the fences, with its schema or database if needed, such as `app.fences`.
   * @defaultValue `"interregnum_fences"`
   */
  readonly table?: string;
  /** Whether a missing table is created. Otherwise the error has the statement that creates it. @defaultValue `true` */
  readonly create?: boolean;
  /**
   * Set it if you have made the pool's connections read-only by default. The fence then makes its transactions
   * writable, and the server refuses all other writes.
   *
   * @remarks
   * The fence does not do this unasked, since a database may be read-only on purpose. If you forget the option, you
   * get only the server's error, which is `25006` in PostgreSQL.
   * @defaultValue `false`
   */
  readonly readOnlyPool?: boolean;
  /**
   * Lets `fence.protect` run in Galera and Group Replication. Set it only if all connections of all processes lead to
   * one node: on another node, an old leader can still commit.
   * @defaultValue `false`
   */
  readonly allowLateWritesOnOtherNodes?: boolean;
  /**
   * Lets the work send `call` and `execute` in MySQL and MariaDB. Set it only if none of these commits: what a procedure
   * writes after its commit has no fence.
   * @defaultValue `false`
   */
  readonly allowCommitsInProcedures?: boolean;
}

const kinds: Readonly<Record<keyof FenceOptions, Kind>> = {
  table: "string",
  create: "boolean",
  readOnlyPool: "boolean",
  allowLateWritesOnOtherNodes: "boolean",
  allowCommitsInProcedures: "boolean",
};

/** How long to wait for a transaction that this user may not end, in milliseconds: about one default lease. */
const mostForbiddenMs = 2_000;
/** How long to wait for other locks, and for the rollback of a large transaction. */
const mostBlockedMs = 30_000;
/** One try waits about this long for a lock at most. If it takes longer, it has waited for the pool. */
const mostTryMs = 1_000;

/**
 * Shuts all earlier leaders out of your data in PostgreSQL, MySQL or MariaDB. Call it before the leader's first read.
 * Once it has returned, no transaction of this fence with a lower epoch can commit.
 *
 * @remarks
 * If an earlier leader is still inside a transaction after 100 milliseconds, its connection is ended, which rolls the
 * transaction back. Calling it again with the same epoch changes nothing. With `pg` and `mysql2`, it waits for a pool
 * whose connections are all in use as long as the server answers and connections come back. It gives up after 30
 * seconds without one, or after 10 minutes if a fenced transaction has one. While it waits, it opens one further
 * connection with the pool's settings, since statements that wait for a paused leader can fill the pool.
 *
 * It waits 2 seconds for a transaction that this user may not end, and 30 seconds for other locks. In MySQL, only a user
 * with `SYSTEM_USER` may end the connection of another such user.
 *
 * @param pool - of the database that has your data. The election may use any other store or host
 * @param name - the name of the fence, of up to 750 bytes. Each election or job needs its own
 * @param reign - what `lead` or `runOnce` gives to the work. The signal only ends a wait for a lock or for the pool
 * @throws HostError `fenced` if the fence has a higher epoch; `transaction` if it stays locked, if the pool does not
 * answer, or if MySQL has `read_only`; `option` if an argument is wrong, the table is missing, or `readOnlyPool` is not
 * true of the pool; the reason of the signal; or the error of the client
 * @example
 * ```ts
 * import { type FencePool, raiseFence, type StoreElector } from "interregnum/hosts/store";
 * declare const pool: FencePool<{ query(statement: string): Promise<unknown> }>; // a Pool of the package pg
 * declare const elector: StoreElector;
 *
 * await elector.lead(async (reign) => {
 *   const fence = await raiseFence(pool, "relay", reign, { table: "public.interregnum_fences" });
 *   await fence.transaction((client) => client.query("delete from outbox where is_sent"));
 * });
 * ```
 */
export async function raiseFence<Client>(
  pool: FencePool<Client>,
  name: string,
  reign: { readonly epoch?: number | undefined; readonly signal?: AbortSignal },
  options: FenceOptions = {},
): Promise<Fence<Client>> {
  const place = checkPlace(name, options);
  const database = recognisePool(pool, place);
  const epoch = checkEpoch(reign);
  const raising = { database, place, epoch, signal: reign.signal };
  const row = await awaitPool(() => database.openRow(place), raising);
  const stored = await raise(row, raising);
  if (stored !== epoch) throw describeRefusal(name, epoch, stored);
  return createFence(database, row, place, epoch, reign.signal);
}

/** Tries until the row has at least this epoch, and returns the epoch that it has. */
async function raise(row: FenceRow, raising: Raising): Promise<number> {
  const { place, epoch, signal } = raising;
  let waitedMs = 0;
  async function tryOnce(endsTransactions: boolean): ReturnType<FenceRow["tryToRaise"]> {
    const begunMs = hostTime.steadyMs();
    const outcome = await awaitPool(() => row.tryToRaise(epoch, endsTransactions), raising);
    waitedMs += Math.min(hostTime.steadyMs() - begunMs, mostTryMs);
    return outcome;
  }
  const locked = `raiseFence: the fence ${JSON.stringify(place.name)} is locked`;
  let outcome = await tryOnce(false);
  while (typeof outcome !== "number") {
    signal?.throwIfAborted();
    if (outcome === "forbidden" && waitedMs >= mostForbiddenMs) {
      const cause = `${locked} by a transaction of an earlier leader, and this user may not end its connection`;
      const remedy = `Let all processes log in as the same user, or grant ${row.privilege}.`;
      throw new HostError("transaction", `${cause}\n${remedy}`);
    }
    if (waitedMs >= mostBlockedMs) {
      const remedy = "Find what holds a lock on its table or row, such as a migration or a long rollback.";
      throw new HostError("transaction", `${locked}, and has been for ${mostBlockedMs} ms\n${remedy}`);
    }
    outcome = await tryOnce(outcome === "blocked");
  }
  return outcome;
}

function checkPlace(name: unknown, options: FenceOptions): RowPlace {
  const {
    table = "interregnum_fences",
    create = true,
    readOnlyPool = false,
    allowLateWritesOnOtherNodes: usesOneNode = false,
    allowCommitsInProcedures: allowsCalls = false,
  } = readOptions(options, kinds, describeCaller("raiseFence"));
  // In UTF-8, all halves of surrogate pairs become the same character.
  const isPlain = typeof name === "string" && /^[^\0\p{Surrogate}]+$/u.test(name);
  if (!isPlain || Buffer.byteLength(name) > mostNameBytes) {
    const shown = typeof name === "string" ? showName(name).slice(0, 40) : `of type ${typeof name}`;
    const remedy = `Give a text of 1 to ${mostNameBytes} bytes, without U+0000, as the second argument.`;
    throw new HostError("option", `raiseFence: the name is ${shown}\n${remedy}`);
  }
  if (!/^[^.\0]+(\.[^.\0]+)?$/.test(table)) {
    throw new HostError("option", `raiseFence: table is ${showName(table)}\nGive a name such as app.fences.`);
  }
  return { table, name, create, isReadOnly: readOnlyPool, usesOneNode, allowsCalls };
}

function checkEpoch(reign: unknown): number {
  if (typeof reign !== "object" || reign === null) {
    const remedy =
      "Give what lead() or runOnce gives to the work, or { epoch }. A process that does not lead has none.";
    const shown = typeof reign === "string" || typeof reign === "function" ? `of type ${typeof reign}` : String(reign);
    throw new HostError("option", `raiseFence: the reign is ${shown}\n${remedy}`);
  }
  const epoch: unknown = Reflect.get(reign, "epoch");
  if (typeof epoch === "number" && Number.isSafeInteger(epoch) && epoch >= 0) return epoch;
  const shown = typeof epoch === "number" || epoch === undefined ? String(epoch) : `of type ${typeof epoch}`;
  const remedy =
    "Give what lead() or runOnce gives to the work, whose epoch is a whole number from 0. An algorithm without epochs, such as Bully, has none.";
  throw new HostError("option", `raiseFence: the epoch is ${shown}\n${remedy}`);
}
