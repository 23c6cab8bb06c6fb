// @module-tag long
/**
 * The search trusts the marks of the common claims, and those of the built-in models. Here they get the tests that a
 * user's claims get in each search. So do the built-in protocols, with the low epochs.
 */
import { expect, test } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { preVotesChangeNoTerm, raftProductionModelWith } from "../../../../impl/algorithms/raft-production/model.ts";
import { always, type Claim } from "../../../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch, somebodyLeads } from "../../../../spec/claims/election.ts";
import {
  epochsTellLeadersApart,
  noOutdatedLeaderStays,
  noRefusedLeaderStays,
} from "../../../../spec/claims/fencing.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../../spec/claims/recovery.ts";
import type { Model } from "../../../../spec/model.ts";
import { copyWith } from "../../../../spec/plain-state.ts";
import { catalogue, type Entry } from "../../../catalogue/index.ts";
import { anyModel, registry } from "../../../catalogue/registry.ts";
import { Answers } from "../../all-epochs/answers.ts";
import { isCommon } from "../../all-epochs/common-claims.ts";
import { suitsAllEpochs } from "../../all-epochs/index.ts";
import { findStandIn, latestLeaders } from "../../all-epochs/latest-leaders.ts";
import { ReducedSpace } from "../../all-epochs/reduced-space.ts";
import { calmScenario, configurationsOf, type Scenario } from "../../index.ts";
import { everything, Graph } from "../../liveness/state-graph.ts";
import { asynchronous, lazy } from "../../semantics/timings.ts";
import { withWitnesses } from "../../state-space/claims.ts";
import { canonical } from "../../util/canonical-json.ts";
import { listYeses, searchGraph } from "./graph.ts";
import { marks, pair } from "./toys.ts";

const common: readonly Claim[] = [
  ...[somebodyLeads, atMostOneLeads(), oneLeadsForGood(), oneLeadsAgainAndAgain(), oneCanLeadAgain()],
  ...[noRefusedLeaderStays(0), noRefusedLeaderStays(1), noOutdatedLeaderStays(0), noOutdatedLeaderStays(1)],
  ...[oneLeaderPerEpoch(), epochsTellLeadersApart()].map(findStandIn),
];

const otherLeaders = { ...latestLeaders };

/** The same claim, but the search does not recognise it. */
function disguise(claim: Claim): Claim {
  const holds = (...given: readonly unknown[]): boolean => Reflect.apply(claim.holds, claim, given) as boolean;
  return { ...claim, holds, ...(claim.history === latestLeaders && { history: otherLeaders }) } as Claim;
}

/**
 * Builds the beginning of a graph with all tests. A claim is asked even after it was broken.
 *
 * @returns the number of states that have a wide gap
 * @throws InputError if a mark or a declaration is false
 */
function testMarks(model: Model, scenario: Scenario, given: readonly Claim[]): number {
  const claims = given.map(disguise);
  const { parameters = null } = model;
  const configurations = configurationsOf(model, scenario.nodes, parameters);
  const timing = scenario.timing === "timely" ? lazy : asynchronous;
  const reduced = new ReducedSpace({ model, scenario, parameters, configurations, isSymmetric: false }, claims, timing);
  const { space } = reduced;
  expect(space.evaluator.predicates.untested).toBe(0);
  const answers = new Answers(reduced, claims);
  answers.doubt = () => {};
  const graph = new Graph(space, null, { ...everything, pace: 100, answer: answers.ofState, onChange: answers.ofStep });
  for (const _ of graph.build(0, { maxStates: 1_000 }));
  for (const _ of reduced.test());
  const states = Array.from({ length: graph.size }, (_, number) => graph.stateOf(number));
  return states.filter((state) => space.saturation!.listOpenings(state).length > 0).length;
}

const listMarked = ({ claims }: Model): readonly Claim[] =>
  withWitnesses(claims).filter(({ saturation }) => saturation !== undefined);

