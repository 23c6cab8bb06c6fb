import { describe, expect, test } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { type Snippet, snippetsOfPage } from "./snippets.ts";
import { makePattern, readBlocks } from "./walkthrough.ts";

const readPrograms = (page: string): readonly Snippet[] => snippetsOfPage(`docs/reference/checker/${page}.md`);

describe("the programs in the pages that share the example protocol", () => {
  const [protocol, resigning] = readPrograms("protocols");
  // These become the files my-protocol.ts and resigning.ts, which the other programs import.
  const imported = [
    { ...protocol!, where: "my-protocol" },
    { ...resigning!, where: "resigning" },
  ];
  const further = "docs/test/checker-programs.txt";
  const defined = readPrograms("protocols").filter(({ code }) => code.includes("defineAlgorithm("));
  const programs = [
    ...imported,
    ...defined,
    ...readPrograms("claims"),
    ...readPrograms("README"),
    ...snippetsOfPage(further),
  ];
  testSnippets(programs, "checker", (where) => (where.startsWith(further) ? ["long", "gate"] : []));
});

test("The reference opens with a part of a report in the guide, which check-a-protocol.test.ts runs", () => {
  const { code, shown } = readBlocks("reference/checker/README.md")[0]!;
  const inGuide = readBlocks("guides/check-a-protocol.md").find((block) => block.code === code)!;
  expect(`${inGuide.shown}\n`).toMatch(makePattern(shown!, false));
});
