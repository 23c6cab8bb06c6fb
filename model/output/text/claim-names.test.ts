import { execFileSync } from "node:child_process";
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../.config/runs.ts";
import { findClaims, listClaimArguments, writeClaimOption } from "./claim-names.ts";
import { printable } from "./words.ts";

const named = (...names: readonly string[]): { name: string }[] => names.map((name) => ({ name }));

test.each([
  ["At most one leads!", named("somebody leads"), "--claim at-most-one-leads"],
  ["leaders <= 1", named("leaders >= 1"), "--claim 'leaders <= 1'"],
  ["a b", [{ name: "c", witness: { name: "A, b" } }], "--claim 'a b'"],
  ["<", [], "--claim '<'"],
  ["-1 leads", named("1 leads"), "'--claim=-1 leads'"],
])("A command names “%s” beside %j as %s", (name, others, option) => {
  expect(writeClaimOption(name, [...others, { name }])).toBe(option);
});

test("A shell passes a full name on unchanged", () => {
  const name = `it's $HOME > "1" \`true\`; *`;
  const option = writeClaimOption(name, named(name, `${name}!`));
  expect(execFileSync("sh", ["-c", `printf '%s\\n' ${option}`], { encoding: "utf8" })).toBe(`--claim\n${name}\n`);
});

test("A short name means the model's own claim before a built-in one, and a full name means just its claim", () => {
  const [own, added] = [named("One leads!"), named("one leads")];
  expect(findClaims("one-leads", own, added)).toEqual(own);
  expect(findClaims("one leads", own, added)).toEqual(added);
});

test("An escaped name fits better than the words that a report puts around another name", () => {
  const meant = { name: "never: \n", kind: "always" };
  expect(findClaims(printable(meant.name), [{ name: "\n", kind: "never" }, meant])).toEqual([meant]);
});

test("The printed name of a claim selects that claim and no other", { tags: "random" }, () => {
  const name = fc.string({
    unit: fc.constantFrom("a", "A", " ", "-", "<", "\n", "never: "),
    minLength: 1,
    maxLength: 3,
  });
  const claim = fc.record({ name, kind: fc.constantFrom("always", "never") });
  const property = fc.property(fc.uniqueArray(claim, { selector: (each) => each.name }), (claims) => {
    for (const meant of claims) {
      const typed = listClaimArguments(meant.name, claims).at(-1)!.replace("--claim=", "");
      expect(findClaims(printable(typed), claims)).toEqual([meant]);
    }
  });
  fc.assert(property, { numRuns: countRuns(200) });
});
