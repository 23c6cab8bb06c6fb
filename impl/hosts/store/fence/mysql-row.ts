/**
 * A fence in MySQL or MariaDB. Each transaction locks the row in share mode, so the row cannot change before its commit.
 *
 * An ordinary user cannot see who has locked a row. So each transaction first counts itself in a further row, which has
 * the number of its connection. Where the uncommitted count differs from the committed one, a transaction is open. The
 * fence's own row has the connection 0.
 *
 * A cluster does not share locks between its nodes. `mysql-cluster.ts` explains what `fence.transaction` adds there.
 */
import { numberOfError } from "../adapters/mysql/mysql-connection.ts";
import { bytes, quote } from "../adapters/mysql/mysql-sql.ts";
import {
  type Cluster,
  ClusterRows,
  checkProtectable,
  type Entry,
  findCluster,
  findLocalConnection,
  fixedRows,
  hasNodeNumber,
  isRaisedInCluster,
  nodeBits,
} from "./mysql-cluster.ts";
import { checkPrimary, errors, isConflict, isRefusedCommit, runUnless } from "./mysql-errors.ts";
import { takeNumber } from "./numbers.ts";
import {
  type Begin,
  type Check,
  describeMissingTable,
  describeWritable,
  type FenceRow,
  findMarked,
  mark,
  patienceMs,
  type RowLock,
  type RowPlace,
  type Run,
  selectMarked,
} from "./row.ts";
import { pause } from "./time-limit.ts";

/** The longest name in bytes. With the connection, it fits into the longest key that all row formats of InnoDB take. */
export const mostNameBytes = 750;

/** How often a transaction in a cluster begins again after a conflict before its work, with `patienceMs` in between. */
const mostConflicts = 50;

/** The last words override the server's `completion_type`. */
export const rollback = "rollback and no chain no release";

/** Lends a connection of the pool, on which each statement commits at once and waits at most a second for a row. */
export type Lend = <Value>(use: (run: Run) => Promise<Value>) => Promise<Value>;

/**
 * Ends a transaction by turning autocommit on, and starts a writable one. If `start transaction` ended it, MariaDB would
 * forget the isolation level that was set for it. The manuals do not promise that this way keeps it, so a test checks that.
 */
const restart: readonly string[] = [
  "set @interregnum_restart = @@local.autocommit, local autocommit = 0, local autocommit = 1",
  "set local autocommit = @interregnum_restart",
  "start transaction read write",
];

export function openMysqlRow(lend: Lend, place: RowPlace): Promise<FenceRow> {
  return lend(async (run) => {
    const [readOnly] = await selectMarked(run, select("@@read_only"));
    checkPrimary(readOnly!);
    if (place.isReadOnly) await checkReadOnly(run);
    const table = await findOrCreateTable(run, place);
    const cluster = await findCluster(run);
    return new MysqlRow(lend, table, place, cluster);
  });
}

/** Throws unless the connection is read-only by default. */
async function checkReadOnly(run: Run): Promise<void> {
  // MySQL reads only the first comment, and MariaDB only the second: see "Comment Syntax" in the manual of MariaDB.
  const setting = "/*!50720 @@local.transaction_read_only */ /*M! @@local.tx_read_only */ + 0";
  const [isReadOnly] = await selectMarked(run, select(setting));
  if (isReadOnly === "1") return;
  throw describeWritable(
    'Send "set local transaction read only" on each new connection of a pool, and do not reset it.',
  );
}

/** Lets our statements write. The three are queued together, so no stray statement can come between them. */
function forWriting(run: Run, { isReadOnly }: RowPlace): Run {
  if (!isReadOnly) return run;
  return async (statement) => {
    const statements = ["set local transaction read write", statement, "set local transaction read only"];
    return (await Promise.all(statements.map((each) => run(each))))[1];
  };
}

