import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { testSnippets } from "./run-snippets.ts";
import { snippetsOfPage } from "./snippets.ts";

const algorithms = readdirSync(new URL("../algorithms", import.meta.url)).map((page) => `docs/algorithms/${page}`);
/** The pages with programs beside those on algorithms. */
const guides = [
  "docs/reference/checker/documenting.md",
  "docs/reference/checker/large-models.md",
  "docs/reference/checker/other-languages.md",
  "docs/reference/checker/proofs.md",
  "docs/reference/checker/replicated-logs.md",
  "docs/reference/checker/unfinished.md",
  "docs/reference/hosts/own-adapter.md",
  "docs/reference/hosts/own-host.md",
  "docs/reference/hosts/processes.md",
  "docs/reference/hosts/transports.md",
];
const pages = ["README.md", ...guides, "docs/reference/costs.md", ...algorithms];

describe.each(pages)("the programs in %s", (page) => {
  testSnippets(snippetsOfPage(page), page.replaceAll(/\W+/g, "-"), () =>
    page.includes("/checker/") ? ["long", "gate"] : [],
  );
});

const sections = ["How it works", "An election", "How it fails", "What is claimed", "In code"];

describe.each(algorithms)("%s", (page) => {
  const text = readFileSync(new URL(`../../${page}`, import.meta.url), "utf8");

  test("shows how it works, an election and a failure before it goes into details", () => {
    const heads = [...text.matchAll(/^## (.*)$/gm)].map(([, head]) => head);
    expect(heads).toEqual(sections);
  });

  test("has a program that runs the reducer, and commands that show its failures", () => {
    expect(snippetsOfPage(page).length).toBeGreaterThanOrEqual(1);
    expect(text).toMatch(/^npx interregnum /m);
  });
});

test.each(guides)("%s has a program to run", (page) => {
  expect(snippetsOfPage(page).length).toBeGreaterThanOrEqual(1);
});
