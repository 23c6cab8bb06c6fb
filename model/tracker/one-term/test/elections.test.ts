// @module-tag long
/** The elections of the benchmarks, each in a file that adds the ready-made claims. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { trackText } from "../../test/tracked.ts";
import { askOneTerm, rivals, yes } from "./ask.ts";

/** @param field - the one of the state that has the term */
async function askAbout(path: string, field: string): Promise<Readonly<Record<string, string>>> {
  const file = fileURLToPath(new URL(`../../../bench/checker/${path}.ts`, import.meta.url));
  const model = await trackText(`import * as kit from "interregnum";
import election from ${JSON.stringify(file)};
const claims = [
  kit.oneLeaderPerEpoch(),
  kit.epochsTellLeadersApart(),
  kit.followersAgree(),
  kit.epochsNeverGoBack((state) => state.${field}),
];
export default { ...election, claims };
`);
  return Object.fromEntries(model.claims.map((claim) => [claim.name, askOneTerm(model, { claim })]));
}

const aboutLeaders = ["one leader per epoch", "epochs tell leaders apart", "followers agree"];

function expectAnswers(answers: Readonly<Record<string, string>>, ofLeaders: string): void {
  const expected = Object.fromEntries(aboutLeaders.map((name) => [name, ofLeaders]));
  expect(answers).toEqual({ ...expected, "epochs never go back": yes });
}

test.for<readonly [path: string, field: string]>([
  ["undeclared/votes", "term"],
  ["undeclared/lease", "term"],
  ["undeclared/prevote", "term"],
  ["elections/paxos-ballots", "promised"],
  ["elections/view-change", "view"],
  ["elections/stale-log", "currentTerm"],
  ["elections/prevote-transfer", "term"],
])("%s gets a yes for each claim", async ([path, field]) => {
  expectAnswers(await askAbout(path, field), yes);
});

test.for<readonly [path: string, field: string]>([
  ["elections/forgotten-vote", "term"],
  ["elections/converging-votes", "round"],
])("%s gets none about its leaders", async ([path, field]) => {
  expectAnswers(await askAbout(path, field), rivals);
});
