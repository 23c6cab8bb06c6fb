/** The `sql` of a transaction or savepoint of postgres.js, with a check before each statement that it sends. */
import { readFile } from "node:fs";
import { HostError } from "../../portable/error.ts";

/** `begin`, `savepoint`, or a function that builds a statement. */
export type Method = (...values: unknown[]) => unknown;

/** The private fields of a statement that are used. */
export interface Query {
  strings: readonly string[];
  readonly args: readonly unknown[];
  /** The statements of `sql.batch`. */
  readonly parts?: readonly Query[] | null;
  /** Sends the statement. */
  handler(query: Query): void;
  reject(error: unknown): void;
}

/** What happens in a scope. */
export interface Checks {
  /** Returns the error for a statement that must not be sent. A mere fragment never comes here. */
  judge(query: Query): HostError | undefined;
  /** Takes the place of a call that opens a savepoint. One of the values is the work. */
  openSavepoint(open: Method, values: readonly unknown[]): unknown;
}

export function checkScope(sql: object, checks: Checks): object {
  const scope = new Proxy(sql as Method, {
    apply: (build, _self, values) => checkQuery(build(...values), checks),
    get(_sql, name) {
      const member: Method = Reflect.get(sql, name);
      if (typeof member !== "function") return member;
      if (name === "unsafe" || name === "batch") return (...values: unknown[]) => checkQuery(member(...values), checks);
      if (name === "file")
        return (path: string, ...values: unknown[]) => checkFile(member(path, ...values), path, scope);
      // In version 4, a nested `begin` is a savepoint.
      if (name !== "savepoint" && name !== "begin") return member;
      // With a template, postgres.js would send the statement through an `sql` without checks.
      return (...values: unknown[]) =>
        checks.openSavepoint(member, Array.isArray(values[0]) ? [(inner: Method) => inner(...values)] : values);
    },
  });
  return scope;
}

/** Like {@link checkScope}, with the same function in all savepoints. */
export function guardScope(sql: object, judge: Checks["judge"]): object {
  const openSavepoint: Checks["openSavepoint"] = (open, values) =>
    open(...replaceScope(values, (inner) => guardScope(inner, judge)));
  return checkScope(sql, { judge, openSavepoint });
}

/** The arguments of `begin` or `savepoint`, but the work gets another `sql`. */
export function replaceScope(values: readonly unknown[], replace: (sql: object) => object): readonly unknown[] {
  return values.map((value) => (typeof value === "function" ? (sql: object) => value(replace(sql)) : value));
}

/** The text of a statement with its fragments. */
export function readQuery({ strings, args, parts }: Query): string {
  if (parts) return parts.map(readQuery).join("\n;");
  return strings.map((text, at) => (at === 0 ? text : readArgument(args[at - 1]) + text)).join("");
}

function readArgument(value: unknown): string {
  const isFragment = (part: unknown): part is Query => part instanceof Promise && "strings" in part;
  if (isFragment(value)) return readQuery(value);
  return Array.isArray(value) && isFragment(value[0]) ? ` ${value.map(readArgument).join(" ")} ` : "?";
}

function checkQuery(built: unknown, checks: Checks): unknown {
  // `sql` also builds names and lists, which are no promises.
  if (!(built instanceof Promise)) return built;
  const query = built as unknown as Query;
  if (typeof query.handler !== "function") {
    throw new HostError("option", "raiseFence does not know this version of postgres.js\nUse version 3.4 or 4.");
  }
  // postgres.js keeps its options in properties of the handler.
  query.handler = new Proxy(query.handler, {
    apply(send, _self, [sent]: [Query]) {
      const refusal = checks.judge(sent);
      return refusal === undefined ? send(sent) : sent.reject(refusal);
    },
  });
  return query;
}

/** The handler of `sql.file` reads the file and then sends it. The check must come between the two. */
function checkFile(built: unknown, path: string, scope: object): Query {
  const query = built as Query;
  const { handler: send }: Query = Object(scope).unsafe("");
  query.handler = new Proxy(query.handler, {
    apply: () =>
      readFile(path, "utf8", (error, text) => {
        if (error !== null) return query.reject(error);
        query.strings = [text];
        send(query);
      }),
  });
  return query;
}