/** Returns the table with its database, so that a transaction in another database uses the same one. */
async function findOrCreateTable(run: Run, place: RowPlace): Promise<string> {
  const { table, create } = place;
  const columns = `name varbinary(${mostNameBytes}) not null, connection_id bigint unsigned not null, epoch bigint not null, transactions bigint not null default 0`;
  const statement = `create table if not exists ${quote(table)} (${columns}, primary key (name, connection_id)) engine = InnoDB`;
  try {
    // A table that is locked exists.
    await runUnlessLocked(run, `select 1 from ${quote(table)} limit 0`);
  } catch (error) {
    if (numberOfError(error) !== errors.noTable) throw error;
    if (!create) throw describeMissingTable(table, statement);
    await Promise.resolve(forWriting(run, place)(statement)).catch((failure) => {
      throw describeMissingTable(table, statement, failure);
    });
  }
  if (table.includes(".")) return quote(table);
  const [digits] = await selectMarked(run, select("hex(convert(database() using utf8mb4))"));
  return quote(`${Buffer.from(digits!, "hex")}.${table}`);
}

class MysqlRow implements FenceRow {
  readonly privilege = "the privilege CONNECTION_ADMIN";
  readonly forbidWrites = "rollback";
  readonly #place: RowPlace;
  readonly #lend: Lend;
  readonly #table: string;
  /** The name as an expression. */
  readonly #name: string;
  /** Both are `null` on a single server. */
  readonly #clusterKind: Cluster | null;
  readonly #cluster: ClusterRows | null;

  constructor(lend: Lend, table: string, place: RowPlace, cluster: Cluster | null) {
    this.#place = place;
    this.#lend = lend;
    this.#table = table;
    this.#name = bytes(place.name);
    this.#clusterKind = cluster;
    this.#cluster = cluster === null ? null : new ClusterRows(table, this.#name);
  }

  async tryToRaise(epoch: number, endsTransactions: boolean): Promise<number | "blocked" | "forbidden"> {
    try {
      return await this.#raise(epoch, endsTransactions);
    } catch (error) {
      // The whole table is locked.
      if (numberOfError(error) === errors.lockWait) return "blocked";
      throw error;
    }
  }

