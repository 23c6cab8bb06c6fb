import { readFileSync } from "node:fs";

/**
 * The blocks of code in one language on a page, or under one of its headings of the second level.
 *
 * @param page - its path in `docs`
 */
export function readBlocks(page: string, language: string, heading?: string): readonly string[] {
  const text = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8");
  const section = heading === undefined ? text : text.split("\n## ").find((each) => each.startsWith(`${heading}\n`));
  const [, ...blocks] = (section ?? "").split(`\`\`\`${language}\n`);
  if (blocks.length === 0) throw new Error(`${page} has no block of ${language} under "${heading ?? "any heading"}"`);
  return blocks.map((block) => block.split("```")[0]!);
}

/** The first JavaScript program under a heading of a page. */
export function readRecipe(page: string, heading: string): string {
  return readBlocks(page, "js", heading)[0]!;
}
