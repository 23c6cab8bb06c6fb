/** Error codes are stable, and the page on errors explains those of the hosts. */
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

function listCodes(folder: string): readonly string[] {
  return sources
    .filter(({ file }) => file.startsWith(folder))
    .flatMap(({ text }) => findCodes(text, [...exported, ...listFunctions(text)]));
}

// The source takes the codes that stand here from a variable, or puts them together.
const hostCodes = new Set([...listCodes("impl/"), "members", "parameters"]);
const scenarioCodes = ["scenario-network", "scenario-timing", "scenario-start", "scenario-cutMessages"];
const allCodes = new Set([...listCodes(""), ...hostCodes, ...scenarioCodes]);

test("Codes are found in each way that the source writes them", () => {
  const text = `new InputError(\n "a-b", x); fail("c", x); ({ code: "d" }); refuse(is ? "e" : "f", x); say("g", x);`;
  expect(findCodes(text, ["refuse"])).toEqual(["a-b", "c", "d", "e", "f"]);
  expect(allCodes.size).toBeGreaterThan(200);
});

test("Every code of the hosts has a row", () => {
  const missing = [...hostCodes].filter((code) => !listed.includes(code));
  expect(missing, `Add rows to ${page}, or add these codes to a row that fits`).toEqual([]);
});

test("Every code of the page belongs to a host, and has one row", () => {
  const stale = listed.filter((code) => !hostCodes.has(code));
  expect(stale, `Remove these codes from ${page}, or add them to \`hostCodes\` in this test`).toEqual([]);
  expect(listed.filter((code, i) => listed.indexOf(code) !== i)).toEqual([]);
});

// Programs compare these codes. Record a new one with `npm run record -- errors.test`, and never remove a released one.
test("No code changes unnoticed", async () => {
  await expect(`${[...allCodes].sort().join("\n")}\n`).toMatchFileSnapshot("error-codes.txt");
});
