import { describe, expect, test } from "vitest";
import { createMemoryCluster } from "../../../impl/hosts/memory/index.ts";
import { pinned, pinnedRecoveries } from "../../catalogue/pins.ts";
import { registry } from "../../catalogue/registry.ts";
import { asRun } from "../../cli/cluster/as-run.ts";
import { journalOf, journalsOf, ordered } from "../../cli/cluster/validate.ts";
import { mapOf } from "../../matrix/map.ts";
import { addressOf, codesOf, open } from "./address.ts";
import type { Setting } from "./game.ts";
import { openGiven } from "./given.ts";
import { lookAhead, type Report } from "./lookahead.ts";
import { leadersIn } from "./ordinary.ts";
import { begin, beginAtStart, ordinaryFrom, take } from "./run.ts";

function answer(setting: Setting): Report {
  const run = beginAtStart(setting);
  const reports = [...lookAhead({ id: 1, setting, codes: codesOf(run), maxStates: 300_000, about: "beginning" })];
  return reports.at(-1)!;
}

test.each(Object.keys(registry))("%s: an address opens the run that it was made from", (algorithm) => {
  for (const fault of ["crash-and-return", "lost-message"]) {
    const begun = begin({ algorithm, faults: [fault], nodes: 3 });
    const run = take(begun, ...ordinaryFrom(begun).slice(0, 20));
    const address = addressOf({ ...run, at: Math.floor(run.at / 2) });
    const { run: same, problem } = open(address);
    expect(problem).toBeNull();
    expect(addressOf(same)).toBe(address);
    expect(codesOf(same)).toEqual(codesOf(run));
  }
});

test("An address can name a claim, with or without steps", () => {
  const address = "bully/lost-message/3/0!d1-2.d3-1@0?at-most-one-leads";
  const { run, claim, problem } = open(address);
  expect({ claim, problem }).toEqual({ claim: "at most one leads", problem: null });
  expect(addressOf(run, claim!)).toBe(address);
  const sought = open("bully/lost-message/3/?at-most-one-leads");
  expect(sought).toMatchObject({ run: { places: { length: 1 } }, claim, problem: null });
  expect(open("bully//3/0!d1-2?nonsense").problem).toContain("There is no claim “nonsense”");
  expect(open("bully//3/0!zz?at-most-one-leads").problem).toContain("Step 1 is not possible here");
});

test("An invalid address opens the start page, or the possible part of the run, and gives a message", () => {
  expect(open("")).toMatchObject({ run: { at: 8 }, problem: null });
  expect(open("buly").problem).toContain("There is no algorithm “buly”");
  expect(open("bully/partition/3/0.zz!").problem).toContain("Step 1 is not possible here");
  expect(open("bully//3/0!/{").problem).toContain("cannot be opened");
  expect(open('bully//3/0!/{"crashes":-1}').problem).toContain("cannot be opened");
  expect(open("bully/none/77").run.game.setting).toEqual({ algorithm: "bully", faults: [], nodes: 3 });
});

test("The worker finds the recorded shortest counterexamples", { tags: "long" }, () => {
  const map = mapOf(pinned, pinnedRecoveries);
  const found = ["bully", "lelann"].flatMap((algorithm) =>
    Object.entries(map[algorithm]!)
      .filter(([, { safety }]) => safety === "two")
      .map(([fault, { crisis, changes }]) => {
        const steps = pinnedRecoveries[`${algorithm}, ${crisis}`]!.stepsToTwo;
        const way = answer({ algorithm, faults: [fault], nodes: 3, changes }).found.find(
          ({ claim }) => claim === "epochs tell leaders apart",
        );
        return [algorithm, fault, way && way.codes.length - 1, steps] as const;
      }),
  );
  expect(found.length).toBeGreaterThan(10);
  expect(found.filter(([, , length, steps]) => length !== steps)).toEqual([]);
});

test("Let it run elects a leader with Itai and Rodeh, whose processes draw lots", () => {
  const begun = beginAtStart({ algorithm: "itai-rodeh", faults: ["calm"], nodes: 3 });
  const run = take(begun, ...ordinaryFrom(begun));
  expect(leadersIn(run.game.simulation.snapshot(run.places.at(-1)!))).toHaveLength(1);
});

describe("Logs of real hosts", () => {
  test.each(["bully", "raft"])("%s: every step can be played", (name) => {
    const { model } = registry[name]!;
    const cluster = createMemoryCluster({ algorithm: model, size: 3, seed: 1, lossPercent: 5 });
    cluster.advance(12);
    cluster.leaders[0]?.crash();
    cluster.advance(9);
    for (const process of cluster.processes) if (!process.isUp) process.restart();
    cluster.advance(9);
    const texts = cluster.processes.flatMap(({ logs }) => logs);
    const journals = journalsOf(texts.map((text, i) => journalOf(`log ${i}`, text, true)));
    const order = ordered(model, journals);
    if ("why" in order) throw new Error(order.why);
    const logged = asRun(order, journals);
    const { run, problem } = openGiven({ algorithm: name, ...logged });
    expect(problem).toBeNull();
    expect(run.places).toHaveLength(logged.steps.length + 1);
    expect(logged.steps.length).toBeGreaterThan(60);
  });
});
