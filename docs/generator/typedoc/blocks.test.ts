import { expect, test } from "vitest";
import { decorateBlocks } from "./blocks.ts";

test("Only a block quote that begins with a warning becomes a box", () => {
  const quote = (word: string): string => `<blockquote>\n<p><strong>${word}.</strong> Text</p></blockquote>`;
  expect(decorateBlocks(quote("Warning"))).toContain('<blockquote class="warning">');
  expect(decorateBlocks(quote("Note"))).toBe(quote("Note"));
});

test("The changed lines of a diff are marked", () => {
  expect(decorateBlocks('<pre><code class="diff"> a - b<br/><span>-c</span><br/>+d\n</code>')).toBe(
    '<pre><code class="diff"><span class="line" style="--depth:1"> a - b</span><br/><span class="line removed" style="--depth:1"><span>-c</span></span><br/><span class="line added" style="--depth:1">+d</span>\n</code>',
  );
});

test("A line of a program knows its indentation, and plain text stays as it is", () => {
  const block = (language: string): string => `<pre><code class="${language}">-a<br/><span>  b</span>\n</code>`;
  expect(decorateBlocks(block("ts"))).toContain(
    '<span class="line">-a</span><br/><span class="line" style="--depth:2">',
  );
  expect(decorateBlocks(block("text"))).toBe(block("text"));
});

test("The words of a trace are wrapped beside its lanes, and a table of verdicts is not wrapped", () => {
  const block = (text: string): string => `<pre><code class="text">${text}\n</code>`;
  expect(decorateBlocks(block("  11  │  ●  ║  process 2 times out    leads: 2, 3"))).toBe(
    block(
      '<span class="line" style="--hanging:15ch">  11  │  ●  ║  process 2 times out<span class="leaders">    leads: 2, 3</span></span>',
    ),
  );
  const table = block("calm       ✓  ✓\npartition  ✗  ✓");
  expect(decorateBlocks(table)).toBe(table);
});

test("The flag of a command is marked, so that it stays on one line", () => {
  const html = decorateBlocks('<pre><code class="sh"><span>check </span><span>--trace</span></code></pre>');
  expect(html).toContain('<span>check </span><span><span class="flag">--trace</span></span>');
});
