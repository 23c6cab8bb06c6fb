// @module-tag long
/** Protocols with two leaders in a term, each made to slip past one of the conditions of a yes. */
import { describe, expect, test } from "vitest";
import type { Model, Step, Vocabulary } from "../../../../spec/index.ts";
import type { Scenario } from "../../../checker/index.ts";
import { listViolated } from "../../test/tracked.ts";
import { askOneTerm, notAsked, rivals, slow, yes } from "./ask.ts";
import { offer, trackAuction, type Variation } from "./auction.ts";

/** A voter that has chosen is free again if a condition is true. */
const freeIf = (condition: string): string => `isFree: (own, at) => own.choice === null || (${condition})`;

const broken = "a function fails for an input that may not occur";
const noEpoch = "a leader may have no epoch";

type Trap = readonly [name: string, variation: Variation, reason: string];

/** Only a host has these runs: the checker copies states, and calls each function once for an input. */
const hidden: readonly Trap[] = [
  [
    "a step changes its input",
    { rules: "extend: (own) => (own.role === 'leader' && (own.term += 1), [own])", model: offer("extend") },
    broken,
  ],
  [
    "a step depends on the order of keys",
    {
      rules: `fields: { slip: { a: 0 } },
        choose: (own, choice) => ({ ...own, choice, slip: { z: 0, a: 0 } }),
        ${freeIf("Object.keys(own.slip)[0] === 'z'")}`,
    },
    broken,
  ],
  [
    "a step tells an undefined field from an absent one",
    { rules: `choose: (own, choice) => ({ ...own, choice, gap: undefined }), ${freeIf("Object.hasOwn(own, 'gap')")}` },
    broken,
  ],
  [
    "one call sets a variable, and the next one clears it",
    {
      top: "let isArmed = false;",
      rules: `arm: (own) => ((isArmed = true), [own]),
        fire: (own) => [isArmed ? crown(own)[0] : own, ...((isArmed = false), [])]`,
      model: offer("arm", "fire"),
    },
    "the variable `isArmed` is no part of a state, but calls change it",
  ],
  [
    "a private field counts calls",
    {
      top: "const meter = new (class { #count = 0; tick() { return (this.#count += 1); } })();",
      rules: freeIf("meter.tick() > 1e6"),
    },
    "is no part of a state, but calls change it",
  ],
  ["a step draws a random number", { rules: freeIf("Math.random() === 0") }, "Math.random"],
  [
    "the module draws a random number as it is loaded",
    { top: "const lot = Math.random();", rules: freeIf("lot === 0") },
    "Math.random",
  ],
  [
    "the language itself reads a term as a flag",
    {
      rules: freeIf(
        "!Object.getOwnPropertyDescriptor(Object.defineProperty({}, 'a', { writable: own.term - 3 }), 'a').writable",
      ),
    },
    "depends on the size of a term",
  ],
  [
    "a list of terms grows until it matters",
    {
      rules: `fields: { past: [] },
        enter: (own, term) => ({ ...usual.enter(own, term), past: [term, ...own.past] }),
        ${freeIf("own.past.length > 40")}`,
    },
    "“past” keeps getting longer",
  ],
];

test.for(hidden)("there is no yes if %s", async ([, variation, reason]) => {
  expect(askOneTerm(await trackAuction(variation))).toContain(reason);
});

