/** The transactions of a fence over postgres.js. */
import { codeOf } from "../adapter.ts";
import { type Body, type Database, warnOfLeftOpen } from "./database.ts";
import { guardTransactions } from "./postgres-js-3.ts";
import { adoptTransaction, judgeQuery, watchTransactions } from "./postgres-js-protect.ts";
import { guardScope } from "./postgres-js-scope.ts";
import { isLeftOpen, setModesIfFresh } from "./postgres-left-open.ts";
import { adoptReadOnly } from "./postgres-read-only.ts";
import { describeModes, openPostgresRow } from "./postgres-row.ts";
import type { Run } from "./row.ts";
import { harmlessInPostgres } from "./statements.ts";
import { awaitAnswer, limitStatements, type Probe, Silence } from "./time-limit.ts";
import { WorkGuard } from "./work-guard.ts";

/** The code of PostgreSQL after `pg_terminate_backend`. */
const adminShutdown = "57P01";

/** The parts of a client, or of the `sql` of a transaction, that are used. */
export interface Sql {
  readonly options?: { readonly max: number };
  unsafe(statement: string): PromiseLike<unknown>;
  begin(options: string, work: (sql: Sql) => Promise<unknown>): Promise<unknown>;
}

export function overPostgresJs(pool: Sql, isReadOnly: boolean): Database {
  if (isVersion3(pool)) guardTransactions(pool);
  if (!isReadOnly) watchTransactions(pool);
  const ask: Run = (statement) => awaitAnswer(pool.unsafe(statement));
  return {
    openRow: (place) => openPostgresRow(ask, place),
    transact(isolation, body, isCommitting) {
      const probe = isCommitting && (() => isCommitting(ask));
      return transactAfresh(pool, describeModes(isolation, isReadOnly), body, probe);
    },
    adopt: isReadOnly ? adoptReadOnly : adoptTransaction,
  };
}

/** Version 4 has `stats`, and ends its transactions properly. */
function isVersion3(pool: Sql): boolean {
  return !("stats" in pool);
}

/**
 * Runs `body` in a new transaction. Our first statement precedes the work, and fails in a transaction that other code
 * has left open. postgres.js then ends that transaction, so each connection needs at most one retry.
 */
async function transactAfresh<Value>(pool: Sql, modes: string, body: Body<Value>, probe?: Probe): Promise<Value> {
  let isFresh = false;
  function runBody(sql: Sql): Promise<Value> {
    const run = limitStatements(async (statement) => {
      const answer = await sql.unsafe(isFresh ? statement : `${setModesIfFresh(modes)};\n${statement}`);
      isFresh = true;
      return answer;
    });
    const guard = new WorkGuard(harmlessInPostgres);
    const scope = guardScope(sql, (query) => judgeQuery(query, guard));
    return guard.watch(body(scope, run));
  }
  // Version 3 never frees a connection whose `begin` has failed. Version 4 compares these modes with nested ones.
  const modesOfBegin = isVersion3(pool) ? "" : modes;
  for (let retriesLeft = pool.options?.max ?? 1; ; retriesLeft--) {
    try {
      return await transactInTime(pool, modesOfBegin, runBody, probe);
    } catch (error) {
      // If `raiseFence` has ended such a connection, version 3 gives that error to its next user too.
      const mayRetry = isLeftOpen(error) || codeOf(error) === adminShutdown;
      if (isFresh || !mayRetry || retriesLeft === 0) throw error;
      if (isLeftOpen(error)) warnOfLeftOpen();
    }
  }
}

/** postgres.js sends `begin` and `commit` itself. So the limit applies to the time before the work, and to that after it. */
async function transactInTime<Value>(
  pool: Sql,
  modes: string,
  work: (sql: Sql) => Promise<Value>,
  probe?: Probe,
): Promise<Value> {
  let isGivenUp = false;
  let noteBegun = (): void => {};
  const begun = new Promise<void>((resolve) => {
    noteBegun = resolve;
  });
  let working!: Promise<Value>;
  const whole = pool.begin(modes, async (sql) => {
    if (isGivenUp) throw new Silence();
    working = work(sql);
    noteBegun();
    // postgres.js would take a returned list for a list of statements.
    await working;
  });
  await awaitAnswer(Promise.race([whole, begun]), () => {
    isGivenUp = true;
  });
  const ended = working.catch((error) => {
    // The rollback would get no answer either.
    if (error instanceof Silence) throw error;
  });
  await Promise.race([whole, ended]);
  await awaitAnswer(whole, undefined, probe);
  return working;
}
