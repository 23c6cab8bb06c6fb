/** Finds the programs of a manual, and changes them as the changelog says. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Snippet, snippetsOfText } from "../../../docs/test/snippets.ts";
import type { Change } from "./changes.ts";

/** The programs in TypeScript and in JavaScript of the README and of all written pages. */
export function readPrograms(directory: string): readonly Snippet[] {
  const files = readdirSync(join(directory, "docs"), { recursive: true }).map((file) => `docs/${file}`);
  const pages = ["README.md", ...files.filter((file) => file.endsWith(".md") && !file.includes("/invariants/"))];
  return pages.flatMap((page) => {
    const text = readFileSync(join(directory, page), "utf8");
    const scripts = [...text.matchAll(/^```js\n(.*?)^```/gms)].map(({ 1: code, index }) => ({
      where: `${page}:${text.slice(0, index).split("\n").length}`,
      code: code!,
    }));
    return [...snippetsOfText(page, text), ...scripts];
  });
}

/** @throws if the text that the change replaces does not stand exactly once in the programs of its page */
export function applyChange(programs: readonly Snippet[], { page, before, after }: Change): readonly Snippet[] {
  const isOnPage = ({ where }: Snippet): boolean => where.startsWith(`${page}:`);
  const count = programs.filter(isOnPage).reduce((sum, { code }) => sum + code.split(before).length - 1, 0);
  if (count !== 1) {
    throw new Error(
      `The programs of ${page} have this text ${count} times, not once: ${before}\nCorrect .ci/releases/manual/changes.ts.`,
    );
  }
  return programs.map((one) => (isOnPage(one) ? { ...one, code: one.code.replace(before, () => after) } : one));
}
