import { describe } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { type Snippet, snippetsOfPage } from "./snippets.ts";

const readProgram = (page: string): Snippet => snippetsOfPage(`docs/reference/checker/${page}.md`)[0]!;

describe("the programs in the pages that share the example protocol", () => {
  // This becomes the file my-protocol.ts, which the other pages import.
  const protocol = { ...readProgram("protocols"), where: "my-protocol" };
  testSnippets([protocol, readProgram("claims"), readProgram("verdicts")], "checker");
});
