import { readFileSync } from "node:fs";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import { withFirstScreenAsTable } from "./first-screen.ts";

const readme = readFileSync(new URL("../../../README.md", import.meta.url), "utf8");
const [screen] = /<!-- first screen.*<!-- end of first screen -->/s.exec(readme)!;
const html = new MarkdownIt({ html: true, langPrefix: "" }).render(screen);
const convert = (text: string): string => withFirstScreenAsTable(text, (file) => `site/${file}`);

const listWords = (text: string): readonly string[] => text.replaceAll(/<[^>]*>|:/g, " ").match(/\S+/g)!;

test("The table has the words of the README's first screen in their order, and links instead of paths", () => {
  const table = convert(html);
  expect(table).not.toContain("<pre");
  const words = listWords(html).filter((word) => !word.startsWith("docs/"));
  expect(listWords(table.replace(">fault<", "><"))).toEqual(words);
  expect(table).toContain('<a href="site/guides/keep-a-leader.md">');
});

test("An outcome of two words is one cell, with the colour of a failure", () => {
  expect(convert(html)).toMatch(/>partition<\/th><td><a [^>]*><span class="verdict refuted">SPLIT BRAIN<\/span>/);
});

test("Each cell links to its run, or to the results if that run needs a request", () => {
  const table = convert(html);
  expect(table.match(/<td><a href=/g)).toHaveLength(table.match(/<td>/g)!.length);
  expect(table).toContain('<a href="explore/index.html#map/bully/partition"><span class="verdict refuted">');
  expect(table).toContain(
    '<a href="explore/index.html#map/record-lease/crash-and-return"><span class="verdict holds">',
  );
  expect(table).not.toContain("#map/raft/leader-crash");
  expect(table).toContain('<a href="site/invariants/raft.md#results"><span class="verdict holds">');
});

test("A first screen of another shape stops the build", () => {
  expect(() => convert("<p>No grid.</p>")).toThrow("no first screen");
  expect(() => convert(html.replace("SPLIT BRAIN  ok", "SPLIT BRAIN ok"))).toThrow("lacks a cell");
});
