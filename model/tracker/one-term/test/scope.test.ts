// @module-tag long
/** How far the pipeline takes a yes. Its first search and its hunt are cut short, since they would hide a false one. */
import { beforeAll, expect, test } from "vitest";
import type { Model } from "../../../../spec/model.ts";
import { type DecideOptions, decide, type Scenario } from "../../../checker/index.ts";
import { slow } from "./ask.ts";
import { halfIsEnough, offer, trackAuction } from "./auction.ts";

/** The verdict on the first claim, and whether the search for one term has given it. */
function judge(model: Model, faults: Partial<Scenario>, options: DecideOptions = {}): readonly [string, boolean] {
  const budget = { first: 1, moves: 0, longMoves: 0 };
  const { verdicts } = decide(
    model,
    { ...slow, ...faults },
    { budget, traces: false, findsDeadEnd: false, ...options },
  );
  const { verdict, decidedBy } = verdicts.find(({ claim }) => claim === model.claims[0]!.name)!;
  return [verdict, decidedBy === "one term"];
}

/** With enough states to find a leader, which the yes needs as its witness. */
function expectYes(model: Model, faults: Partial<Scenario> = {}): void {
  expect(judge(model, faults, { budget: { first: 2_000, moves: 0 } })).toEqual(["holds", true]);
}

const violated = ["violated", false];

let auction: Model;
beforeAll(async () => {
  auction = await trackAuction({ model: "bounds: { term: (state) => state.term }" });
});

test.for<Partial<Scenario>>([
  {},
  { crashes: 3, restarts: 3, tornSteps: 2 },
  { network: "duplicating" },
  { partitions: 2, losses: 2 },
])("a yes covers %j", (faults) => {
  expectYes(auction, faults);
});

test.for<Partial<Scenario>>([
  { crashes: 1, amnesia: 1 },
  { crashes: 1, restarts: 1, lostWrites: 1 },
])("a yes does not cover %j, in which a voter chooses twice", (faults) => {
  expect(judge(auction, faults)).toEqual(violated);
});

test("the bounds of a user get a search within them", () => {
  expect(judge(auction, { bounds: { term: 1 } })).toEqual(["holds within bounds", false]);
});

test("a yes for three processes does not cover four", async () => {
  const model = await trackAuction({ rules: halfIsEnough });
  expectYes(model);
  expect(judge(model, { nodes: 4 })).toEqual(violated);
  // In a cell of a table, the yes comes before the hunt, which must still try four processes.
  expect(judge(model, {}, { triesMoreProcesses: true, effort: "glance", budget: { moves: 100_000 } })).toEqual(
    violated,
  );
});

test("a yes is for the parameters of its question", async () => {
  const rules = "isFree: (own, at) => own.choice === null || !at.parameters";
  const model = await trackAuction({ rules, model: "parameters: true" });
  expectYes(model);
  expect(judge(model, {}, { parameters: false })).toEqual(violated);
});

test("a stronger claim with the name of the ready-made one gets no yes", async () => {
  const claims = "always('one leader per epoch', (world) => world.processes.filter(leads).length <= 1)";
  expect(judge(await trackAuction({ claims }), {})).toEqual(violated);
});

test("a yes is for the requests that the model offers", async () => {
  const rules = "wait: (own) => [own], grab: crown";
  expectYes(await trackAuction({ rules, model: offer("wait") }), { requests: 2 });
  expect(judge(await trackAuction({ rules, model: offer("wait", "grab") }), { requests: 2 })).toEqual(violated);
});
