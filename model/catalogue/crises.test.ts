import { expect, test } from "vitest";
import { amnesia, calm, crises, reorderedMessages, slowNetwork } from "../../spec/crisis.ts";
import { calmScenario, hazards } from "../checker/index.ts";
import { allCrises, findCrisis, isIncludedIn, scenarioOf } from "./crises.ts";
import { registry } from "./registry.ts";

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
  expect(scenarioOf(slowNetwork, { isForRecovery: true })).toEqual({
    ...calmScenario,
    network: "unordered",
    timing: "asynchronous",
  });
  for (const crisis of crises.filter((one) => one !== slowNetwork)) {
    expect(scenarioOf(crisis, { isForRecovery: true })).toEqual(scenarioOf(crisis));
  }
});

test("a pause outlasts the longest timer, and the crash of a leader spares the store", () => {
  const fitTo = (algorithm: string, crisis: string): unknown =>
    scenarioOf(findCrisis(crisis), { model: registry[algorithm]!.model });
  expect(fitTo("lease", "paused process")).toEqual({ ...calmScenario, missedTicks: 7 });
  expect(fitTo("raft", "paused process")).toEqual({ ...calmScenario, missedTicks: 5 });
  expect(fitTo("lease", "leader crash")).toEqual({ ...calmScenario, crashes: 1, crashing: [2, 3] });
  expect(fitTo("lease", "store crash")).toEqual({ ...calmScenario, crashes: 1, crashing: [1] });
  expect(fitTo("raft", "leader crash")).toEqual({ ...calmScenario, crashes: 1 });
});

test.each([
  ["leader crash", "calm"],
  ["torn step", "calm, leader crash, crash and return, store crash"],
  ["missing link", ""],
  [
    "slow network",
    "calm, lost message, duplicated message, reordered messages, partition, paused process, fast clock, missing link, late messages",
  ],
])("the crises that “%s” includes", (harsher, milder) => {
  const included = allCrises.filter((crisis) => isIncludedIn(crisis, findCrisis(harsher)));
  expect(included.map(({ name }) => name).join(", ")).toBe(milder);
});
