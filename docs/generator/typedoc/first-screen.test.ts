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
  expect(convert(html)).toContain('<th scope="row">partition</th><td><span class="verdict refuted">SPLIT BRAIN</span>');
});

test("A first screen of another shape stops the build", () => {
  expect(() => convert("<p>No grid.</p>")).toThrow("no first screen");
  expect(() => convert(html.replace("SPLIT BRAIN  ok", "SPLIT BRAIN ok"))).toThrow("lacks a cell");
});
