/** The page on errors has every code of the source, and no others. */
import { expect, test } from "vitest";
import { contents, files } from "../../.ci/test/sources.ts";

const page = "docs/reference/errors.md";
const rows = [...contents.get(page)!.matchAll(/^- (`.*?`): \S.*\.$/gm)];
const listed = rows.flatMap(([, codes]) => [...codes!.matchAll(/`([^`]+)`/g)].map(([, code]) => code!));

const sources = files
  .filter((file) => /^(spec|impl|model|docs\/generator)\/.*\.ts$/.test(file))
  .filter((file) => !/\.test\.ts$|\/(test|bench)\//.test(file))
  .map((file) => ({ file, text: contents.get(file)! }));

/**
 * The codes that a file names: first arguments of errors and of functions whose first parameter is `code`, and values
 * of properties that are called `code`.
 */
function findCodes(text: string, functions: readonly string[]): readonly string[] {
  const before = `(?:\\b(?:new \\w+(?:Error|Refusal)|${["super", "fail", ...functions].join("|")})\\(\\s*|\\bcode: )`;
  // A condition may choose between two codes.
  const value = String.raw`(?:[^,;?\n]+\? "([a-z][a-z-]*)" : )?"([a-z][a-z-]*)"(?=,| })`;
  return [...text.matchAll(new RegExp(before + value, "g"))].flatMap(([, ...codes]) => codes.filter(Boolean));
}

const listFunctions = (text: string, before = ""): readonly string[] =>
  [...text.matchAll(new RegExp(String.raw`${before}(\w+)(?: = )?\(\s*code: `, "g"))].map(([, name]) => name!);
const exported = sources.flatMap(({ text }) => listFunctions(text, String.raw`export \w+ `));
const found = new Map(
  sources.flatMap(({ file, text }) =>
    findCodes(text, [...exported, ...listFunctions(text)]).map((code) => [code, file]),
  ),
);

/** Codes that the source takes from a variable, or puts together. */
const computed = [
  "members",
  "parameters",
  "scenario-network",
  "scenario-timing",
  "scenario-start",
  "scenario-cutMessages",
];

test("Codes are found in each way that the source writes them", () => {
  const text = `new InputError(\n "a-b", x); fail("c", x); ({ code: "d" }); refuse(is ? "e" : "f", x); say("g", x);`;
  expect(findCodes(text, ["refuse"])).toEqual(["a-b", "c", "d", "e", "f"]);
  expect(found.size).toBeGreaterThan(200);
});

test("Every code has a row", () => {
  const missing = [...found, ...computed.map((code) => [code, "this test"] as const)]
    .filter(([code]) => !listed.includes(code))
    .map(([code, file]) => `- \`${code}\`: Cause. Remedy.   (see ${file})`);
  expect(missing, `Add these rows to ${page}, or add the code to a row that fits`).toEqual([]);
});

test("Every code of the page is in the source, and has one row", () => {
  const stale = listed.filter((code) => !found.has(code) && !computed.includes(code));
  expect(stale, `Remove these codes from ${page}, or add them to \`computed\` in this test`).toEqual([]);
  expect(listed.filter((code, i) => listed.indexOf(code) !== i)).toEqual([]);
});