  #raise(epoch: number, endsTransactions: boolean): Promise<number | "blocked" | "forbidden"> {
    return this.#lend(async (run) => {
      const [readOnly, node] = await selectMarked(run, select(`@@read_only, ${nodeBits}`));
      checkPrimary(readOnly!);
      await run("set transaction isolation level read uncommitted");
      const uncommitted = await this.#readEntries(run);
      // This read comes second. So if the fence is still lower, no transaction of the first read has a later epoch.
      const committed = await this.#readEntries(run, "set transaction isolation level read committed");
      const stored = committed.get("0")?.epoch;
      if (stored !== undefined && stored > epoch) return stored;
      if (stored === epoch && (this.#cluster === null || isRaisedInCluster(committed, epoch))) return stored;
      // A node that lags can show half of a raise, and transactions of its epoch.
      const open = [...uncommitted.keys()]
        .filter((id) => stored !== epoch || uncommitted.get(id)!.epoch !== epoch)
        .filter((id) => uncommitted.get(id)!.transactions !== committed.get(id)?.transactions)
        .flatMap((id) => findLocalConnection(id, node!) ?? []);
      // The server cannot wait for a lock for less than a second.
      if (open.length > 0 && !endsTransactions) return pause(patienceMs).then(() => "blocked");
      if (!(await endConnections(run, open))) return "forbidden";
      const write = forWriting(run, this.#place);
      for (const statement of this.#listRaises(epoch)) {
        if (!(await runUnlessLocked(write, statement))) return "blocked";
      }
      // In a cluster, this is the third step of the raise. A single server can leave the rows to the next leader.
      // So can a cluster with the rows that `protect` has added since the first read.
      const latest = this.#cluster === null ? [] : [...(await this.#readEntries(run)).keys()].filter(hasNodeNumber);
      const isForgotten = await this.#forgetConnections(write, [...new Set([...committed.keys(), ...latest])], epoch);
      if (this.#cluster !== null && !isForgotten) return "blocked";
      return (await this.#readEntries(run)).get("0")?.epoch ?? "blocked";
    });
  }

  /**
   * The statement that raises the fence; in a cluster, those of the first two steps. The second one changes every row:
   * the cluster would not certify a row that stays the same.
   */
  #listRaises(epoch: number): readonly string[] {
    const raise = (ids: readonly string[]): string => {
      const rows = ids.map((id) => `(${this.#name}, ${id}, ${epoch})`).join(", ");
      return `insert into ${this.#table} (name, connection_id, epoch) values ${rows} on duplicate key update epoch = greatest(epoch, ${epoch})`;
    };
    if (this.#cluster === null) return [raise(["0"])];
    return [raise(["0"]), `${raise(fixedRows)}, transactions = transactions + 1`];
  }

  /** A transaction cannot change its mode, so a writable one takes its place. */
  async allowWrites(run: Run): Promise<boolean> {
    await checkReadOnly(run);
    await run("savepoint interregnum_fence");
    if (!(await runUnless(errors.noSavepoint, run, "release savepoint interregnum_fence"))) return false;
    // No variable has the mode. Starting again would commit what an earlier call of `protect` has written.
    const isWritable = await runUnless(errors.readOnly, run, `delete from ${this.#table} where false`);
    if (!isWritable) for (const statement of restart) await run(statement);
    return true;
  }

  async lock(run: Run, epoch: number, begin?: Begin): Promise<RowLock> {
    const needsCheck = begin === undefined && !this.#place.usesOneNode;
    if (needsCheck && this.#clusterKind !== null) await checkProtectable(run, this.#clusterKind);
    const { number, free: forget } = takeNumber();
    const savepoint = `savepoint interregnum_fence_${number}`;
    try {
      return { ...(await this.#countAndLock(run, epoch, savepoint, begin)), forget };
    } catch (error) {
      forget();
      throw error;
    }
  }

  /** Only a transaction of the fence's own, which has `begin`, can register in a cluster. */
  #countAndLock(run: Run, epoch: number, savepoint: string, begin?: Begin): Promise<RowLock> {
    const cluster = this.#cluster;
    const checks: readonly Check[] = begin === undefined ? ["last", "first"] : ["last"];
    if (cluster !== null && begin !== undefined) {
      const lock = (): Promise<RowLock> => this.#lock(run, savepoint, checks, () => cluster.countTransaction(run));
      return lockRegistered(cluster, lock, run, epoch, begin);
    }
    return this.#lock(run, savepoint, checks, () => this.#countTransaction(run, epoch));
  }

  /**
   * Each check releases a savepoint of its own. A savepoint ends with its transaction, also after a deadlock or an
   * implicit commit. All are set before the first lock: in Group Replication, a later `savepoint` can hide an abort.
   *
   * @param checks - in the reverse order of their use, since a release also drops all later savepoints
   */
  async #lock(
    run: Run,
    savepoint: string,
    checks: readonly Check[],
    countTransaction: () => Promise<void>,
  ): Promise<RowLock> {
    for (const check of checks) await run(`${savepoint}_${check}`);
    await countTransaction();
    const row = `from ${this.#table} where name = ${this.#name} and connection_id = 0 lock in share mode`;
    const [readOnly, stored] = await selectMarked(run, `${select("@@read_only, max(epoch)")} ${row}`);
    checkPrimary(readOnly!);
    return {
      epoch: stored ? Number(stored) : null,
      async isHeld(check) {
        if (!(await runUnless(errors.noSavepoint, run, `release ${savepoint}_${check}`))) return false;
        // The server may have been demoted during the work.
        if (check === "last") checkPrimary((await selectMarked(run, select("@@read_only")))[0]!);
        return true;
      },
      wasRolledBack: async (error) => isRefusedCommit(error),
    };
  }

  async #countTransaction(run: Run, epoch: number): Promise<void> {
    await run(
      `insert into ${this.#table} (name, connection_id, epoch, transactions) values (${this.#name}, connection_id(), ${epoch}, 1) on duplicate key update epoch = ${epoch}, transactions = transactions + 1`,
    );
  }

  /** The rows of this fence, by the number of their connection. */
  async #readEntries(run: Run, first?: string): Promise<ReadonlyMap<string, Entry>> {
    if (first !== undefined) await run(first);
    const answer = await run(
      `${select("connection_id, epoch, transactions")} from ${this.#table} where name = ${this.#name}`,
    );
    return new Map(
      findMarked(answer).map(([id, epoch, transactions]) => [
        id!,
        { epoch: Number(epoch), transactions: transactions! },
      ]),
    );
  }

  /** Deletes the rows of earlier leaders' connections. Returns `false` if one is locked, or in a conflict. */
  async #forgetConnections(run: Run, connections: readonly string[], epoch: number): Promise<boolean> {
    const listed = connections.filter((id) => !fixedRows.includes(id)).join(", ");
    if (listed === "") return true;
    const where = `name = ${this.#name} and connection_id in (${listed}) and epoch < ${epoch}`;
    // The server would scan a small table, and so lock the rows of other fences. Only this form of `delete` takes a hint.
    return runUnlessLocked(run, `delete ${this.#table} from ${this.#table} force index (primary) where ${where}`);
  }
}

