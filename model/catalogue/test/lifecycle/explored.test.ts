/** Explores every state of the lifecycle. Also changes lines of it, to see that each claim can fail. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import * as lifecycle from "../../../../impl/hosts/lifecycle.ts";
import { calmScenario, explore, type Scenario } from "../../../checker/index.ts";
import { exploreNaively } from "../../../checker/test/naive/explore.ts";
import { patched, type Replacement } from "../../../museum/patch.ts";
import { moduleOf } from "../../../museum/sources.ts";
import { anyModel } from "../../registry.ts";
import { createLifecycleModel } from "./claims.ts";

const file = "impl/hosts/lifecycle.ts";
const source = readFileSync(join(import.meta.dirname, "..", "..", "..", "..", file), "utf8");
const scenario: Scenario = { ...calmScenario, nodes: 1, timing: "asynchronous" };

function expectAllClaims(
  works: number,
  calls: number,
  counts: { readonly states: number; readonly transitions: number },
): void {
  const model = anyModel(createLifecycleModel(lifecycle, works, calls));
  const found = explore(model, scenario);
  expect(found.verdicts.filter(({ verdict }) => verdict !== "holds").map(({ claim }) => claim)).toEqual([]);
  const decided = found.verdicts.map(({ claim }) => claim);
  expect(decided).toEqual(expect.arrayContaining(model.claims.flatMap(({ name, witness }) => [name, witness!.name])));
  const { states, transitions, exhaustive } = found;
  expect({ states, transitions, exhaustive }).toEqual({ ...counts, exhaustive: true });
  expect(exploreNaively(model, scenario)).toMatchObject(counts);
}

describe("every claim holds and has its witness, and the naive explorer counts the same states", () => {
  test("with one work and two calls", { tags: ["long", "gate"] }, () =>
    expectAllClaims(1, 2, { states: 2_700, transitions: 67_500 }),
  );
  test("with two works and one call", { tags: "long" }, () =>
    expectAllClaims(2, 1, { states: 8_297, transitions: 232_316 }),
  );
});

test("the delay doubles with each failure, and is longest after the last one that is counted", () => {
  const delays = Array.from({ length: lifecycle.mostFailures }, (_, index) => lifecycle.computeRestMs(index + 1));
  expect(delays).toEqual([1_000, 2_000, 4_000, 8_000, 16_000, 30_000]);
});

/** A mistake, the first words of the claim that detects it, and the change of the reducer. */
const mistakes: readonly (readonly [name: string, claim: string, ...change: Replacement])[] = [
  [
    "a leader ignores the switch",
    "a process that may not",
    'react({ ...life, mayLead: false }, { type: "resign" })',
    "[{ ...life, mayLead: false }]",
  ],
  ["a follower ignores the switch", "a process that may not", "!life.mayLead || life.isResting", "life.isResting"],
  ["a lead that comes too late is kept", "a process that may not", 'life.lead === "idle" && !life.mayLead', "false"],
  ["the switch stays off", "a process competes", "...life, mayLead: true,", "...life,"],
  ["the time of warming up counts as a vacancy", "a time without", '(timer === "vacancy" && isAllowed)', "false"],
  [
    "a process that may not lead reports no vacancy",
    "a time without",
    'life.vacancy === "begun" &&',
    'life.vacancy === "begun" && life.mayLead &&',
  ],
  ["a draining process calls itself", "a call goes", '=== "reigning") return routeIn', '!== "none") return routeIn'],
  ["a call overtakes the work", "a call goes", '? "self" : "wait"', '? "self" : "self"'],
  ["a call waits for stuck work", "a call goes", 'return "stuck";', 'return "wait";'],
  ["a dead predecessor is called", "a call goes", 'life.other === "known" ?', 'life.other !== "none" ?'],
  ["a live namesake is never called", "a call goes", '{ ...life, other: "known" }', "life"],
  ["a lost leader is still called", "a call goes", '["elected", "vacant", "absent"]', '["elected", "absent"]'],
  ["nothing waits for calls", "local calls", "if (life.abortedCalls > 0) return [life];", ""],
  ["calls of an earlier reign are forgotten", "local calls", "life.abortedCalls + life.liveCalls", "life.liveCalls"],
  ["a later call shares the limit of the first", "local calls", "hasAbortedRun || hasAbortedCall", "hasAbortedRun"],
  ["a stuck call is not reported", "local calls", ', { type: "report", what: "stuck call" }', ""],
  ["calls have no limit", "close waits", " || life.abortedCalls > 0", ""],
  ["a stuck call is awaited for ever", "close waits", "{ ...before, abortedCalls: 0 }", "before"],
  ["the lead is given back at once", "the lead is kept", 'if (life.runs.includes("stopping")) return [life];', ""],
  [
    "close waits only if the process still leads",
    "the lead is kept",
    'if (life.runs.includes("stopping")) return',
    'if (life.runs.includes("stopping") && life.lead !== "none") return',
  ],
  ["a second work shares the limit of the first", "the lead is kept", ' || (timer === "grace" && hasAborted)', ""],
  ["an expired limit is not reported", "the lead is kept", ', { type: "report", what: "stuck" }', ""],
  ["a closing process begins a reign", "no work starts", 'life.stage === "open" ? "idle" : "draining"', '"idle"'],
  ["a run does not wait for the last one", "work runs once", 'runs[work] !== "ready"', 'runs[work] === "running"'],
  ["work that has returned never runs again", "work runs once", 'run === "done" ? "ready" : run', "run"],
  [
    "a reign outlasts the lead",
    "a reign ends",
    'return endReign({ ...life, vacancy: "none" }, "none", event.type === "absent" ? "stopped" : "replaced");',
    'return [{ ...life, vacancy: "none" }];',
  ],
  ["there is no delay", "a failure is", "isResting: true }", "isResting: false }"],
  ["the delay does not grow", "a failure is", "life.failures + 1", "1"],
  ["stuck work does not matter", "a process with stuck", " || (isStuck(life) && !life.hasPassed)", ""],
  ["a process with stuck work keeps the lead", "a process with stuck", "offer: isStuck(life) &&", "offer: false &&"],
  [
    "a process with stuck work never leads",
    "a process competes",
    "(isStuck(life) && !life.hasPassed);",
    "isStuck(life);",
  ],
  ["one wait is enough for good", "a process with stuck", "life : { ...life, hasPassed: false }", "life : life"],
  [
    "a reign continues without its stuck work",
    "a process with stuck",
    'life.lead === "reigning" ? endReign(stuck, "draining", "work-stuck") : [stuck]',
    "[stuck]",
  ],
  ["a process abstains for good", "a process competes", "abstains(before) !== abstains(after)", "abstains(after)"],
  ["an idle process keeps the lead", "a lead without", 'decline: life.lead === "idle"', "decline: false"],
  ["work has no limit", "close waits", 'grace: life.runs.includes("stopping")', "grace: false"],
  ["the delay outlasts close", "no timer", '{ ...newLife, stage: "closed" }', '{ ...life, stage: "closed" }'],
  ["a vacancy is reported again and again", "a time without", 'vacancy: "reported" }', 'vacancy: "begun" }'],
  ["a vacancy is not noticed", "a time without", '=== "none" ? "begun" :', '=== "none" ? "none" :'],
];

describe("a planted mistake is detected", { tags: "long" }, () => {
  test.each(mistakes)("%s", async (mistake, words, ...change) => {
    const wrong = await moduleOf<typeof lifecycle>(patched(source, [change], file), file);
    // To save time, each search has only the works or the calls that it needs.
    const model = anyModel(
      mistake.includes("call") ? createLifecycleModel(wrong, 1, 2) : createLifecycleModel(wrong, 2, 0),
    );
    const { name } = model.claims.find((claim) => claim.name.startsWith(words))!;
    const { verdicts } = explore(model, scenario, { claims: [name] });
    expect(verdicts.find(({ claim }) => claim === name)).toMatchObject({ verdict: "violated" });
  });
});

test("each claim has a planted mistake", () => {
  const { claims } = createLifecycleModel(lifecycle, 1);
  expect(claims.filter(({ name }) => !mistakes.some(([, words]) => name.startsWith(words)))).toEqual([]);
});
