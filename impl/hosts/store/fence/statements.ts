/**
 * What a text of SQL does to the open transaction. The fence reads it only since a server cannot refuse everything:
 *
 * - PostgreSQL runs the statements after a `rollback` by themselves. Only a few statements end a transaction there, and
 *   a procedure cannot. So all others pass.
 * - MySQL commits before many kinds of statements, and `mysql-transaction.ts` says why XA is no remedy. So only the
 *   statements that are known not to commit pass there.
 */
import { type Dialect, splitStatements } from "./sql-tokens.ts";

/**
 * | effect | the text |
 * |---|---|
 * | `none` | stays inside the transaction |
 * | `begin`, `commit`, `rollback` | is that one statement, and nothing follows the end of the transaction |
 * | `escape` | begins or ends a transaction in another way, such as among several statements |
 * | `implicit` | may commit by itself in MySQL, as `truncate` does |
 * | `call` | runs statements in MySQL that it does not show |
 */
export type Effect = "none" | "begin" | "commit" | "rollback" | "escape" | "implicit" | "call";

type Tokens = readonly string[];

/** The text of a statement, in any form that `pg` and `mysql2` take. */
export function readText(statement: unknown): string {
  return typeof statement === "string" ? statement : String(Object(statement).text ?? Object(statement).sql ?? "");
}

/** PostgreSQL only warns of a second `begin`. */
export const harmlessInPostgres: readonly Effect[] = ["none", "begin"];

export function findEffect(text: string, dialect: Dialect): Effect {
  const statements = splitStatements(text, dialect);
  const effects = dialect === "mysql" ? statements.map(judgeMysql) : skipBodies(statements).map(judgePostgres);
  if (effects.length === 1) return effects[0]!;
  if (effects.some((effect) => !["none", "implicit", "call"].includes(effect))) return "escape";
  return (["implicit", "call"] as const).find((effect) => effects.includes(effect)) ?? "none";
}

/** @param rest - the tokens after `commit`, `rollback` or a synonym */
function judgeEnd(effect: "commit" | "rollback", rest: Tokens): Effect {
  const words = rest.filter((word) => word !== "work" && word !== "transaction");
  if (effect === "rollback" && words[0] === "to") return "none";
  return /^(and no chain)? ?(no release)?$/.test(words.join(" ")) ? effect : "escape";
}

function judgePostgres([first, ...rest]: Tokens): Effect {
  if (first === "begin" || first === "start") return "begin";
  if (first === "commit" || first === "end") return judgeEnd("commit", rest);
  if (first === "rollback" || first === "abort") return judgeEnd("rollback", rest);
  return first === "prepare" && rest[0] === "transaction" ? "escape" : "none";
}

/** Leaves out the statements in the body of a function, from `begin atomic` to its `end`. */
function skipBodies(statements: readonly Tokens[]): readonly Tokens[] {
  const outer: Tokens[] = [];
  let isInBody = false;
  for (const tokens of statements) {
    if (isInBody) {
      isInBody = tokens[0] !== "end";
      continue;
    }
    outer.push(tokens);
    isInBody = tokens[0] === "create" && / begin atomic (?!end$)/.test(tokens.join(" "));
  }
  return outer;
}

/** The beginnings of statements that are not among the "Statements That Cause an Implicit Commit" of either manual. */
const staying: readonly RegExp[] = [
  /^(select|insert|update|delete|replace|with|values|table|\(|do|handler|load (data|xml)) /,
  /^(savepoint|release|xa end|prepare|(deallocate|drop) prepare|signal|get|use|show|explain|describe|desc) /,
  /^(create|create or replace|drop) temporary table /,
];

function judgeMysql(tokens: Tokens): Effect {
  const [first, second] = tokens;
  const start = `${tokens.slice(0, 5).join(" ")} `;
  if (staying.some((pattern) => pattern.test(start))) return "none";
  if (first === "commit" || first === "rollback") return judgeEnd(first, tokens.slice(1));
  if (first === "xa") return second === "commit" || second === "rollback" ? second : "escape";
  // In MariaDB, `begin not atomic` only opens a block of statements.
  if (/^(begin (work )?$|start transaction )/.test(start)) return "begin";
  if (first === "call" || first === "execute") return "call";
  return first === "set" ? judgeSet(tokens) : "implicit";
}

function judgeSet(tokens: Tokens): Effect {
  const second = tokens[1];
  // MariaDB has `set statement … for`, which another statement follows.
  if (second === "statement" && tokens.includes("for")) return judgeMysql(tokens.slice(tokens.indexOf("for") + 1));
  if (second === "password" || second === "default") return "implicit";
  const turnsAutocommitOn = / `?autocommit`? (: )?= (?!(0|off|false)( ,|$))/.test(tokens.join(" "));
  return turnsAutocommitOn ? "implicit" : "none";
}
