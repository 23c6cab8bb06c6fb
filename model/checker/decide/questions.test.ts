import { expect, test } from "vitest";
import { anyModel, registry } from "../../catalogue/registry.ts";
import { calmScenario, type DecideOptions, type Scenario } from "../index.ts";
import { openFault, tickBudgets } from "./open-fault.ts";
import { listRungs } from "./questions.ts";

const silent = anyModel({ ...registry["bully"]!.model });
const asking = { ...silent, requests: () => ["go"] };

function listRequired(model: typeof silent, faults: Partial<Scenario>, options: DecideOptions): readonly number[] {
  const rungs = listRungs(model, { ...calmScenario, ...faults }, options);
  return rungs.filter(({ isRequired }) => isRequired).map(({ scenario }) => scenario.requests);
}

test.each(tickBudgets)("Every fault that lasts some ticks gets the same other lengths: %s", (budget) => {
  const rungs = listRungs(silent, { ...calmScenario, [budget]: 5 }, { fault: openFault(budget, 3) });
  expect(rungs.map(({ scenario }) => scenario[budget])).toEqual([5, 21, 75]);
});

test("Requests are tried alone, in the longer faults, and among more processes", () => {
  const options = { fault: openFault("missedTicks", 3), triesMoreProcesses: true };
  const rungs = listRungs(asking, { ...calmScenario, missedTicks: 30 }, options);
  expect(rungs.map(({ scenario: { nodes, missedTicks, requests } }) => `${nodes}/${missedTicks}/${requests}`)).toEqual([
    ...["3/30/0", "3/30/1", "3/30/2", "3/30/3"],
    ...["3/75/1", "4/30/1", "5/30/1"],
  ]);
});

test("A pass needs the first request, unless the user has set their number", () => {
  expect(listRequired(asking, {}, {})).toEqual([0, 1]);
  expect(listRequired(asking, {}, { triesRequests: false })).toEqual([0]);
  expect(listRequired(asking, { requests: 2 }, {})).toEqual([2]);
  expect(listRequired(silent, {}, {})).toEqual([0]);
});

test("What the user has set stays", () => {
  const scenario = { ...calmScenario, nodes: 4, missedTicks: 4, requests: 1 };
  expect(listRungs(asking, scenario, { triesMoreProcesses: true })).toMatchObject([{ scenario }]);
});