/**
 * Takes the lock in a cluster, and registers the connection if it must. The registration is committed by itself, so
 * that the work holds no lane and cannot lose a conflict over one.
 */
async function lockRegistered(
  cluster: ClusterRows,
  lock: () => Promise<RowLock>,
  run: Run,
  epoch: number,
  begin: Begin,
): Promise<RowLock> {
  async function lockAndRegister(mayCommit: boolean): Promise<RowLock> {
    const held = await lock();
    // An old leader that knows of the later epoch must not disturb the lanes of its successor.
    if (held.epoch !== epoch) return held;
    const own = await cluster.readOwnRow(run);
    if (own?.epoch === epoch) return withAbortCheck(held, own);
    await cluster.register(run, epoch);
    if (!mayCommit) return withAbortCheck(held, await cluster.readOwnRow(run));
    await run("commit and no chain no release");
    await begin();
    // A proxy may have chosen another connection. That one then keeps its lane.
    return lockAndRegister(false);
  }

  function withAbortCheck(held: RowLock, written: Entry | undefined): RowLock {
    async function isHeld(check: Check): Promise<boolean> {
      if (!(await held.isHeld(check))) return false;
      await cluster.checkNotAborted(run, written);
      return true;
    }
    return { ...held, isHeld };
  }

  for (let conflicts = 0; ; conflicts++) {
    try {
      return await lockAndRegister(true);
    } catch (error) {
      if (!isConflict(error) || conflicts === mostConflicts) throw error;
      await run(rollback);
      await pause(patienceMs);
      await begin();
    }
  }
}

/** The beginning of a statement that selects these values as one text with the mark. */
function select(values: string): string {
  return `select concat('${mark}', concat_ws(' ', ${values}))`;
}

/** Returns `false` if the user may not end one of the connections. */
async function endConnections(run: Run, connections: readonly bigint[]): Promise<boolean> {
  for (const id of connections) {
    try {
      await run(`kill ${id}`);
    } catch (error) {
      if (numberOfError(error) === errors.notOwner) return false;
      if (numberOfError(error) !== errors.noThread) throw error;
    }
  }
  return true;
}

/** Returns `false` if the statement has waited for a lock in vain, or has lost a conflict. */
async function runUnlessLocked(run: Run, statement: string): Promise<boolean> {
  try {
    await run(statement);
    return true;
  } catch (error) {
    if (numberOfError(error) === errors.lockWait || isConflict(error)) return false;
    throw error;
  }
}
