import { expect, test } from "vitest";
import { amnesia, calm, crises, reorderedMessages, slowNetwork } from "../../spec/crisis.ts";
import { calmScenario, hazards } from "../checker/index.ts";
import { recoveryScenarioOf, scenarioOf } from "./crises.ts";

test.each(crises)("the scenario of “$name” holds the hazards of that crisis and no others", (crisis) => {
  expect(new Set(hazards(scenarioOf(crisis)))).toEqual(new Set(crisis.hazards));
});

test("a crisis happens once, to three processes", () => {
  expect(scenarioOf(calm)).toEqual(calmScenario);
  expect(scenarioOf(amnesia)).toEqual({ ...calmScenario, crashes: 1, amnesia: 1 });
  expect(scenarioOf(reorderedMessages)).toEqual({ ...calmScenario, network: "unordered" });
});

test("a slow network is duplicating and asynchronous, without budgets", () => {
  expect(scenarioOf(slowNetwork)).toEqual({ ...calmScenario, network: "duplicating", timing: "asynchronous" });
});

test("recovery from a slow network is decided without lost or repeated messages, from others as they are", () => {
  expect(recoveryScenarioOf(slowNetwork)).toEqual({ ...calmScenario, network: "unordered", timing: "asynchronous" });
  for (const crisis of crises.filter((one) => one !== slowNetwork)) {
    expect(recoveryScenarioOf(crisis)).toEqual(scenarioOf(crisis));
  }
});
