// @module-tag long
import { readFileSync } from "node:fs";
import { describe } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { type Snippet, snippetsOfPage } from "./snippets.ts";

/** The program of the guide to async code. It also asserts that its first report has the lines that the guide quotes. */
function readAsyncGuide(): Snippet {
  const page = readFileSync(new URL("../reference/testing/README.md", import.meta.url), "utf8");
  const quoted = /```text\n(Violated[^`]+)```/.exec(page)![1]!.split(/[…\n]/);
  const { where, code } = snippetsOfPage("docs/reference/testing/README.md")[0]!;
  return { where, code: `${code}${JSON.stringify(quoted)}.filter((part) => !report.text.includes(part)); // []\n` };
}

describe("the programs in the pages on tests", () => {
  const others = ["docs/reference/testing/fakes.md", "docs/reference/testing/reducers.md"].flatMap(snippetsOfPage);
  testSnippets([readAsyncGuide(), ...others], "testing");
});
