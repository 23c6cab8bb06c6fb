/** The transactions of a leader that has raised a fence. */
import { isPromise } from "../../duty.ts";
import { type Kind, readOptions } from "../../known-options.ts";
import { describeCaller, HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { codeOf } from "../adapter.ts";
import { type Body, type CommitCheck, type Database, EarlyEnd, RefusedCommit } from "./database.ts";
import { noteTransaction } from "./pool-progress.ts";
import {
  type Begin,
  connectionEnded,
  type FenceRow,
  patienceMs,
  type RowLock,
  type RowPlace,
  type Run,
} from "./row.ts";
import { limitStatements, Silence } from "./time-limit.ts";

/** The isolation level of a transaction. */
export type Isolation = "read committed" | "repeatable read" | "serializable";

/** A fence that was raised. `Client` runs the statements of one transaction. */
export interface Fence<Client> {
  /**
   * Runs `work` in a transaction that can only commit before a later leader has raised the fence. Several may run at
   * once. They still work after the signal has aborted, so that work which is stopping can save its results.
   *
   * @remarks
   * The transaction is committed if `work` returns, and rolled back if it throws. `work` must not end it itself, and
   * a statement that would commit it is refused, such as `truncate` in MySQL. By default the transaction has the
   * isolation level of the connection.
   *
   * After a rollback, which includes a deadlock in MySQL, the client refuses all further statements. Its `release` does
   * nothing. In PostgreSQL, the time limit of a commit starts again while the server is still working on it.
   *
   * @returns what `work` returns. A list of statements is awaited, and gives their results
   * @throws HostError `fenced` if the fence has another epoch; `commit-unknown` if the commit has got no answer;
   * `transaction` if `work` has ended the transaction or tried to commit, or a statement of the fence has had no answer
   * for 30 seconds; or the error of `work` or of the client. Unless `work` has ended the transaction, only
   * `commit-unknown` can mean that something was committed
   */
  transaction<Value>(
    work: (client: Client) => Value | PromiseLike<Value>,
    options?: { readonly isolation?: Isolation },
  ): Promise<Value>;
  /**
   * Protects a transaction of your own, such as one of Knex, TypeORM or Prisma. Call it inside that transaction, put
   * all of the transaction's statements into `work`, and let an error roll the whole transaction back. With
   * `readOnlyPool`, this call makes the transaction writable.
   *
   * @remarks
   * In Galera and in Group Replication with several primaries, this call throws unless the fence has the option
   * `allowLateWritesOnOtherNodes`. `transaction` is safe there. In Group Replication, a `savepoint` can hide that a
   * node has aborted the transaction, and the commit then leaves its earlier writes only on the other nodes. Only
   * `transaction` checks for that.
   *
   * To skip a part that fails, put a nested transaction inside `work`. For two fences, put one call inside the other.
   * With postgres.js, the transaction must come from `sql.begin` of the client that `raiseFence` got. Over a read-only
   * pool of MySQL, each call shows as one refused `delete` in the query log.
   *
   * @param run - runs a statement in that transaction and returns the answer, as in `(statement) => trx.raw(statement)`
   * @returns what `work` returns. A list of statements is awaited, and gives their results
   * @throws HostError `fenced` if the fence has another epoch; `transaction` if `run` uses no transaction or a pool
   * that cannot be guarded, or if `work` ends the transaction; `option` in a cluster; or the error of `work` or of `run`
   */
  protect<Value>(
    run: (statement: string) => PromiseLike<unknown>,
    work: () => Value | PromiseLike<Value>,
  ): Promise<Value>;
}

const isolations: readonly Isolation[] = ["read committed", "repeatable read", "serializable"];
const kinds: Readonly<Record<string, Kind>> = { isolation: "string" };

/** The fence of a leader whose epoch is in the row. @param signal - of the reign; it ends no transaction */
export function createFence<Client>(
  database: Database,
  row: FenceRow,
  place: RowPlace,
  epoch: number,
  signal?: AbortSignal,
): Fence<Client> {
  const { name, isReadOnly } = place;

  async function withLock<Value>(
    run: Run,
    begin: Begin | undefined,
    use: (held: RowLock) => Promise<Value>,
  ): Promise<Value> {
    const held = await row.lock(run, epoch, begin);
    const noteEnd = noteTransaction(database.pool, signal);
    try {
      return await use(held);
    } finally {
      noteEnd();
      held.forget?.();
    }
  }

  function checkEpoch(held: RowLock): void {
    if (held.epoch !== epoch) throw describeRefusal(name, epoch, held.epoch);
  }

  /** Runs the work of `protect` under the lock. */
  async function runProtected<Value>(run: Run, work: () => Value | PromiseLike<Value>): Promise<Value> {
    const adopted = database.adopt(run);
    try {
      return await withLock(adopted.run, undefined, async (held) => {
        checkEpoch(held);
        if (!(await held.isHeld("first"))) throw new HostError("transaction", noTransaction);
        await adopted.prepare?.();
        const value = await awaitList(await work());
        const fault = adopted.findFault?.();
        if (fault !== undefined) throw fault;
        if (!(await held.isHeld("last"))) throw new EarlyEnd();
        await adopted.succeed?.();
        return value;
      });
    } finally {
      adopted.forget?.();
    }
  }

  /** The same over a read-only pool. A transaction stays writable only if it has passed the fence. */
  async function runWritable<Value>(run: Run, work: () => Value | PromiseLike<Value>): Promise<Value> {
    if (!(await row.allowWrites(run))) throw new HostError("transaction", noTransaction);
    let hasPassed = false;
    try {
      return await runProtected(run, () => {
        hasPassed = true;
        return work();
      });
    } finally {
      // This fails only in a transaction that can no longer commit.
      if (!hasPassed) await run(row.forbidWrites).then(undefined, () => {});
    }
  }

  /**
   * The error for a transaction that was rolled back. A later leader ends its connection, or makes it fail to
   * serialize. The client's error does not show that cause, so this looks at the fence.
   */
  async function explain(error: unknown): Promise<unknown> {
    if (error instanceof Silence || (error instanceof HostError && error.code === "fenced")) return error;
    const readEpoch: Body<number | null> = (_client, run, begin) => withLock(run, begin, async (held) => held.epoch);
    const read = (): Promise<number | null> => askTwice(() => database.transact("read committed", readEpoch), epoch);
    let stored = await read();
    // A later leader first ends the connection, and then raises the fence. The read may have come between the two.
    if (stored === epoch && connectionEnded.includes(codeOf(error))) {
      await new Promise<void>((resolve) => hostTime.wait(3 * patienceMs, resolve));
      stored = await read();
    }
    return stored === epoch ? error : describeRefusal(name, epoch, stored, { cause: error });
  }

  return {
    async transaction<Value>(work: (client: Client) => Value | PromiseLike<Value>, options = {}) {
      const isolation = readIsolation(options);
      if (typeof work !== "function") {
        throw new HostError("option", "fence.transaction: the work is no function\nGive async (client) => { … }.");
      }
      /** The lock of the transaction, once nothing but its commit is left. */
      let committing: RowLock | undefined;
      const body: Body<Value> = (client, run, begin) =>
        withLock(run, begin, async (held) => {
          checkEpoch(held);
          const value = await awaitList(await work(client as Client));
          if (!(await held.isHeld("last"))) throw new EarlyEnd();
          committing = held;
          return value;
        });
      const isCommitting: CommitCheck = async (ask) => committing?.isActive?.(ask) ?? false;
      try {
        return await database.transact(isolation, body, isCommitting);
      } catch (error) {
        if (error instanceof EarlyEnd || error instanceof RefusedCommit) throw error;
        const held = committing;
        const isRolledBack =
          held === undefined ||
          (!(error instanceof Silence) && (await askTwice(() => held.wasRolledBack(error), false)));
        if (!isRolledBack) throw new HostError("commit-unknown", commitUnknown, { cause: error });
        throw await explain(error);
      }
    },

    async protect(run, work) {
      // The transactions of Knex and postgres.js are functions, too.
      if (typeof run !== "function" || "unsafe" in run || "raw" in run || typeof work !== "function") {
        const remedy =
          "Give one that runs a statement, and the work: (statement) => trx.raw(statement), async () => { … }.";
        throw new HostError(
          "option",
          `fence.protect: it takes two functions, and not the transaction itself\n${remedy}`,
        );
      }
      const limited = limitStatements(run);
      try {
        return await (isReadOnly ? runWritable(limited, work) : runProtected(limited, work));
      } catch (error) {
        database.noteFailure?.(error);
        throw error;
      }
    },
  };
}

/**
 * Work may return a list of statements, as for `sql.begin`. postgres.js and query builders send a statement only when it
 * is awaited, so none follows one that has failed. Plain promises have begun already, and must end before the rollback.
 */
async function awaitList<Value>(value: Value): Promise<Value> {
  if (!Array.isArray(value) || !value.some(isPromise)) return value;
  const begun = Promise.allSettled(value.filter((each) => each?.constructor === Promise));
  const results: unknown[] = [];
  try {
    for (const each of value) results.push(await each);
  } finally {
    await begun;
  }
  return results as Value;
}

/** After a connection has ended, the first request to a pool can fail, too. postgres.js 3 repeats the old error. */
function askTwice<Answer>(ask: () => Promise<Answer>, otherwise: Answer): Promise<Answer> {
  return ask()
    .catch(ask)
    .catch(() => otherwise);
}

const commitUnknown =
  "fence.transaction: the commit has got no answer, so the transaction may or may not be committed\nDo not repeat it unseen. Let the work fail: the next leader reads what is there.";
const noTransaction =
  "fence.protect: the statement has run outside of a transaction, so nothing is protected\nRun it with the transaction's own object, such as trx, and not with the pool. With MySQL, do not start two calls at once in one transaction.";

/** The error `fenced`. @param stored - the epoch of the fence; `null` if it has no row */
export function describeRefusal(name: string, epoch: number, stored: number | null, options?: ErrorOptions): HostError {
  const fence = `the fence ${JSON.stringify(name)}`;
  if (stored === null || stored < epoch) {
    const cause = `${fence} no longer has the epoch ${epoch}: its row was deleted, or the database has lost writes`;
    const remedy = "Let the work fail; in withLeader, call resign(). The next leader raises the fence again.";
    return new HostError("fenced", `${cause}\n${remedy}`, options);
  }
  const cause = `${fence} has the epoch ${stored}, so a leader with the epoch ${epoch} may not write`;
  const remedy = `That is normal after a change of leader: let the work fail. If each new leader gets this error, check that no other election, job or tenant uses this fence. Otherwise see "If epochs go back" in the manual.`;
  return new HostError("fenced", `${cause}\n${remedy}`, options);
}

function readIsolation(options: { readonly isolation?: Isolation }): Isolation | undefined {
  const { isolation } = readOptions(options, kinds, describeCaller("fence.transaction"));
  if (isolation === undefined || isolations.includes(isolation)) return isolation;
  const remedy = `Give one of ${isolations.map((each) => JSON.stringify(each)).join(", ")}.`;
  throw new HostError("option", `fence.transaction: isolation is ${JSON.stringify(isolation)}\n${remedy}`);
}
