/** The files that the pages for contributors name exist. */
import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));
const pages = ["docs/architecture.md", ".github/CONTRIBUTING.md"]
  .map((file) => readFileSync(root + file, "utf8"))
  .join("");
/** Paths in code quotes: with a folder, and without a placeholder in capitals. */
const paths = [...pages.matchAll(/`([\w.-]+\/[\w./-]*)`/g)]
  .map(([, path]) => path!)
  .filter((path) => !/[A-Z]{2}/.test(path));

test("They name files", () => {
  expect(paths.length).toBeGreaterThan(30);
});

test.each([...new Set(paths)])("%s exists", (path) => {
  // Paths of the explorer may begin at model/checker/.
  expect([path, `model/checker/${path}`].some((place) => existsSync(root + place))).toBe(true);
});
