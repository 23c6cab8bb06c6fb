/** People read the title of a built-in claim, and programs get its name. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { theFollowedLead } from "../../../spec/algorithms/bully/claims.ts";
import { always, type Claim } from "../../../spec/claim.ts";
import { findTitle } from "../../../spec/titles.ts";
import { catalogue } from "../../catalogue/index.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { registry } from "../../catalogue/registry.ts";
import { withWitnesses } from "../../checker/index.ts";
import { claimAliases } from "../../output/text/aliases.ts";
import { findClaims } from "../../output/text/claim-names.ts";
import { recorded } from "./fixtures/one-scenario.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-titles-"));
afterAll(() => rmSync(directory, { recursive: true }));

const run = (...args: readonly string[]) => recorded(args, { algorithms: registry, directory });

/** Checks Bully's reducer with other claims. */
async function checkWith(claims: readonly object[], ...args: readonly string[]): Promise<string> {
  const { bully } = registry;
  const own = { ...bully!, model: { ...bully!.model, claims: claims as readonly Claim[] } };
  return (await recorded(["check", "own", ...args], { algorithms: { own } })).out;
}

function listClaims(algorithm: string): readonly Claim[] {
  const entries = catalogue.filter((entry) => entry.algorithm === algorithm);
  return [...new Set(entries.flatMap(({ model }) => withWitnesses(model.claims))), ...recoveryClaims()];
}

test("a report shows the title, while JSON and JUnit have the name", async () => {
  const args = ["check", "bully", "--crisis", "crash-and-return"];
  const { out } = await run(...args, "--junit", "bully.xml");
  expect(out).toMatch(/only the highest returns as the leader: +holds/);
  expect(out).not.toContain("nobody returns");
  expect(readFileSync(join(directory, "bully.xml"), "utf8")).toContain('name="nobody returns as the leader"');
  expect(JSON.parse((await run(...args, "--json")).out).verdicts).toContainEqual(
    expect.objectContaining({ claim: "nobody returns as the leader", title: "only the highest returns as the leader" }),
  );
});

test("the list of claims has the title, and the option that selects the claim", async () => {
  const { out } = await run("claims", "bully");
  expect(out).toMatch(/\n {2}followers have a real leader\n( {4}.*\n)+ {4}select +--claim the-followed-lead\n/);
});

test("in every algorithm, each title and each alias selects only its own claim", () => {
  for (const algorithm of Object.keys(registry)) {
    const claims = listClaims(algorithm);
    for (const claim of claims)
      for (const typed of [findTitle(claim) ?? claim.name, ...(claimAliases[claim.name] ?? [])])
        expect(new Set(findClaims(typed, claims).map(({ name }) => name)), typed).toEqual(new Set([claim.name]));
  }
});

test("no title and no alias is left without its claim", () => {
  const claims = Object.keys(registry).flatMap(listClaims);
  const untitled = claims.filter((claim) => Object.getOwnPropertySymbols(claim).length > 0 && !findTitle(claim));
  expect(untitled).toEqual([]);
  expect(claims.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(claimAliases)));
});

test.each([
  ["has the name of a built-in claim", always("the followed lead", () => true), "the followed lead"],
  ["is a renamed copy of a built-in claim", { ...theFollowedLead, name: "mine" }, "mine"],
  ["has a key “title”", { ...always("mine", () => true), title: "Safety" }, "mine"],
  ["is a changed copy with the same name", { ...theFollowedLead, reason: "Yes." }, "followers have a real leader"],
])("a user's claim that %s", async (_, claim, shown) => {
  expect(await checkWith([claim])).toContain(`✓ ${shown}: holds`);
});

test("a user's name comes before a title and before an alias", () => {
  const own = [always("Followers have a real leader!", () => true), always("Election safety", () => true)];
  const claims = [...listClaims("bully"), ...listClaims("raft"), ...own];
  expect(findClaims("followers-have-a-real-leader", claims)).toEqual([own[0]]);
  expect(findClaims("election-safety", claims)).toEqual([own[1]]);
});

test.each([
  ["followers have a reel leader", "followers have a real leader"],
  ["the-folowed-lead", "the followed lead"],
])("the slip “%s” gets a suggestion", async (typed, meant) => {
  expect((await run("check", "bully", "--claim", typed)).err).toContain(`Did you mean "${meant}"?`);
});

test("a copy of an algorithm keeps the titles", { tags: "long" }, async () => {
  await run("new", "mine.ts", "--from", "Bully");
  const { out, err } = await run("check", "./mine.ts", "--claim", "followers have a real leader");
  expect(out).toContain("followers have a real leader: holds");
  expect(out + err).not.toContain("Not used");
});
