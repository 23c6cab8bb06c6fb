import { expect, test } from "vitest";
import { bothWays, type Scenario } from "../checker/index.ts";
import { findCrisis, namedCrises, scenarioOf } from "./crises.ts";
import { findMissingFault } from "./missing-fault.ts";
import { registry } from "./registry.ts";

const { model } = registry["lease"]!;

function findOption(name: string, changes: Partial<Scenario>, assumedRestarts = 0): string | undefined {
  const crisis = findCrisis(name);
  const scenario = scenarioOf(crisis, { model, nodes: changes.nodes, changes });
  return findMissingFault(crisis, scenario, model, assumedRestarts)?.option;
}

/** Reads pairs such as `12 23`. */
const linksOf = (text: string): [number, number][] => text.split(" ").map(([from, to]) => [Number(from), Number(to)]);

test("Without options, every crisis has its fault", () => {
  expect(namedCrises.filter(({ name }) => findOption(name, {}) !== undefined)).toEqual([]);
});

test.each<[string, Partial<Scenario>, string]>([
  ["leader crash", { crashes: 0 }, "--crashes"],
  ["leader crash", { crashing: [1] }, "--crashing"],
  ["store crash", { crashing: [2, 3] }, "--crashing"],
  ["crash and return", { restarts: 0 }, "--restarts"],
  ["amnesia", { amnesia: 0 }, "--amnesia"],
  ["lost message", { losses: 0 }, "--losses"],
  ["duplicated message", { duplicates: 0 }, "--duplicates"],
  ["reordered messages", { network: "fifo" }, "--network"],
  ["slow network", { network: "fifo", timing: "timely", start: "staggered" }, "--timing"],
  ["partition", { partitions: 0 }, "--partitions"],
  ["torn step", { tornSteps: 0 }, "--torn-steps"],
  ["lost write", { lostWrites: 0 }, "--lost-writes"],
  ["paused process", { missedTicks: 0 }, "--missed-ticks"],
  ["fast clock", { extraTicks: 0 }, "--extra-ticks"],
  ["late messages", { lateTicks: 0 }, "--late-ticks"],
  ["missing link", { links: bothWays(linksOf("12 13 23")) }, "--links"],
  ["missing link", { links: linksOf("12 23 31") }, "--links"],
  ["missing link", { nodes: 2 }, "--nodes"],
  ["crash and partition", { partitions: 0 }, "--partitions"],
])("%s lacks its fault with %j", (name, changes, option) => {
  expect(findOption(name, changes)).toBe(option);
});

test.each<[string, Partial<Scenario>]>([
  ["store crash", { crashing: [1, 2] }],
  ["crash and return", { crashing: [2, 3] }],
  ["slow network", { network: "fifo" }],
  ["torn step", { restarts: 0 }],
  ["lost message", { losses: 0, network: "duplicating", timing: "asynchronous" }],
  ["paused process", { missedTicks: 0, timing: "asynchronous" }],
  ["missing link", { links: bothWays(linksOf("12 23")) }],
])("%s keeps its fault with %j", (name, changes) => {
  expect(findOption(name, changes)).toBeUndefined();
});

test.each<[string, Partial<Scenario>, boolean]>([
  ["crash and return", { restarts: 0 }, true],
  ["crash and return", { crashes: 0, restarts: 0 }, false],
  ["crash and partition", { partitions: 0 }, true],
  ["crash and partition", { crashes: 0, restarts: 0 }, true],
  ["amnesia", { amnesia: 0 }, true],
  ["torn step", { tornSteps: 0 }, true],
  ["lost write", { lostWrites: 0 }, true],
  ["slow network", { timing: "timely", network: "unordered" }, true],
  ["slow network", { timing: "timely", network: "fifo" }, false],
  ["missing link", { links: linksOf("12 23 31") }, true],
  ["missing link", { nodes: 2 }, false],
  ["failing link", { partitions: 0 }, false],
  ["lost message", { losses: 0, crashes: 1 }, false],
  ["store crash", { crashing: [2, 3] }, false],
  ["leader crash", { crashing: [1] }, false],
])("%s with %j keeps a part of its faults: %s", (name, changes, keepsPart) => {
  const crisis = findCrisis(name);
  const scenario = scenarioOf(crisis, { model, nodes: changes.nodes, changes });
  expect(findMissingFault(crisis, scenario, model)!.isPartOfCrisis === true).toBe(keepsPart);
});

test("A store does not stop for good if every crash is assumed to end with a restart", () => {
  expect(findOption("store crash", { restarts: 1 }, 1)).toBe("--restarts");
  expect(findOption("store crash", { restarts: 1, crashes: 2 }, 1)).toBeUndefined();
  expect(findOption("store crash", { restarts: 1 })).toBeUndefined();
});
