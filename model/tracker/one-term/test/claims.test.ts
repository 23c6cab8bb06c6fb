// @module-tag long
/** Claims about one process. All of them are in one file, and so share its graphs. */
import { beforeAll, describe, expect, test } from "vitest";
import { always, type Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Scenario } from "../../../checker/index.ts";
import { listViolated } from "../../test/tracked.ts";
import { askOneTerm, notAsked, rivals, slow, unconfirmed, yes } from "./ask.ts";
import { announcing, trackAuction } from "./auction.ts";

/** Vitest turns an imported name into a field of an object, so `leads` gets a name in the file. */
const top = `const isLeader = leads;
const isUp = (view) => view.status === "up";
const hasChosen = (view) => view.state.choice !== null;
const isFirstOrIdle = (view, i) => i === 0 || !leads(view);
function isFirstByArguments(view) { return !arguments[1] || !leads(view); }
const isFirstByRest = (...given) => !given[1] || !leads(given[0]);
const inWrapper = isFirstOrIdle.bind(null);
let count = 0;
const countLeader = (view) => !leads(view) || ++count < 2;
const clearCount = () => (count = 0) === 0;
const fewLead = ({ processes }) => processes.filter(isLeader).length < 2;
const allExist = ({ processes }) => processes.every((view) => view.process > 0);`;

/** A process also keeps the term of its last choice, but that is not on its disk. */
const rules = "fields: { choseIn: 0 }, choose: (own, choice) => ({ ...own, choice, choseIn: own.term })";

const forEach = (condition: string): string => `always("", ({ processes }) => processes.every((view) => ${condition}))`;

const kept: readonly string[] = [
  "epochsNeverGoBack((state) => state.term)",
  "monotone('', (view) => view.leadership.epoch ?? null)",
  "monotone('', ({ state }) => (state ? [state.term, state.choice === null ? 0 : 1] : null))",
  "everyStep('', ({ state: a }, { state: b }) => !a || !b || a.term < b.term || a.choice === null || a.choice === b.choice)",
  "everyStep('', (before, after) => !leads(after) || before.state.role !== 'idle')",
  forEach("!view.state || view.state.choseIn <= view.state.term"),
  forEach("!leads(view) || view.state.choice === view.process"),
  forEach("!leads(view) || view.cluster.processes.indexOf(view.process) < 2"),
  forEach("view.durable === undefined || view.durable.term === view.state.term"),
  "always('', (world) => world.processes.filter(isLeader).every(hasChosen))",
  "always('', function ({ processes: all }) { return !all.filter(isLeader).some((view) => view.state.term === 0); })",
  "always('', ({ processes }) => processes.filter(isLeader).every(hasChosen) && processes.filter(isLeader).every(isUp))",
  "always('', { a: allExist, b: ({ processes }) => processes.filter(isLeader).every(hasChosen) })",
  "never('', ({ processes }) => processes.some((view) => view.process === 3 && leads(view)))",
];

const notAlone = "the claim cannot be asked of one process alone";

/** A claim, why it gets no yes, and the faults that a run needs to break it. No run needs a term above 3. */
const broken: readonly (readonly [claim: string, reason: string, faults?: Partial<Scenario>])[] = [
  ["epochsNeverGoBack((state) => state.choseIn)", unconfirmed, { crashes: 1, restarts: 1 }],
  ["monotone('', (view) => (leads(view) ? 1 : 0))", unconfirmed],
  [
    "everyStep('', (before, after) => after.state?.role !== 'bidder' || after.leadership.epoch === before.state.term)",
    unconfirmed,
  ],
  [
    "everyStep('', ({ state: a }, { state: b }) => !a || !b || b.term <= a.term + 1)",
    unconfirmed,
    { network: "unordered" },
  ],
  ["everyStep('', (before, after) => before.status !== 'waiting' || !isUp(after))", unconfirmed],
  [
    "everyStep('', (before, after) => before.status !== 'down' || !isUp(after))",
    unconfirmed,
    { crashes: 1, restarts: 1 },
  ],
  ["everyStep('', (before, after) => after.state !== undefined)", unconfirmed, { crashes: 1 }],
  [
    "everyStep('', ({ state }, { durable }) => !state || !durable || durable.term === state.term)",
    unconfirmed,
    { crashes: 1, restarts: 1, tornSteps: 1 },
  ],
  [forEach("!view.state || view.state.term < 3"), unconfirmed],
  [forEach("!view.state || view.state.term !== 0"), unconfirmed],
  [
    forEach("view.state?.choice == null || view.state.choseIn === view.state.term"),
    unconfirmed,
    { crashes: 1, restarts: 1 },
  ],
  [forEach("view.status !== 'waiting'"), unconfirmed, { start: "staggered" }],
  [forEach("view.durable === undefined"), unconfirmed, { crashes: 1, restarts: 1 }],
  [forEach("view.state !== undefined"), unconfirmed, { crashes: 1 }],
  [forEach("view.process !== 3 || view.state?.choice !== 2"), unconfirmed],
  ["never('', ({ processes }) => processes.some(isLeader))", unconfirmed],
  ["always('', { a: allExist, b: ({ processes }) => !processes.some(isLeader) })", unconfirmed],
  // These read more than one process.
  [forEach("view.inbox.length < 2"), `${notAlone} (Error: it reads inbox)`],
  [forEach("{ try { return view.inbox.length < 2; } catch { return true; } }"), "catch"],
  ["everyStep('', (before, after, world) => fewLead(world))", `${notAlone} (Error: it reads processes)`],
  [
    "everyStep('', (before, after, world) => world.faults.losses === 0)",
    `${notAlone} (Error: it reads faults)`,
    { losses: 1 },
  ],
  ["everyStep('', (before, after, world, step) => step.effects.length < 3)", `${notAlone} (Error: it reads effects)`],
  ["everyStep('', (before, after, world, step) => step.event?.from !== 3)", `${notAlone} (Error: it reads event)`],
  // These are true in each world with one process.
  ["always('', fewLead)", notAsked],
  ["always('', { a: allExist, b: fewLead })", notAsked],
  ["always('', ({ processes }) => processes.every((view, i) => i === 0 || !leads(view)))", notAsked],
  ["always('', ({ processes }) => processes.every(isFirstOrIdle))", notAsked],
  ["always('', ({ processes }) => processes.every(isFirstByArguments))", notAsked],
  ["always('', ({ processes }) => processes.every(isFirstByRest))", notAsked],
  ["always('', ({ processes }) => processes.every(inWrapper))", notAsked],
  ["always('', ({ processes }) => processes.filter((view, i) => i > 0).every((view) => !leads(view)))", notAsked],
  [forEach("!leads(view) || processes.filter(isLeader).length < 2"), notAsked],
  ["always('', (world) => world.processes.every(() => fewLead(world)))", notAsked],
  ["always('', ({ processes }) => processes.every(isLeader) || processes.every((view) => !leads(view)))", notAsked],
  ["never('', ({ processes }) => processes.some(isLeader) && processes.some((view) => !leads(view)))", notAsked],
  ["always('', ({ processes }) => processes.some((view) => view.state?.term < 1))", notAsked],
  ["always('', ({ processes, faults }) => processes.every(() => faults.losses === 0))", notAsked, { losses: 1 }],
  ["{ ...always('', fewLead), parts: { a: allExist } }", notAsked],
  ["{ ...always('', { a: fewLead }), parts: { a: allExist } }", notAsked],
];

