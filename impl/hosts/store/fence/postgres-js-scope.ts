/** The `sql` that the work of `fence.transaction` gets from postgres.js. */
import type { Query } from "./postgres-js-3.ts";
import type { WorkGuard } from "./work-guard.ts";

type Method = (...values: unknown[]) => unknown;

/** The `sql` of a transaction or savepoint, but each statement must pass the guard. */
export function guardScope(sql: object, guard: WorkGuard): object {
  const guardWork = (value: unknown): unknown =>
    typeof value === "function" ? (inner: object) => value(guardScope(inner, guard)) : value;
  return new Proxy(sql as Method, {
    apply: (build, _self, values) => guardQuery(build(...values), guard),
    get(_sql, name) {
      const member: unknown = Reflect.get(sql, name);
      if (typeof member !== "function") return member;
      if (name === "unsafe") return (...values: unknown[]) => guardQuery(member(...values), guard);
      // In version 4, a nested `begin` is a savepoint.
      if (name === "savepoint" || name === "begin") return (...values: unknown[]) => member(...values.map(guardWork));
      return member;
    },
  });
}

/** The check waits until the query is sent, since it may be only a fragment, such as a column named `commit`. */
function guardQuery(built: unknown, guard: WorkGuard): unknown {
  const query = built as Query;
  // `sql` also builds names and lists.
  if (typeof query.handler !== "function") return built;
  // postgres.js keeps its options in properties of the handler.
  query.handler = new Proxy(query.handler, {
    apply(send, _self, [sent]: [Query]) {
      const refusal = guard.judge(sent.strings.join("?"));
      return refusal === undefined ? send(sent) : sent.reject(refusal);
    },
  });
  return query;
}
