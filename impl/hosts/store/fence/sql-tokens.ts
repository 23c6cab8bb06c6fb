/**
 * Splits a text of SQL into statements, and those into tokens, as a server with its default settings does. See "Lexical
 * Structure" in the manual of PostgreSQL, and "Language Structure" in that of MySQL.
 */

export type Dialect = "postgres" | "mysql";

/** Matches the next token, in the first group, or the comment or space before it. A quote without an end takes the rest. */
function createScanner(skipped: readonly RegExp[], tokens: readonly RegExp[]): RegExp {
  const join = (parts: readonly RegExp[]): string => parts.map(({ source }) => source).join("|");
  return new RegExp(`\\s+|${join(skipped)}|(${join(tokens)}|.)`, "ys");
}

const scanners: Readonly<Record<Dialect, RegExp>> = {
  postgres: createScanner(
    [/--[^\r\n]*/],
    [
      /\/\*/,
      /[eE]'/,
      /'[^']*'?/,
      /"[^"]*"?/,
      /\$(?:[a-zA-Z_\u0080-\uffff][\w\u0080-\uffff]*)?\$/,
      /[a-zA-Z_\u0080-\uffff][\w$\u0080-\uffff]*/,
    ],
  ),
  mysql: createScanner(
    // The server runs what is inside a comment that begins with `/*!` or `/*M!`.
    [/\/\*M?!\d*/, /\/\*.*?(?:\*\/|$)/, /\*\/(?!\*)/, /(?:#|--(?=\s|$))[^\n]*/],
    [/`[^`]*`?/, /@@/, /@?[\w$\u0080-\uffff]+/],
  ),
};

/** The beginning of a token in quotes that cannot be a keyword or the name of a setting. */
const quoted = /^[eE]?['"]/;

/** What opens a text in which a backslash escapes a quote. A pattern would overflow its stack on a long one. */
const escaping: Readonly<Record<Dialect, readonly string[]>> = { postgres: ["e'", "E'"], mysql: ["'", '"'] };

/** So many tokens tell what a statement does, unless it is a `set`. A bulk insert can have millions. */
const tellingTokens = 16;

/**
 * The tokens of each statement that is not empty, in lower case. Only a quote is left of a text in quotes. The end of a
 * long last statement is left out.
 */
export function splitStatements(text: string, dialect: Dialect): readonly (readonly string[])[] {
  const scanner = scanners[dialect];
  const statements: string[][] = [[]];
  // A semicolon at the end begins no further statement.
  const lastSemicolon = text.trimEnd().slice(0, -1).lastIndexOf(";");
  let at = 0;
  while (at < text.length) {
    const tokens = statements.at(-1)!;
    if (at > lastSemicolon && tokens.length >= tellingTokens && tokens[0] !== "set") break;
    scanner.lastIndex = at;
    const token = scanner.exec(text)![1];
    at = scanner.lastIndex;
    if (token === undefined) continue;
    if (escaping[dialect].includes(token)) at = skipEscaped(token.at(-1)!, text, at);
    if (token === ";") statements.push([]);
    else if (token === "/*") at = skipNestedComment(text, at);
    else if (dialect === "postgres" && token.length > 1 && token.startsWith("$")) at = skipPast(token, text, at);
    else tokens.push(quoted.test(token) ? "'" : token.toLowerCase());
  }
  return statements.filter((tokens) => tokens.length > 0);
}

function skipPast(end: string, text: string, at: number): number {
  const found = text.indexOf(end, at);
  return found === -1 ? text.length : found + end.length;
}

function skipEscaped(quote: string, text: string, from: number): number {
  let at = from;
  while (at < text.length) {
    const isQuote = text[at] === quote;
    if (isQuote && text[at + 1] !== quote) return at + 1;
    at += isQuote || text[at] === "\\" ? 2 : 1;
  }
  return text.length;
}

function skipNestedComment(text: string, at: number): number {
  const borders = /\/\*|\*\//g;
  borders.lastIndex = at;
  let depth = 1;
  while (depth > 0) {
    const found = borders.exec(text);
    if (found === null) return text.length;
    depth += found[0] === "/*" ? 1 : -1;
  }
  return borders.lastIndex;
}
