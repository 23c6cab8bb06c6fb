// @module-tag long
// @module-tag gate
import { expect, test } from "vitest";
import { type Decision, decide, judge } from "../checker/index.ts";
import { listFalsePasses, listWeakerAnswers } from "../cli/test/fixtures/pages.ts";
import { findCrisis, scenarioOf } from "./crises.ts";
import { fitCommand, fitSafety } from "./fitted.ts";
import { catalogue, type Entry } from "./index.ts";
import { registry } from "./registry.ts";

const findCell = (id: string): Entry => catalogue.find((entry) => entry.id === id)!;

/** All other steps give up at once. */
const alone = {
  maxStates: 2,
  effort: "glance",
  testsBounds: true,
  triesRequests: false,
  budget: { moves: 0, longMoves: 0 },
} as const;

function decideAlone(id: string): Decision {
  const cell = findCell(id);
  const { model, bounds } = registry[cell.algorithm]!;
  const scenario = { ...scenarioOf(findCrisis(cell.crisis!), { model }), bounds };
  const { fitted } = fitCommand(cell, { scenario, claims: model.claims.map(({ name }) => name), isRecovery: false });
  const decision = decide(model, scenario, { ...alone, fitted });
  expect(listWeakerAnswers(cell, decision)).toEqual([]);
  expect(listFalsePasses(cell, decision)).toEqual([]);
  return decision;
}

test.each(["lease, partition", "record-lease, lost message"])("The cell %s closes an unfinished decision", (id) => {
  const decision = decideAlone(id);
  expect(judge(decision).outcome).toBe("passed");
  expect(decision.trial?.recorded?.exhaustive).toBe(true);
});

test("What holds within bounds in which no leader is replaced stays undecided", () => {
  const { verdicts } = decideAlone("synod, partition");
  expect(verdicts.find(({ claim }) => claim === "agreement")?.verdict).toBe("undecided");
});

test("What holds with a shorter fault than the given one does not count", () => {
  const cell = findCell("lease, paused process");
  const { model, scenario } = cell;
  const claims = ["at most one leads"];
  const fitted = { ...fitSafety(cell), scenario: { ...scenario, missedTicks: 1 } };
  expect(decide(model, fitted.scenario, { ...alone, claims, fitted }).verdicts[0]!.verdict).toMatch(/^holds/);
  const longer = { ...scenario, missedTicks: 2, bounds: {} };
  expect(decide(model, longer, { ...alone, claims, fitted }).verdicts[0]!.verdict).toBe("undecided");
});

test("A verdict of the page is no pass while the runs with a request are open", () => {
  const cell = findCell("lease, partition");
  const options = { ...alone, triesRequests: true, claims: ["at most one leads"], fitted: fitSafety(cell) };
  const decision = decide(cell.model, { ...cell.scenario, bounds: {} }, options);
  expect(judge(decision).reasons).toEqual(["requests"]);
});
