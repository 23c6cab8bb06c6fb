/** Compares the search with the naive checker on random elections: no yes contradicts a run with real terms. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Scenario } from "../../../checker/index.ts";
import { exploreNaively } from "../../../checker/test/naive/explore.ts";
import { askOneTerm, slow, yes } from "./ask.ts";
import { trackAuction } from "./auction.ts";

const numRuns = Math.ceil(countRuns(500) / 100);

/** For each rule of the election, the usual form and then some others. */
const forms = {
  disk: [
    "({ term, choice, choseIn }) => ({ term, choice, choseIn })",
    "({ term }) => ({ term })",
    "({ term }) => ({ term: term + 1 })",
    "({ choice, choseIn }) => ({ choice, choseIn })",
    "(own) => own",
  ],
  next: [
    "(own) => own.term + 1",
    "(own) => own.term + 2",
    "(own) => own.choseIn + 1",
    "(own, at) => (Math.floor(own.term / 2) + 1) * 2 + at.self - 1",
    "(own, at) => own.term + (own.term % 2 === at.self % 2 ? 2 : 1)",
  ],
  epoch: [
    "(own) => own.term",
    "(own) => own.choseIn",
    "(own, at) => own.term * 2 + (at.self % 2)",
    "(own) => Math.floor(own.term / 2)",
  ],
  leader: [
    "usual.leader",
    "(own, at) => (own.choice === at.self ? usual.leader(own, at) : own.choice)",
    "(own, at) => (own.role === 'bidder' ? at.self : usual.leader(own, at))",
    "(own, at) => (own.role === 'idle' ? null : at.processes[own.term % 2])",
  ],
  isStale: [
    "usual.isStale",
    "(own, at) => at.term + 1 < own.term",
    "(own, at) => at.type === 'Bid' && at.term < own.term",
    "() => false",
  ],
  isNews: [
    "usual.isNews",
    "(own, at) => at.term !== own.term",
    "(own, at) => at.term > own.term + 1",
    "(own, at) => at.type === 'Bid' && at.term >= own.term",
  ],
  isFree: [
    "usual.isFree",
    "(own, at) => own.choseIn < at.term",
    "(own, at) => (own.choice ?? at.from) === at.from",
    "(own) => own.choice === null || own.term === 2",
    "(own) => own.choice === null || own.term % 2 === 0",
    "() => true",
  ],
  choose: [
    "(own, choice) => ({ ...own, choice, choseIn: own.term })",
    "(own, choice, at) => ({ ...own, choice, choseIn: at.term ?? own.term })",
    "(own, choice) => ({ ...own, choice, choseIn: own.term + 1 })",
  ],
  count: ["usual.count", "(own, at) => [...own.backers, at.from].slice(0, 2)"],
  refuse: ["usual.refuse", "(own, at) => [own, send(at.from, { type: 'Back', term: own.choseIn })]"],
} as const;

type Rule = keyof typeof forms;

/** The rules that differ from the usual ones, each with the index of its form. */
type Changes = readonly (readonly [Rule, number])[];

const allChanges: Changes = (Object.keys(forms) as Rule[]).flatMap((rule) =>
  forms[rule].slice(1).map((_, i) => [rule, i + 1] as const),
);

const claims = `oneLeaderPerEpoch(), followersAgree(),
  monotone("choices never go back", ({ state }) => state?.choseIn ?? null),
  always("no choice is ahead", ({ processes }) => processes.every(({ state }) => !state || state.choseIn <= state.term))`;

function trackElection(changes: Changes): Promise<Model> {
  const chosen = new Map(changes);
  const rules = (Object.keys(forms) as Rule[]).map((rule) => `${rule}: ${forms[rule][chosen.get(rule) ?? 0]}`);
  const model = "bounds: { term: (state) => state.term }";
  return trackAuction({ rules: ["fields: { choseIn: 0 }", ...rules].join(",\n"), claims, model });
}

const faulty: Scenario = { ...slow, crashes: 1, restarts: 1, duplicates: 1 };
const pair: Scenario = { ...faulty, nodes: 2, bounds: { term: 2 } };
const scenarios: readonly Scenario[] = [
  pair,
  { ...pair, duplicates: 0, bounds: { term: 3 } },
  { ...faulty, bounds: { term: 1 } },
  { ...slow, bounds: { term: 2 } },
];

interface Comparison {
  readonly yeses: readonly string[];
  readonly violated: readonly string[];
}

async function compare(changes: Changes, scenario: Scenario): Promise<Comparison> {
  const model = await trackElection(changes);
  const agreed = model.claims.filter((claim) => askOneTerm(model, { claim, nodes: scenario.nodes }) === yes);
  const yeses = agreed.map(({ name }) => name);
  const { verdicts } = exploreNaively(model, scenario);
  const names = model.claims.map(({ name }) => name);
  const violated = verdicts.filter(({ claim, verdict }) => verdict === "violated" && names.includes(claim));
  return { yeses, violated: violated.map(({ claim }) => claim) };
}

const all = ["one leader per epoch", "followers agree", "choices never go back", "no choice is ahead"];

// Without both answers for each claim, the comparison could not fail.
test.for<readonly [Changes, Comparison]>([
  [[], { yeses: all, violated: [] }],
  [
    [
      ["next", 3],
      ["isFree", 5],
    ],
    { yeses: all, violated: [] },
  ],
  [
    [
      ["disk", 1],
      ["choose", 2],
      ["leader", 2],
    ],
    { yeses: [], violated: all },
  ],
])("the changes %j have the known answers", { tags: "long" }, async ([changes, expected]) => {
  expect(await compare(changes, { ...pair, duplicates: 0 })).toEqual(expected);
});

test("no claim gets a yes that the naive checker finds violated", { tags: "random" }, async () => {
  const arbitraryChanges = fc.array(fc.constantFrom(...allChanges), { minLength: 1, maxLength: 3 });
  const property = fc.asyncProperty(arbitraryChanges, fc.constantFrom(...scenarios), async (changes, scenario) => {
    const { yeses, violated } = await compare(changes, scenario);
    expect(yeses.filter((name) => violated.includes(name))).toEqual([]);
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
});
