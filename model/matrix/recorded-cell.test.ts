// @module-tag long
// @module-tag gate
import { expect, test } from "vitest";
import { findCrisis, scenarioOf } from "../catalogue/crises.ts";
import { catalogue } from "../catalogue/index.ts";
import { registry } from "../catalogue/registry.ts";
import { finish } from "../checker/explore/explore.ts";
import { type Decision, exploring, judge } from "../checker/index.ts";
import { listFalsePasses, listWeakerAnswers } from "../cli/test/fixtures/pages.ts";
import { decideWithCell } from "./recorded-cell.ts";

/** The decision for a cell, if the planner gives up at once. */
function decideAlone(id: string, stopped: Decision["stopped"] = "states"): Decision {
  const cell = catalogue.find((entry) => entry.id === id)!;
  const { model, bounds } = registry[cell.algorithm]!;
  const scenario = { ...scenarioOf(findCrisis(cell.crisis!), { model }), bounds };
  const claims = model.claims.map(({ name }) => name);
  const question = { cell, model, scenario, claims, isRecovery: false, options: { parameters: model.parameters } };
  const decision = finish(
    decideWithCell(question, function* () {
      return { ...(yield* exploring(model, scenario, { maxStates: 2, findsGrowth: false })), stopped };
    }),
  );
  expect(listWeakerAnswers(cell, decision)).toEqual([]);
  expect(listFalsePasses(cell, decision)).toEqual([]);
  return decision;
}

test.each(["lease, partition", "record-lease, lost message"])("The cell %s closes an unfinished decision", (id) => {
  const decision = decideAlone(id);
  expect(judge(decision).outcome).toBe("passed");
  expect(decision.trial?.recorded?.exhaustive).toBe(true);
});

test("An interrupted decision gets the verdicts of a cell that came first, and is no pass", () => {
  expect(judge(decideAlone("lease, partition", "interrupted")).outcome).toBe("open");
});

test("A counterexample of a search with relative epochs is taken again with real ones", () => {
  const { trial } = decideAlone("raft, missing link");
  expect(trial?.refutations).toMatchObject([{ relativeEpochs: false, verdicts: [{ claim: "at most one leads" }] }]);
});

test("What holds within bounds in which no leader is replaced stays undecided", () => {
  const { verdicts } = decideAlone("synod, partition");
  expect(verdicts.find(({ claim }) => claim === "agreement")?.verdict).toBe("undecided");
});
