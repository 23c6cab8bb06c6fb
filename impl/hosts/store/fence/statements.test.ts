/** `test/stores/fence/own-commit.test.ts` sends such texts to real servers. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type Effect, findEffect } from "./statements.ts";

type Table = Partial<Readonly<Record<Effect, readonly string[]>>>;

function listCases(table: Table): readonly (readonly [text: string, effect: string])[] {
  return Object.entries(table).flatMap(([effect, texts]) => texts.map((text) => [text, effect] as const));
}

const postgres: Table = {
  none: [
    "",
    "truncate a; call b(); select $1",
    "rollback transaction to savepoint a",
    "select 'it''s; commit', \"a;commit\"",
    "select e'\\'; commit'",
    "do $$ begin null; end $$",
    "select $a$ $$; commit; $a$",
    "/* /* */ ; commit */ select 1",
    "create function a() returns int begin atomic select case when true then 1 end; end",
    "prepare a as select 1",
  ],
  begin: ["BEGIN;", "start transaction isolation level serializable"],
  commit: ["end", ";; Commit Work ;", "/* a */ -- b\rcommit and no chain"],
  rollback: ["abort", "ROLLBACK;"],
  escape: [
    "rollback and chain",
    "rollback; select 1",
    "prepare transaction 'a'",
    "select 1 # 2; commit",
    "select '--', '/*', '\\'; commit",
    "select date'\\'; commit",
    "select 1 as a$b$; commit",
    "create function a() returns void begin atomic end; end",
    "create function a() returns int begin atomic select 1; end; end",
    "create table a (b text default ' begin atomic '); end",
  ],
};

const mysql: Table = {
  none: [
    "/* a */ (select 1) union (select 2)",
    "insert into a values ('it\\'s; drop', \"; drop\"); update `;drop` set autocommit = 1",
    "select 2*/* ; drop */3 # ; drop",
    "set @autocommit = 1, @a = @@autocommit",
    "set @a = @@local.autocommit, local autocommit = 0",
    "set statement max_statement_time = 1 for select 1 for update",
    "create temporary table a (b int); drop temporary table a",
    "rollback work to a",
  ],
  begin: ["begin", "BEGIN WORK;", "start transaction read write"],
  commit: ["commit", "commit and no chain no release", "xa commit 'a' one phase"],
  rollback: ["rollback no release", "/*M!100000 rollback */"],
  escape: ["commit release", "rollback and chain", "select 1--1; commit", "xa start 'a'"],
  implicit: [
    "truncate a",
    "select 1; /*! drop table a */",
    "create table temporary (a int)",
    "load index into cache a",
    "set `autocommit` := on",
    "set autocommit = 0 + 1",
    "set password = 'a'",
    "set statement max_statement_time = 1 for truncate a",
    "begin not atomic select 1; end",
    "call a(); flush tables",
  ],
  call: ["call a()", "select 1; execute immediate 'truncate a'"],
};

test.each(listCases(postgres))("In PostgreSQL, %j has the effect %s", (text, effect) => {
  expect(findEffect(text, "postgres")).toBe(effect);
});

test.each(listCases(mysql))("In MySQL, %j has the effect %s", (text, effect) => {
  expect(findEffect(text, "mysql")).toBe(effect);
});

/** Texts that are full of the signs which begin or end a quote, a comment or a statement. */
const signs = ["'", '"', "`", "\\", ";", "$", "$a$", "--", "#", "/*", "*/", "/*!", "\n", " ", "e", "commit", "é"];
const hostile = fc.array(fc.constantFrom(...signs), { maxLength: 30 }).map((parts) => parts.join(""));

/** The ways in which a client writes a value or a name. */
const quotings = {
  postgres: [
    (text: string) => `'${text.replaceAll("'", "''")}'`,
    (text: string) => `E'${text.replaceAll(/['\\]/g, "\\$&")}'`,
    (text: string) => `e'${text.replaceAll(/['\\]/g, "$&$&")}'`,
    (text: string) => `"${text.replaceAll('"', '""')}"`,
    (text: string) => `$value$${text}$value$`,
  ],
  mysql: [
    (text: string) => `'${text.replaceAll(/['\\]/g, "\\$&")}'`,
    (text: string) => `"${text.replaceAll(/["\\]/g, "$&$&")}"`,
    (text: string) => `\`${text.replaceAll("`", "``")}\``,
  ],
};

describe.each(["postgres", "mysql"] as const)("In %s", (dialect) => {
  test("no value hides a commit, or looks like one", () => {
    const value = fc.tuple(fc.constantFrom(...quotings[dialect]), hostile).map(([quote, text]) => quote(text));
    fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 20 }), (values) => {
        const select = `select ${values.join(", ")}`;
        expect(findEffect(select, dialect)).toBe("none");
        expect(findEffect(`${select}; commit`, dialect)).toBe("escape");
      }),
      { numRuns: 500 },
    );
  });

  test("a commit is found in front of any text", () => {
    fc.assert(
      fc.property(hostile, (text) => void expect(findEffect(`commit; ${text}`, dialect)).toMatch(/^(commit|escape)$/)),
      { numRuns: 500 },
    );
  });

  test("a commit is found behind a value of megabytes", () => {
    expect(findEffect(`select E'${'\\"a;'.repeat(5_000_000)}'; commit`, dialect)).toBe("escape");
  });
});

test("autocommit is found at the end of a long set", () => {
  expect(findEffect(`set ${"@a = 1, ".repeat(50)} autocommit = 1`, "mysql")).toBe("implicit");
});
