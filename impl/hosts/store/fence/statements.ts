/** Recognises the statements that begin and end a transaction. */

/** Tracers and proxies add comments to statements. */
const comments = /\/\*[\s\S]*?(\*\/|$)|(--|#).*/g;

/** In MariaDB, `begin not atomic` only opens a block of statements. */
export const beginning: RegExp = /^\s*(begin|start\s+transaction)\b(?!\s+not\s+atomic)/i;
export const ending: RegExp = /^\s*(commit|rollback)(\s+work)?[\s;]*$/i;
export const committing: RegExp = /^\s*commit\b/i;

/** The text of a statement, in any form that `pg` and `mysql2` take. */
export function readText(statement: unknown): string {
  return typeof statement === "string" ? statement : String(Object(statement).text ?? Object(statement).sql);
}

export function removeComments(text: string): string {
  return text.replace(comments, " ");
}