const restart: Scenario = { ...calmScenario, nodes: 2, crashes: 1, restarts: 1 };
const amnesia: Scenario = { ...calmScenario, nodes: 2, crashes: 1, amnesia: 1 };
const partition: Scenario = { ...calmScenario, nodes: 2, partitions: 1 };

test("the list here has only claims that the search trusts", () => {
  expect(common.filter((claim) => !isCommon(claim, 2))).toEqual([]);
});

test.each([
  ["a restart", restart],
  ["amnesia", amnesia],
  ["a partition", partition],
])("the marks of the common claims are true under %s", (_name, scenario) => {
  expect(testMarks(anyModel(raftModel), scenario, common)).toBeGreaterThan(0);
});

/** Tests the marked claims of a model. Returns the number of states that have a wide gap. */
function testOwnMarks(model: Model, scenario: Scenario): number {
  const marked = listMarked(model);
  let wide = 0;
  // A history variable with many epochs fills the gaps, so each gets a graph of its own.
  for (const history of new Set(marked.map((claim) => claim.history))) {
    const claims = marked.filter((claim) => claim.history === history);
    wide += testMarks(model, scenario, claims);
  }
  return wide;
}

const withOptions = (options: Parameters<typeof raftProductionModelWith>[0]): Model =>
  anyModel(raftProductionModelWith(options));

const builtIn = Object.entries(registry).filter(([, { model }]) => suitsAllEpochs(model, restart));

/** Their first states have no wide gap. Their claims about steps and history variables still get wider gaps. */
const withoutWideGaps: readonly string[] = ["paxos", "raft-production"];

test.each<readonly [string, Model]>([
  ...builtIn.map(([name, { model }]) => [name, model] as const),
  ["raft-production without pre-votes", withOptions({})],
  ["raft-production with leases", withOptions({ checkQuorum: true, leaderLease: true })],
])("the marks of %s are true", (name, model) => {
  const wide = testOwnMarks(model, restart) + testOwnMarks(model, partition);
  expect(wide > 0).toBe(!withoutWideGaps.includes(name));
});

/**
 * One entry of the catalogue for each protocol, parameters and marked claims, since a mark may depend on parameters. Of
 * the many entries that differ only by switches, the last one is taken.
 */
function listSettings(): readonly Entry[] {
  const describe = ({ model, parameters = model.parameters }: Entry): string => {
    const values = Object.entries(parameters ?? {}).filter(([, value]) => typeof value !== "boolean");
    return canonical([model.protocol.name, values, listMarked(model).map(({ name }) => name)]);
  };
  const suited = catalogue.filter(({ model, scenario }) => suitsAllEpochs(model, scenario));
  const marked = suited.filter(({ model }) => listMarked(model).length > 0);
  return [...new Map(marked.map((entry) => [describe(entry), entry])).values()];
}

test.each(listSettings().map((entry) => [entry.id, entry] as const))("the marks are true in %s", (_id, entry) => {
  const { model, parameters = model.parameters, scenario } = entry;
  expect(() => testOwnMarks(copyWith(model, { parameters }), { ...scenario, bounds: {} })).not.toThrow();
});

test("a claim that compares terms with those of the first logs gets no yes if these are above 0", () => {
  // No entry of the catalogue has this claim with such logs, and parameters that a user sets are not trusted.
  const ask = (term: number): readonly string[] => {
    const model = raftProductionModelWith({ preVote: true, log: { 1: { term, index: 1 } } });
    return listYeses(searchGraph({ ...model, claims: [preVotesChangeNoTerm] }, pair));
  };
  expect(ask(2)).toEqual([]);
  expect(ask(0)).toEqual([preVotesChangeNoTerm.name]);
});

test("a false mark fails here", () => {
  const isNear = always(
    "the epochs are near",
    ({ processes: [first, second] }) => Math.abs((first!.leadership.epoch ?? 0) - (second!.leadership.epoch ?? 0)) < 9,
    marks,
  );
  const run = (): unknown => testMarks(anyModel(raftModel), partition, [isNear]);
  expect(run).toThrow(expect.objectContaining({ code: expect.stringMatching(/-claim$/) as string }) as Error);
});
