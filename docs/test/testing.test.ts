// @module-tag long
import { describe } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { type Snippet, snippetsOfPage } from "./snippets.ts";
import { applyDiff, readBlocks } from "./walkthrough.ts";

/** The lock of the guide after all its edits, as the file lock.ts. */
function readCorrectedLock(): Snippet {
  let program = "";
  for (const { language, code } of readBlocks("guides/test-your-lock.md")) {
    if (language === "ts") program = code;
    if (language === "diff") program = applyDiff(program, code);
  }
  const [lock] = program.split("// Your test.");
  // Only the guide's test uses the two imports, and the compiler refuses unused ones.
  return { where: "lock", code: `${lock}export { exploreElection, loadFakeRedis, startElection };` };
}

describe("the programs in the pages on tests", () => {
  const pages = ["testing/README", "testing/fakes", "hosts/unit-tests"];
  const programs = pages.flatMap((page) => snippetsOfPage(`docs/reference/${page}.md`));
  testSnippets([readCorrectedLock(), ...programs], "testing");
});

describe("the programs for what the manual says only in words", () => {
  const lock = { where: "stoppable-lock", code: readBlocks("test/unshown-programs.txt")[0]!.code };
  testSnippets([lock, ...snippetsOfPage("docs/test/unshown-programs.txt")], "unshown");
});
