/** Several questions share one graph. A question gets a yes only from a graph that was asked the same, and has all its runs. */
import { expect, test } from "vitest";
import { alwaysEventually, type Claim, leadsTo, never, sometimes } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { World } from "../../../../spec/world.ts";
import { EpochGraphs, type GraphQuestion } from "../../decide/epoch-graphs.ts";
import { decide, type Scenario } from "../../index.ts";
import { checkModel } from "../../semantics/check-model.ts";
import { makeToy, pair, runaway, someoneIs, type Toy, withSteps } from "./toys.ts";

/** The second request makes process 2 a rebel. Process 1 leads, and ignores requests. */
const rebellious = withSteps(runaway, {
  request: (state, { self }) => [self === 1 ? state : { ...state, role: state.role === "idle" ? "asked" : "rebel" }],
});

function makeModel(...claims: readonly Claim<Toy>[]): Model {
  return checkModel({ ...makeToy(rebellious, ...claims), requests: () => [{ term: 0 }] }, "decide") as unknown as Model;
}

function ask(claim: Claim<Toy>, faults: Partial<Scenario> = {}, options: GraphQuestion["options"] = {}): GraphQuestion {
  const model = makeModel(claim);
  return { model, scenario: { ...pair, ...faults }, claims: model.claims, options };
}

function build(question: GraphQuestion, graphs = new EpochGraphs()): EpochGraphs {
  for (const _ of graphs.build(question, { states: 10_000, work: 10_000 }));
  return graphs;
}

/** Builds the graph for a question, and expects its yes. */
function buildFor(question: GraphQuestion, graphs = new EpochGraphs()): EpochGraphs {
  expect(listVerdicts(build(question, graphs), question)).toEqual(["holds"]);
  return graphs;
}

function listVerdicts(graphs: EpochGraphs, question: GraphQuestion): readonly string[] {
  return graphs.read(question)?.search.verdicts.map(({ verdict }) => verdict) ?? [];
}

const hasLeader = someoneIs("leader");
const noRebel = never<Toy>("a rebel", someoneIs("rebel"));

test("a graph answers for fewer requests, but not for more", () => {
  const graphs = buildFor(ask(noRebel, { requests: 1 }));
  expect(listVerdicts(graphs, ask(noRebel, { requests: 0 }))).toEqual(["holds"]);
  expect(listVerdicts(graphs, ask(noRebel, { requests: 2 }))).toEqual([]);
});

test("a graph does not answer for another fault", () => {
  const claim = alwaysEventually<Toy>("somebody leads", hasLeader);
  expect(listVerdicts(buildFor(ask(claim)), ask(claim, { crashes: 1 }))).toEqual([]);
});

test("a graph for a scenario with bounds has the runs beyond them", () => {
  const { search, rises } = buildFor(ask(noRebel, { bounds: { term: 1 } })).read(ask(noRebel))!;
  expect(search.scenario.bounds).toEqual({});
  expect(rises).toBe(true);
});

test("a claim is known by its kind and its predicate, and not by its name", () => {
  const graphs = buildFor(ask(noRebel));
  expect(listVerdicts(graphs, ask({ ...noRebel, name: "another name" }))).toEqual(["holds"]);
  expect(listVerdicts(graphs, ask({ ...noRebel, holds: hasLeader }))).toEqual([]);
  expect(listVerdicts(graphs, ask({ ...noRebel, kind: "always" }))).toEqual([]);
});

test("a leadsTo does not get the yes of one with another condition", () => {
  const isRebel = someoneIs("rebel");
  const graphs = buildFor(ask(leadsTo<Toy>("a rebel follows", isRebel, isRebel)));
  expect(listVerdicts(graphs, ask(leadsTo<Toy>("a rebel follows", hasLeader, isRebel)))).toEqual([]);
});

test("a claim does not get the yes of one that assumes more fairness", () => {
  const isWhole = ({ partitioned }: World<Toy>): boolean => !partitioned;
  const healing = alwaysEventually<Toy>("it heals", isWhole, { fairness: { healing: "weak" } });
  const lasting = alwaysEventually<Toy>("it heals", isWhole, { fairness: { healing: "none" } });
  const graphs = buildFor(ask(healing, { partitions: 1 }));
  expect(listVerdicts(graphs, ask(lasting, { partitions: 1 }))).toEqual([]);
  expect(listVerdicts(graphs, ask(healing, { partitions: 1 }, { fairness: { healing: "none" } }))).toEqual([]);
});

test("claims that share a method which reads `this` get no yes", () => {
  const method = {
    holds(this: Claim<Toy>, world: World<Toy>): boolean {
      return someoneIs(this.name)(world);
    },
  };
  const [rebel, leader] = ["rebel", "leader"].map((name) => ask({ ...noRebel, ...method, name }));
  const graphs = build(rebel!);
  expect(listVerdicts(graphs, leader!)).toEqual([]);
});

test("a graph also has the claims that are expected later", () => {
  const leads = alwaysEventually<Toy>("somebody leads", hasLeader);
  const noLeader = never<Toy>("a leader", hasLeader);
  const graphs = buildFor(ask(noRebel), new EpochGraphs().expect(makeModel(leads, noLeader)));
  expect(listVerdicts(graphs, ask(leads))).toEqual(["holds"]);
  expect(listVerdicts(graphs, ask(noLeader))).toEqual([]);
});

test("the yes to a `sometimes` says that it never happens", () => {
  const canRebel = sometimes<Toy>("a rebel is possible", someoneIs("rebel"));
  const model = makeModel(noRebel, canRebel);
  const question = { model, scenario: pair, claims: model.claims, options: {} };
  const graphs = build(question);
  expect(listVerdicts(graphs, question)).toEqual(["holds", "violated"]);
});

test("the planner finds the bug that needs more requests than the graph had", () => {
  const model = { ...makeToy(rebellious, noRebel), requests: () => [{ term: 0 }] };
  const graphs = new EpochGraphs();
  const judge = (requests: number): string => decide(model, { ...pair, requests }, { graphs }).verdicts[0]!.verdict;
  expect([judge(1), judge(2)]).toEqual(["holds", "violated"]);
});
