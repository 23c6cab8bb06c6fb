import { expect, test } from "vitest";
import type { Model } from "../../../spec/model.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Subject } from "../load/subject.ts";
import { parsed } from "./options.ts";
import { boundOptions, budgetOptions, scenarioFrom, scenarioInWords, scenarioOptions } from "./scenario.ts";

const options = { ...scenarioOptions, ...budgetOptions, ...boundOptions };
const subject: Subject = {
  name: "toy",
  isBuiltIn: false,
  title: "",
  line: "",
  bounds: { term: 2 },
  model: { bounds: { term: () => 0 } } as unknown as Model,
};
const scenario = (...args: readonly string[]): Scenario =>
  scenarioFrom(parsed("check", options, 0, args).given, subject);

test("without options the scenario is calm, with the built-in bounds", () => {
  expect(scenario()).toEqual({ ...calmScenario, bounds: { term: 2 } });
});

test("a crisis sets the defaults, and other options override them", () => {
  expect(
    scenario("--crisis", "crash-and-return", "--nodes", "2", "--restarts", "0", "--timing", "asynchronous"),
  ).toEqual({
    ...calmScenario,
    nodes: 2,
    crashes: 1,
    timing: "asynchronous",
    bounds: { term: 2 },
  });
});

test("every option sets its field of the scenario", () => {
  const numbers = Object.keys(budgetOptions).flatMap((name, i) => [`--${name}`, `${i + 1}`]);
  expect(
    scenario(...numbers, "--network", "set", "--links", "1-2,3:2", "--start", "staggered", "--cut-messages", "wait"),
  ).toEqual({
    ...calmScenario,
    network: "set",
    links: [
      [1, 2],
      [2, 1],
      [3, 2],
    ],
    start: "staggered",
    cutMessages: "wait",
    crashes: 1,
    restarts: 2,
    amnesia: 3,
    losses: 4,
    duplicates: 5,
    partitions: 6,
    missedTicks: 7,
    extraTicks: 8,
    tornSteps: 9,
    lostWrites: 10,
    requests: 11,
    lateTicks: 12,
    bounds: { term: 2 },
  });
});

test("a bound overrides the built-in one, and `none` removes it", () => {
  expect(scenario("--bound", "term=3", "--bound", "depth=9").bounds).toEqual({ term: 3, depth: 9 });
  expect(scenario("--bound", "term=none").bounds).toEqual({});
});

test("an unknown bound, or one that is not a number, is refused", () => {
  expect(() => scenario("--bound", "tern=3")).toThrow(
    "toy has no bound “tern”\nDid you mean term? The bounds of toy: term, inflight, depth.",
  );
  expect(() => scenario("--bound", "term=-3")).toThrow("--bound term is “-3”, which is less than 0");
});

test("a scenario is printed in words", () => {
  expect(scenarioInWords(calmScenario)).toEqual([
    "3 processes, fifo network, timely timers, started together",
    "no faults",
  ]);
  expect(
    scenarioInWords({ ...calmScenario, nodes: 1, crashes: 1, losses: 2, start: "staggered", bounds: { term: 2 } }),
  ).toEqual([
    "1 process, fifo network, timely timers, starting one by one",
    "at most 1 crash and 2 lost messages",
    "bounds: term ≤ 2",
  ]);
  expect(scenarioInWords({ ...calmScenario, partitions: 1, lateTicks: 2, cutMessages: "wait" }).slice(1)).toEqual([
    "at most 1 partition and 2 ticks that pass while messages are in flight",
    "messages on a cut link may wait until the partition has healed",
  ]);
  expect(scenarioInWords({ ...calmScenario, network: "duplicating" })[1]).toBe(
    "any message may be lost, repeated or overtaken",
  );
});
