import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { complaintsAbout } from "../../.ci/test/compiled.ts";
import { type Snippet, written } from "./snippets.ts";

/**
 * Tests that the programs in a page or a docstring compile and have the promised results. A program that
 * declares what it needs from outside, such as a database, is only compiled.
 *
 * @param name - the name of the files into which they are written
 */
export function testSnippets(snippets: readonly Snippet[], name: string): void {
  const files = written(snippets, name);

  test("compile under the rules of the repository", { tags: "long" }, () => {
    expect(complaintsAbout(files)).toEqual([]);
  });

  test.each(snippets.flatMap(({ where, code }, index) => (/^declare /m.test(code) ? [] : [[where, files[index]!]])))(
    "run with the promised results: %s",
    async (_where, file) => {
      await import(pathToFileURL(file).href);
    },
  );
}
