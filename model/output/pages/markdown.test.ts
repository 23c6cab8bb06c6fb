// biome-ignore-all lint/suspicious/noTemplateCurlyInString: what looks like a template is a piece of code.
import fc from "fast-check";
import MarkdownIt from "markdown-it";
import { expect, test } from "vitest";
import {
  escapeAroundCode,
  escapeText,
  makePlace,
  writeBlock,
  writeCode,
  writeHeading,
  writeTable,
} from "./markdown.ts";

const markdown = new MarkdownIt({ html: true, linkify: true });
const { escapeHtml } = markdown.utils;
const pieces = [..."\\`*_[]()<>&|~#!-+=.:@{}$ a1", "```", "&amp;", "<b>", "http://a.b", "a.md", "1. ", "---"];
const texts = fc
  .array(fc.constantFrom(...pieces), { minLength: 1, maxLength: 12 })
  .map((parts) => parts.join("").replaceAll(/ +/g, " ").trim())
  .filter((text) => text !== "");

test("Any text is shown as it is: in a paragraph, a table, a line of code and a block", () => {
  const check = (text: string): void => {
    const html = escapeHtml(text);
    expect(markdown.render(escapeText(text))).toBe(`<p>${html}</p>\n`);
    expect(markdown.render(writeTable(["a"], [[escapeText(text)]]))).toContain(`<td>${html}</td>`);
    expect(markdown.render(writeCode(text))).toBe(`<p><code>${html}</code></p>\n`);
    expect(markdown.render(writeBlock("ts", text))).toBe(`<pre><code class="language-ts">${html}\n</code></pre>\n`);
  };
  fc.assert(fc.property(texts, check), { numRuns: 1000, seed: 1 });
});

test("Only the given pieces of a text are code, whatever they and the text contain", () => {
  const check = (code: string, text: string): void => {
    const piece = `\`x ${code} x\``;
    fc.pre(!code.includes("${"));
    const shown = markdown.render(escapeAroundCode(`${text} ${piece} in \`a\``, [piece]));
    expect(shown).toBe(`<p>${escapeHtml(text)} <code>x ${escapeHtml(code)} x</code> in \`a\`</p>\n`);
  };
  fc.assert(fc.property(texts, texts, check), { numRuns: 300, seed: 1 });
  const template = "`term ${term}`";
  expect(markdown.render(escapeAroundCode(template, [template]))).toBe(`<p><code>${template}</code></p>\n`);
});

test("A heading that renderers may name differently has an anchor, and no place is given twice", () => {
  const taken = new Set(["notation"]);
  expect(writeHeading(2, "One leads", makePlace("One leads", taken))).toBe("## One leads");
  expect(writeHeading(2, "One leads!", makePlace("One leads!", taken))).toBe(
    '<a id="one-leads-no-2"></a>\n\n## One leads&#33;',
  );
  expect(makePlace("Notation", taken)).toBe("notation-no-2");
  expect(makePlace("唯一", taken)).toBe("claim");
});