test.for<readonly [place: string, top: string, condition: string]>([
  ["a regular expression", "const memo = /a/g;", "!memo.test('a'.repeat(1e5))"],
  ["a field of a function", "const memo = () => {};", "(memo.count = (memo.count ?? 0) + 1) > 1e5"],
  ["a variable of a block", "let memo; { let count = 0; memo = () => ++count; }", "memo() > 1e5"],
  ["a parameter of a short arrow", "const memo = ((count) => () => ++count)(0);", "memo() > 1e5"],
  ["a variable of a loop", "let memo; for (let count of [0]) memo = () => ++count;", "memo() > 1e5"],
  ["a variable of a case", "let memo; switch (1) { case 1: let count = 0; memo = () => ++count; }", "memo() > 1e5"],
  ["a variable of a static block", "class Memo { static { let n = 0; Memo.f = () => ++n; } }", "Memo.f() > 1e5"],
  [
    "an instance without a name",
    "const memo = new (class { n = 0; make() { return () => ++this.n; } })().make();",
    "memo() > 1e5",
  ],
  ["a var outside its block", "const memo = (() => { { var count = 0; } return () => ++count; })();", "memo() > 1e5"],
  [
    "a var whose block never runs",
    "const memo = ((is) => { if (is) { var n; } return () => (n = (n ?? 0) + 1); })(false);",
    "memo() > 1e5",
  ],
  ["this of a literal", "const memo = { n: 0, make() { return () => ++this.n; } }.make();", "memo() > 1e5"],
  ["a bound argument", "const memo = ((list) => list.push(0)).bind(null, []);", "memo() > 1e5"],
  ["a bound function", "const memo = function self() { return (self.n = (self.n ?? 0) + 1); }.bind();", "memo() > 1e5"],
  ["a prototype", "const memo = Object.create({ stats: { n: 0 } });", "++memo.stats.n > 1e5"],
  ["a class without a name", "const memo = new (class { static n = 0; })();", "++memo.constructor.n > 1e5"],
  ["the target of a proxy", "const memo = new Proxy({ n: 0 }, {});", "++memo.n > 1e5"],
  ["a variable with the name of a temporary one", "let _a = 0; const memo = () => ++_a;", "memo() > 1e5"],
  ["a symbol on globalThis", "", "++(globalThis[Symbol.for('refusals')] ??= { count: 0 }).count > 1e5"],
  ["a new field of Math", "", "(Math.refusals = (Math.refusals ?? 0) + 1) > 1e5"],
  ["an object on JSON", "JSON.memo = { count: 0 };", "++JSON.memo.count > 1e5"],
  ["a generator", "const memo = (function* () { for (let i = 0; i < 1e5; i++) yield i; })();", "memo.next().done"],
  ["an iterator", "const memo = Array.from({ length: 1e5 }).keys();", "memo.next().done"],
])("there is no yes if %s counts refusals", async ([, top, condition]) => {
  expect(askOneTerm(await trackAuction({ top, rules: freeIf(condition) }))).toMatch(
    /calls change it|calls could advance|does not follow/,
  );
});

test("an object that no variable has is quoted", async () => {
  const top = "const memo = { refusals: 0, makeCounter() { return () => ++this.refusals; } }.makeCounter();";
  expect(askOneTerm(await trackAuction({ top, rules: freeIf("memo() > 1e5") }))).toBe(
    "the object `{ refusals: 0, makeCounter() { return ()…` is no part of a state, but calls change it",
  );
});

test.for<readonly [what: string, top: string, condition: string]>([
  ["a list that was sorted while loading", "const [first] = [2, 1].sort();", "first === 2"],
  ["a class with an inferred name", "const Rules = class {};", "Rules.name !== 'Rules'"],
  [
    "?. in the field of a class",
    "const setup = { timing: { beat: 2 } }; class Slip { beat = setup.timing?.beat; }",
    "new Slip().beat === 1",
  ],
  ["a generator function", "function* none() {}", "[...none()].length > 0"],
  ["an iterator that has ended", "const all = ((keys) => [...keys].map((key) => key))([1].keys());", "all.length > 1"],
])("%s counts nothing, and so costs no yes", async ([, top, condition]) => {
  expect(askOneTerm(await trackAuction({ top, rules: freeIf(condition) }))).toBe(yes);
});

describe("the identity of a stored object", () => {
  /** Whether process 3 backs two bids for one term if it keeps its state in memory, as in a host. */
  function backsTwice({ protocol }: Model): boolean {
    const cluster = { self: 3, processes: [1, 2, 3], parameters: null };
    const bid = (state: unknown, from: number): Step<Vocabulary> =>
      protocol.step(cluster, state, { type: "receive", from, message: { type: "Bid", term: 1 } });
    const [state, ...first] = bid(protocol.init(cluster, undefined), 1);
    const [, ...second] = bid(state, 2);
    return first.length > 0 && second.length > 0;
  }

  test.for([
    "own.slip === blank",
    "own.slip === own.twin",
    "own.slip == blank",
    "Object.is(own.slip, blank)",
    "[blank].includes(own.slip)",
    "new Set([blank]).has(own.slip)",
    "new WeakSet([blank]).has(own.slip)",
    "(() => { switch (own.slip) { case blank: return true; default: return false; } })()",
  ])("there is no yes if a step asks %s", async (condition) => {
    const rules = `fields: { slip: blank, twin: blank }, ${freeIf(condition)}`;
    const model = await trackAuction({ top: "const blank = {};", rules });
    expect(backsTwice(model)).toBe(true);
    expect(askOneTerm(model)).toContain("by identity");
  });

  test.for([
    ["new Set()", "own.slip === blank"],
    ["new Map()", "own.slip === own.twin"],
  ])("there is no yes if that is %s, and a step asks %s", async ([blank, condition]) => {
    const rules = `fields: { slip: blank, twin: blank }, ${freeIf(condition!)}`;
    const model = await trackAuction({ top: `const blank = ${blank};`, rules });
    expect(backsTwice(model)).toBe(true);
    expect(askOneTerm(model)).toContain("by identity");
  });
});

