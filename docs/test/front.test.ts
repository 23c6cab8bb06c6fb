import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { frontProgram } from "../generator/typedoc/front.ts";
import { testSnippets } from "./run-snippets.ts";

/** The package `pg` is not installed here. So the program is compiled with this declaration, and run with a store in memory. */
const declared = "declare const pg: { Pool: new () => Parameters<typeof postgres>[0] };";
const compiled = frontProgram.replace('import pg from "pg";', declared);

const inMemory = frontProgram
  .replace('import pg from "pg";', "")
  .replace(/postgres\(.*\)/, "memoryStore()")
  .replace("postgres", "memoryStore");

/** The first line that the program prints ends it. */
const before = `const lines: unknown[][] = [];
const console = {
  log(...line: unknown[]): void {
    lines.push(line);
    void elector.close();
  },
};
`;
const after = `lines.map(([text, epoch]) => [text, typeof epoch]); // [["leading in epoch", "number"]]
`;

describe("the program on the front page of the site", () => {
  test("has six lines", () => {
    expect(frontProgram.trim().split("\n")).toHaveLength(6);
  });

  test("creates the store and the elector as the README does, whose program is tested on PostgreSQL", () => {
    const readme = readFileSync(new URL("../../README.md", import.meta.url), "utf8");
    const lines = frontProgram.replace("new pg.Pool()", "pool").match(/^const .*/gm)!;
    expect(lines.filter((line) => !readme.includes(line))).toEqual([]);
  });

  testSnippets(
    [
      { where: "front page", code: compiled },
      { where: "front page, in memory", code: before + inMemory + after },
    ],
    "front",
  );
});
