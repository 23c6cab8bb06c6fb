import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { complaintsAbout } from "../../.ci/test/compiled.ts";
import { type Snippet, written } from "./snippets.ts";

/**
 * Tests that the programs in a page or a docstring compile and have the promised results. A program that
 * declares what it needs from outside, such as a database, is only compiled.
 *
 * @param name - the name of the files into which they are written
 * @param tagsOf - the tags of the test that runs the program at this place; none by default
 */
export function testSnippets(
  snippets: readonly Snippet[],
  name: string,
  tagsOf: (where: string) => string[] = () => [],
): void {
  const files = written(snippets, name);

  test("compile under the rules of the repository", { tags: "long" }, () => {
    expect(complaintsAbout(files)).toEqual([]);
  });

  for (const [index, { where, code }] of snippets.entries()) {
    if (/^declare /m.test(code)) continue;
    test(`run with the promised results: ${where}`, { tags: tagsOf(where) }, async () => {
      await import(pathToFileURL(files[index]!).href);
    });
  }
}
