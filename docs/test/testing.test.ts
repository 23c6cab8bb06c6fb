// @module-tag long
import { describe } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { snippetsOfPage } from "./snippets.ts";
import { readBlocks } from "./walkthrough.ts";

describe("the programs in the pages on tests", () => {
  // This becomes the file lock.ts, which the other pages import.
  const lock = { where: "lock", code: readBlocks("reference/testing/options.md")[0]!.code };
  const pages = ["options", "claims", "table", "no-verdict", "fakes", "reducers"];
  testSnippets([lock, ...pages.flatMap((page) => snippetsOfPage(`docs/reference/testing/${page}.md`))], "testing");
});