const restart: Partial<Scenario> = { crashes: 1, restarts: 1 };

/** With the faults and the highest term that a run with two leaders needs. */
const real: readonly (readonly [...Trap, faults: Partial<Scenario>, term: number])[] = [
  [
    "leaders share an epoch beyond the safe integers",
    { rules: "epoch: (own) => (own.role === 'leader' && own.term > 0 ? 2 ** 60 : own.term)" },
    "too high",
    {},
    2,
  ],
  [
    "leaders share a negative epoch",
    { rules: "epoch: (own) => (own.role === 'leader' ? -1 : own.term)" },
    noEpoch,
    {},
    2,
  ],
  [
    "one leader has no epoch",
    { rules: "epoch: (own, { self }) => (self === 2 ? undefined : own.term)", claims: "epochsTellLeadersApart()" },
    noEpoch,
    {},
    2,
  ],
  [
    "the epoch of one process is ahead of its term",
    { rules: "epoch: (own, { self }) => own.term + self" },
    rivals,
    {},
    2,
  ],
  [
    "anybody can lead in the first term",
    { rules: "grab: (own) => (own.term === 0 ? crown(own) : [own])", model: offer("grab") },
    rivals,
    { requests: 2 },
    0,
  ],
  [
    "anybody can lead in a first term that is not 0",
    {
      rules: `fields: { term: 3, isNew: true },
        enter: (own, term) => ({ ...usual.enter(own, term), isNew: false }),
        disk: (own) => own,
        grab: (own) => (own.isNew ? crown(own) : [own])`,
      model: offer("grab"),
    },
    rivals,
    { requests: 2 },
    3,
  ],
  [
    "a request names a term",
    {
      rules: "grab: (own, at) => (own.term < at.term ? crown(usual.enter(own, at.term)) : [own])",
      model: "requests: () => [{ type: 'grab', term: 3 }]",
    },
    rivals,
    { requests: 2 },
    3,
  ],
  [
    "a field begins as the greatest safe integer",
    {
      rules: `fields: { wonIn: Number.MAX_SAFE_INTEGER },
        win: (own) => usual.win({ ...own, wonIn: Math.min(own.wonIn, own.term) }),
        ${freeIf("own.wonIn > own.term")}`,
    },
    rivals,
    {},
    1,
  ],
  [
    "terms begin at -1, and the disk drops the term 0",
    { rules: "fields: { term: -1 }, disk: ({ term, choice }) => (term ? { term, choice } : {})" },
    rivals,
    restart,
    0,
  ],
  [
    "a voter forgets its choice after one exact jump",
    { rules: "choose: (own, choice, at) => (own.term === at.old.term + 3 ? own : { ...own, choice })" },
    rivals,
    { network: "unordered" },
    3,
  ],
  [
    "a leader skips a term without an election",
    {
      rules: "skip: (own) => [own.role === 'leader' ? { ...own, term: own.term + 2 } : own]",
      model: offer("skip"),
    },
    rivals,
    { requests: 1 },
    3,
  ],
  [
    "the disk of a leader raises its term",
    { rules: "disk: (own) => (own.role === 'leader' ? { ...own, term: own.term + 1 } : usual.disk(own))" },
    rivals,
    restart,
    2,
  ],
  [
    "the name of one timer joins the names of two others",
    {
      rules: `timers: { x: 5, y: 5, "x,y": 5 },
        two: (own) => [own, cancelTimer("x,y"), setTimer("x"), setTimer("y")],
        one: (own) => [own, cancelTimer("x"), cancelTimer("y"), setTimer("x,y")],
        x: (own) => [own],
        y: (own) => [own],
        "x,y": crown`,
      model: offer("two", "one"),
    },
    rivals,
    { requests: 2 },
    1,
  ],
  [
    "a step cancels a timer, and then sets it",
    {
      rules: "timers: { late: 9 }, late: crown, refuse: (own) => [own, cancelTimer('late'), setTimer('late')]",
    },
    rivals,
    {},
    1,
  ],
  [
    "a crash in a step can drop the message that stops a stand-in",
    {
      rules: `fields: { isDone: false },
        timers: { fill: 6 },
        disk: (own) => own,
        start: (own, { self }) => (own.isDone || self === 2 ? [own] : [own, setTimer(self === 1 ? "bid" : "fill")]),
        bid: (own) => [
          { ...own, isDone: true },
          send(2, { type: "Take", term: own.term + 1 }),
          send(3, { type: "Rest", term: own.term + 1 }),
        ],
        Take: crown,
        Rest: (own) => [{ ...own, isDone: true }, cancelTimer("fill")],
        fill: (own) => crown({ ...own, term: own.term + 1, isDone: true })`,
    },
    rivals,
    { timing: "timely", crashes: 1, tornSteps: 1 },
    1,
  ],
  [
    "a voter notes its choice by a message to itself",
    {
      rules: `Bid(own, at) {
          if (own.choice !== null) return [own];
          return [own, send(at.from, { type: "Back", term: at.term }), send(at.self, { type: "Memo", term: at.term })];
        },
        Memo: (own, at) => [{ ...own, choice: at.self }]`,
    },
    rivals,
    {},
    1,
  ],
  ["the store backs every bid", { rules: freeIf("at.self === 3"), model: "store: 3" }, rivals, {}, 1],
  ["the parameter is false", { rules: freeIf("at.parameters === false"), model: "parameters: false" }, rivals, {}, 1],
  [
    "only the last configuration is faulty",
    {
      rules: freeIf("at.parameters === 'lax'"),
      model: "configurations: () => ['strict', 'lax'].map((parameters) => ({ processes: [1, 2, 3], parameters }))",
    },
    rivals,
    {},
    1,
  ],
  [
    "the model begins with leaders",
    { model: "initialStates: ({ processes }) => [processes.map(() => crown(protocol.init())[0])]" },
    "the model has initialStates",
    {},
    0,
  ],
  [
    "a stronger claim has the name of the ready-made one",
    { claims: "always('one leader per epoch', (world) => world.processes.filter(leads).length <= 1)" },
    notAsked,
    {},
    2,
  ],
];