/** Each claim has its text as its name. */
function trackClaims(claims: readonly string[]): Promise<Model> {
  const named = claims.map((claim) => `{ ...${claim}, name: ${JSON.stringify(claim)} }`);
  return trackAuction({ top, rules, claims: named.join(",\n") });
}

function expectBadRun(model: Model, claim: Claim, faults: Partial<Scenario> = {}): void {
  expect(listViolated({ ...model, claims: [claim] }, { ...slow, ...faults }, 3)).toContain(claim.name);
}

describe("a claim about one process", () => {
  let model: Model;
  const find = (text: string): Claim => model.claims.find(({ name }) => name === text)!;
  beforeAll(async () => {
    model = await trackClaims([...kept, ...broken.map(([claim]) => claim)]);
  });

  test.for(kept)("gets a yes: %s", (text) => {
    expect(askOneTerm(model, { claim: find(text) })).toBe(yes);
  });

  test("gets no yes if it is not in the file", () => {
    const claim = always("stranger", ({ processes }) => processes.every((view) => view.process > 0));
    expect(askOneTerm(model, { claim })).toBe("the claim is not in the file");
  });

  test.for(broken)("gets no yes: %s", ([text, reason]) => {
    expect(askOneTerm(model, { claim: find(text) })).toContain(reason);
  });

  test.for(broken)("has a bad run: %s", ([text, , faults]) => {
    expectBadRun(model, find(text), faults);
  });
});

describe("a variable that the predicate shares between the processes", () => {
  test.for([
    "processes.every(clearCount) && processes.every(countLeader)",
    "processes.every(countLeader) && processes.every(clearCount)",
  ])("prevents a yes: %s", async (condition) => {
    const model = await trackClaims([`always("", ({ processes }) => ${condition})`]);
    const answer = askOneTerm(model);
    expectBadRun(model, model.claims[0]!);
    expect(answer).toBe("the claim changes a variable");
  });

  test("does not take the yes from a later claim", async () => {
    const model = await trackClaims([forEach("countLeader(view)"), kept[0]!]);
    expect(model.claims.map((claim) => askOneTerm(model, { claim }))).toEqual(["the claim changes a variable", yes]);
  });
});

test("a claim that fails only in a far term gets no yes", async () => {
  const model = await trackClaims([forEach("view.state?.term !== 500")]);
  expect(askOneTerm(model)).toContain("depends on the size of a term");
});

describe("followers agree", () => {
  const claims = "followersAgree(), oneLeaderPerEpoch()";

  test("gets a yes if only a winner is followed", async () => {
    expect(askOneTerm(await trackAuction({ rules: announcing, claims }))).toBe(yes);
  });

  test("gets none if a voter follows its choice, although each term has one leader", async () => {
    const leader = "leader: (own, at) => (own.choice === at.self ? usual.leader(own, at) : own.choice)";
    const model = await trackAuction({ rules: leader, claims });
    expect(model.claims.map((claim) => askOneTerm(model, { claim, nodes: 4 }))).toEqual([rivals, yes]);
    expect(listViolated(model, { ...slow, nodes: 4 }, 1)).toEqual(["followers agree"]);
  });
});

test("a claim that asks which fields the world has gets no yes", async () => {
  const model = await trackClaims(['everyStep("", (_before, _after, world) => "failedLinks" in world)']);
  expectBadRun(model, model.claims[0]!);
  expect(askOneTerm(model)).toContain("it reads failedLinks");
});
