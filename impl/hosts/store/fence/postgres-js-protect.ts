/** The guard of `protect` in postgres.js. It must be there when a transaction begins, so `raiseFence` installs it. */
import { randomUUID } from "node:crypto";
import type { HostError } from "../../portable/error.ts";
import { type Adopted, describeUnguarded } from "./database.ts";
import { guardScope, type Method, type Query, readQuery, replaceScope } from "./postgres-js-scope.ts";
import type { Run } from "./row.ts";
import { findEffect, harmlessInPostgres } from "./statements.ts";
import { WorkGuard } from "./work-guard.ts";

const watchedClients = new WeakSet<object>();
/** The first statement of each `protect` that is on its way, with the function that gets the guard of its transaction. */
const expected = new Map<string, (found: WorkGuard) => void>();

/** Replaces the client's `begin`, which Drizzle calls too. */
export function watchTransactions(pool: object): void {
  if (watchedClients.has(pool)) return;
  watchedClients.add(pool);
  const begin: Method = Reflect.get(pool, "begin");
  Reflect.set(pool, "begin", (...values: unknown[]) => begin(...replaceScope(values, watchScope)));
}

export function judgeQuery(query: Query, guard: WorkGuard): HostError | undefined {
  return guard.judge(findEffect(readQuery(query), "postgres"));
}

/** All statements pass until the first `protect`. The commit of postgres.js itself does not come here. */
function watchScope(sql: object): object {
  let guard: WorkGuard | undefined;
  return guardScope(sql, (query) => {
    const noteFound = expected.size === 0 ? undefined : expected.get(query.strings[0]!);
    if (noteFound !== undefined) {
      guard ??= new WorkGuard(harmlessInPostgres);
      noteFound(guard);
    }
    return guard && judgeQuery(query, guard);
  });
}

/** Finds the transaction behind `run` by a comment in its first statement. */
export function adoptTransaction(run: Run): Adopted {
  let guard: WorkGuard | undefined;
  return {
    async run(statement) {
      if (guard !== undefined) return run(statement);
      const unique = `${statement} /* ${randomUUID()} */`;
      expected.set(unique, (found) => {
        guard = found;
      });
      try {
        const answer = await run(unique);
        if (guard === undefined) throw describeUnguarded("postgres");
        return answer;
      } finally {
        expected.delete(unique);
      }
    },
    findFault: () => guard?.fault,
  };
}