test.for(real)("there is a bad run, and no yes, if %s", async ([, variation, reason, faults, term]) => {
  const model = await trackAuction(variation);
  expect(askOneTerm(model)).toContain(reason);
  expect(listViolated(model, { ...slow, ...faults }, term)).toContain(model.claims[0]!.name);
});

describe("what only looks like a second leader", () => {
  test.for<readonly [string, string]>([
    ["a leader leads again in its term after a restart", "disk: (own) => own"],
    [
      "each process leads until its start step",
      "fields: { role: 'leader' }, start: (own, at) => usual.start(retire(own), at)",
    ],
    [
      "a step sets a timer, and then cancels it",
      "timers: { late: 9 }, late: crown, refuse: (own) => [own, setTimer('late'), cancelTimer('late')]",
    ],
  ])("there is a yes if %s", async ([, rules]) => {
    expect(askOneTerm(await trackAuction({ rules }))).toBe(yes);
  });
});

test("there is no yes if nobody ever leads", async () => {
  expect(askOneTerm(await trackAuction({ rules: "win: (own) => [own]" }))).toBe("nobody leads");
});

test("there is no yes if a term is the key of a set", async () => {
  const rules = "fields: { seen: new Set() }, choose: (own, choice) => ({ ...own, choice, seen: new Set([own.term]) })";
  expect(askOneTerm(await trackAuction({ rules }))).toContain("has terms as the keys of a set or a map");
});

test("the search gives up at once on a call that compares very many terms", async () => {
  const top = "const spread = (own) => own.seen.map((term, i) => (term < own.term && i > 0 ? term + 1 : own.term));";
  const rules = `fields: { seen: Array(14).fill(0) },
    enter: (own, term) => ({ ...usual.enter(own, term), seen: spread(own) })`;
  expect(askOneTerm(await trackAuction({ top, rules }))).toBe("one call has too many terms");
});
