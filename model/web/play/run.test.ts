import { describe, expect, test } from "vitest";
import { createMemoryCluster } from "../../../impl/hosts/memory/index.ts";
import { pinned, pinnedRecoveries } from "../../catalogue/pins.ts";
import { registry } from "../../catalogue/registry.ts";
import { asRun } from "../../cli/cluster/as-run.ts";
import { journalOf, journalsOf, ordered } from "../../cli/cluster/validate.ts";
import { mapOf } from "../../matrix/map.ts";
import { addressOf, codesOf, firstSetting, open } from "./address.ts";
import { fitSetting, refitSetting, type Setting } from "./game.ts";
import { openGiven } from "./given.ts";
import { lookAhead } from "./lookahead.ts";
import { leadersIn } from "./ordinary.ts";
import { findIn, type Report } from "./question.ts";
import { begin, beginAtStart, ordinaryFrom, take } from "./run.ts";
import { toldApart } from "./words.ts";

function answer(setting: Setting): Report {
  return [...lookAhead({ setting, codes: null, maxStates: 300_000, about: "steps", claims: [toldApart] })].at(-1)!;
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
});

test.each([
  ["bully/partion/3", "There is no fault “partion” here. Did you mean “partition”?"],
  ["bully/partition+none/3", "There is no fault “none”"],
  ["raft/store-crash/3", "There is no fault “store-crash”"],
  ["bully/partition/12", "1 to 9 processes, not “12”"],
  ["bully/partition/3/d1-2", "“d1-2” is no list of steps"],
  ["bully/partition/3/0!d1-2@x", "is no list of steps"],
  ["bully/partition/3/7!d1-2", "There is no initial state 7"],
  ["bully/partition/3/0!d1-2@5", "It names step 5"],
  ["bully/partition/3/0!d1-2~2", "It names step 2"],
  ["bully/partition/3/0!/more", "“more” is no object of JSON"],
  ['bully/partition/3/0!/{"loses":1}', "loses"],
  ["raft/amnesia/3/?one-vote-per-turn", "Did you mean “one-vote-per-term”?"],
])("The mistyped address %s is not changed silently", (address, message) => {
  const { run, problem } = open(address);
  expect(problem).toContain(message);
  expect(run.game.setting).toEqual(firstSetting);
});

test("An address keeps a loop, and a claim about infinite runs", () => {
  const address = "lelann/leader-crash/3/0!c3.x1-3.d2-1.x1-3.d3-2.d2-1.x1-3~7@1?one-leads-for-good";
  const { run, claim, problem } = open(address);
  expect([run.loopFrom, claim, problem]).toEqual([7, "one leads for good", null]);
  expect(addressOf(run, claim)).toBe(address);
  expect(take(run, run.places[2]!).loopFrom).toBeUndefined();
});

test.each(["0!d1-2~1", "0!d1-2.d1-3~0"])("The run %s is shown without its loop, since it cannot repeat", (steps) => {
  const { run, claim, problem } = open(`bully/partition/3/${steps}?one-leads-for-good`);
  expect(problem).toContain("The address has a loop after step");
  expect([run.loopFrom, run.at > 0, claim]).toEqual([undefined, true, null]);
});

test("Faults are fitted to the algorithm in a typed address, and again when it changes", () => {
  const ofBully = open("bully/paused-process/3").run.game.setting;
  expect(ofBully.changes).toEqual({ missedTicks: 4 });
  expect(refitSetting(ofBully, "lease", 3).changes).toEqual({ missedTicks: 7 });
  const ofStore = fitSetting("record-lease", ["store-crash"], 3);
  expect(refitSetting(ofStore, "raft", 3)).toEqual({ algorithm: "raft", faults: ["leader-crash"], nodes: 3 });
  expect(refitSetting(fitSetting("raft", ["leader-crash"], 3), "lease", 4).changes).toEqual({ crashing: [2, 3, 4] });
  // The steps of a stored address belong to the faults that it had.
  expect(open("lease/paused-process/3/0!").run.game.scenario.missedTicks).toBe(3);
});

test("The worker finds the recorded shortest counterexamples", { tags: "long" }, () => {
  const map = mapOf(pinned, pinnedRecoveries);
  const found = ["bully", "lelann"].flatMap((algorithm) =>
    Object.entries(map[algorithm]!)
      .filter(([, { safety }]) => safety === "two")
      .map(([fault, { crisis, changes }]) => {
        const steps = pinnedRecoveries[`${algorithm}, ${crisis}`]!.stepsToTwo;
        const way = findIn(answer({ algorithm, faults: [fault], nodes: 3, changes }), toldApart)?.way;
        return [algorithm, fault, way?.codes.length, steps] as const;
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
