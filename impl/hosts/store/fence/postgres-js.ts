/** The transactions of a fence over postgres.js. */
import { type Database, warnOfUnguarded } from "./database.ts";
import { guardTransactions, isAnswerOfPostgresJs, requireGuarded } from "./postgres-js-3.ts";
import { guardScope } from "./postgres-js-scope.ts";
import { describeModes, openPostgresRow } from "./postgres-row.ts";
import type { Run } from "./row.ts";
import { committing } from "./statements.ts";
import { awaitAnswer, limitStatements, Silence } from "./time-limit.ts";
import { WorkGuard } from "./work-guard.ts";

/** The parts of a client, or of the `sql` of a transaction, that are used. */
export interface Sql {
  unsafe(statement: string): PromiseLike<unknown>;
  begin(options: string, work: (sql: Sql) => Promise<unknown>): Promise<unknown>;
}

export function overPostgresJs(pool: Sql, isReadOnly: boolean): Database {
  // Version 4 has `stats`, and ends its transactions properly.
  const isVersion3 = !("stats" in pool);
  if (isVersion3) guardTransactions(pool);
  return {
    openRow: (place) => openPostgresRow((statement) => awaitAnswer(pool.unsafe(statement)), place),
    transact: (isolation, body) =>
      transactInTime(pool, describeModes(isolation, isReadOnly), (sql) => {
        const guard = new WorkGuard([committing]);
        const run = limitStatements((statement) => sql.unsafe(statement));
        return guard.watch(body(guardScope(sql, guard), run));
      }),
    adopt: (run) => (isReadOnly ? { run } : { run: isVersion3 ? requireGuarded(run) : expectPostgresJs(run) }),
  };
}

/** Version 4 refuses late statements itself, but the query builder may use another client. */
function expectPostgresJs(run: Run): Run {
  return async (statement) => {
    const answer = await run(statement);
    if (!isAnswerOfPostgresJs(answer)) warnOfUnguarded();
    return answer;
  };
}

/** postgres.js sends `begin` and `commit` itself. So the limit applies to the time before the work, and to that after it. */
async function transactInTime<Value>(pool: Sql, modes: string, work: (sql: Sql) => Promise<Value>): Promise<Value> {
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
  await awaitAnswer(whole);
  return working;
}
