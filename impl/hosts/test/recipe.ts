import { readFileSync } from "node:fs";

/** The first JavaScript program under a heading of a page in `docs/elect`. */
export function readRecipe(page: string, heading: string): string {
  const text = readFileSync(new URL(`../../../docs/${page}`, import.meta.url), "utf8");
  const section = text.split("\n## ").find((each) => each.startsWith(`${heading}\n`)) ?? "";
  const program = /```js\n(.*?)```/s.exec(section)?.[1];
  if (program === undefined) throw new Error(`${page} has no program under the heading "${heading}"`);
  return program;
}
