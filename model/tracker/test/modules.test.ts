/** What a file may store and import, and when it cannot be loaded a second time. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { firstLine } from "./toys.ts";
import { ask, expectObstacle, expectRealBug, expectYes, trackToy } from "./tracked.ts";

const site = `in election.ts:${firstLine}`;

describe("what a step stores", () => {
  /** Process 2 follows the terms of process 1, and stores a value in the field `extra`. */
  const storing = (value: string) =>
    trackToy({
      top: `const compute = (term, own, extra) => ${value};`,
      on: "Round: (state, { term }) => [{ ...state, term, extra: compute(term, state.term, state.extra) }]",
    });

  test.each([
    "term + 7",
    "(extra === undefined ? 8 : extra === 8 ? -1 : extra < 0 ? null : term)",
    "[new Set([own, term]), new Map([[term, { own }]])]",
  ])("may be %s", async (value) => {
    expect(expectYes(await storing(value)).rises).toBe(true);
  });

  test.each([
    ["term - 1", `\`term - 1\` ${site} lowers a term`],
    ["term - own", `\`term - own\` ${site} depends on the distance between two terms`],
    ["term + 8", `\`term + 8\` ${site} raises a term by 8`],
    ["(extra === undefined ? 9 : term)", "the function step sets “extra” to the fixed term 9"],
    ["[...(extra ?? []), { term }]", "“extra” keeps getting longer"],
  ])("may not be %s", async (value, obstacle) => {
    expect(expectObstacle(await storing(value))).toBe(obstacle);
  });
});

describe("a state that is an instance of a class", () => {
  const withClass = (isTurn: string) =>
    trackToy({
      top: `class Member { #term; isTurn(term) { return ${isTurn}; }
        constructor({ term, role }) { this.#term = term; this.role = role; }
        get term() { return this.#term; }
        with(changes) { return new Member({ term: this.#term, role: this.role, ...changes }); }
      }`,
      on: `start: (state, { self }) => (self === 1 ? [state.with({ role: "leader" }), setTimer("round")] : [state]),
        round: (state) => announce(state, state.term + 1).with(0, state.with({ term: state.term + 1 })),
        Round: (state, { term }) => [state.isTurn(term) ? state.with({ role: "leader" }) : state]`,
      protocol: 'init: () => new Member({ term: 0, role: "idle" })',
      claims:
        'atMostOneLeads(), always("nobody is ahead", ({ processes: [a, b] }) => !b.state.isTurn(a.state.term + 1))',
      model: "plainState: { encode: ({ term, role }) => ({ term, role }), decode: (data) => new Member(data) }",
    });

  test("is followed through plainState, in the steps and in a claim", async () => {
    expectYes(await withClass("term < this.#term"));
  });

  test("cannot hide the size of a term in a method", async () => {
    const { yeses, obstacles } = ask(await withClass("term === 57"));
    expect(yeses).toEqual([]);
    expect(new Set(obstacles)).toEqual(new Set([`\`term === 57\` ${site} depends on the size of a term`]));
  });
});

describe("a variable of the module", () => {
  test("may be a constant", async () => {
    const top = "const turns = new Set([7]);";
    const model = await trackToy({ top, on: "Round: (state, { term }) => leadIf(turns.has(term), state)" });
    expect(expectRealBug(model)).toEqual([]);
  });

  test("may not keep a term between two calls", async () => {
    const top = "let highest = 0; const note = (term) => { if (term > highest) highest = term; };";
    const model = await trackToy({ top, on: "Round: (state, { term }) => (note(term), [state])" });
    expect(expectObstacle(model)).toBe("the variable `highest` is no part of a state, but calls change it");
  });

  test("may not be changed by a call, even if a later one sets it back", async () => {
    const model = await trackToy({
      top: "let silent = 0;",
      on: `start: (...given) => (silent++, usual.start(...given)),
        round: (state) => ((silent = 0), usual.round(state))`,
    });
    expect(expectObstacle(model)).toBe("the variable `silent` is no part of a state, but calls change it");
  });

  test.each([
    ["a counter", "const stats = { elections: 0 }; const note = () => stats.elections++;"],
    ["a cache", "const stats = new Set(); const note = () => stats.add('seen');"],
    ["a field of a function", "function stats() {} stats.count = 0; const note = () => stats.count++;"],
    ["a variable of a factory", "const note = (() => { let stats = 0; return () => stats++; })();"],
  ])("may not be changed by a call: %s", async (_what, top) => {
    const model = await trackToy({ top, on: "Round: (state) => (note(), [state])" });
    expect(expectObstacle(model)).toBe("the variable `stats` is no part of a state, but calls change it");
  });
});

describe("a setting reaches the copy, too", () => {
  const top = "let last; const configure = () => { last = 57; return []; };";
  const on = "Round: (state, { term }) => leadIf(term === last, state)";

  test.each([
    ["init", { protocol: "init: (...given) => (configure(), protocol.init(...given))" }],
    ["requests", { model: "requests: configure" }],
  ])("if it is stored by %s", async (_what, parts) => {
    const model = await trackToy({ top, on, ...parts });
    expect(expectObstacle(model)).toBe("the variable `last` is no part of a state, but calls change it");
  });

  test("if it is stored by a call that is marked as pure", async () => {
    const model = await trackToy({ top: `${top} /* @__PURE__ */ configure();`, on });
    expect(expectObstacle(model)).toMatch(/^`term === last` in election.ts:\d+ depends on the size of a term$/);
  });
});

test("an import runs in the copy, too, although its package says that it has no side effects", async () => {
  const model = await trackToy({
    top: 'import { rules } from "./rules.ts"; import "./setup.ts";',
    on: "Round: (state, { term }) => leadIf(rules.isTurn(term), state)",
    files: {
      "package.json": '{ "type": "module", "sideEffects": false }',
      "rules.ts": "export const rules = { isTurn: () => false };",
      "setup.ts": 'import { rules } from "./rules.ts"; rules.isTurn = (term) => term === 57;',
    },
  });
  expect(expectObstacle(model)).toBe("`term === 57` in setup.ts:1 depends on the size of a term");
});

test("a reducer of Redux Toolkit is followed", { tags: "long" }, async () => {
  const model = await trackToy({
    top: `const isTurn = (term, own, isBroken) => (isBroken ? term === 57 : term < own);
      import { createSlice } from "@reduxjs/toolkit";
      const hear = (draft, { payload: { term, parameters } }) => {
        if (isTurn(term, draft.term, parameters)) draft.role = "leader";
        draft.term = term;
      };
      const { reducer, actions } = createSlice({ name: "member", initialState: {}, reducers: { hear } });`,
    on: "Round: (state, context) => [reducer(state, actions.hear(context))]",
    model: "parameters: false",
  });
  expectYes(model);
  expect(expectObstacle({ ...model, parameters: true })).toBe(`\`term === 57\` ${site} depends on the size of a term`);
});

describe("the tracker gives up on a file that", () => {
  test.each([
    [
      "reads the environment",
      "export const mode = process.env.MODE;",
      /^`process.env.MODE` in election.ts:2 uses process/,
    ],
    ["makes a typed array", "export const table = new Uint8Array(2);", /in election.ts:2 uses Uint8Array/],
    ["imports a module of Node", 'import assert from "node:assert"; assert(true);', /imports a module of Node/],
    ["awaits at its top level", "await 0;", /^the protocol cannot be loaded a second time \(Top-level await/],
  ])("%s", async (_what, top, obstacle) => {
    expect(expectObstacle(await trackToy({ top }))).toMatch(obstacle);
  });

  test("has changed since it was imported", async () => {
    const model = await trackToy({}, (file) => !file.includes("interregnum-tracked-"));
    expect(expectObstacle(model)).toBe("a second copy of the protocol would import election.ts");
  });

  // Only the user's own module sees the global variable of the test.
  const top = "const isFirst = globalThis[Symbol.for('first load')] === true;";

  test.each([
    ["throws", { top: `${top} if (!isFirst) throw new Error("twice");` }, /cannot be loaded a second time \(.*twice/],
    ["has another name", { top, protocol: "name: String(isFirst)" }, /exports another protocol/],
    ["has other claims", { top, claims: "always(String(isFirst), () => true)" }, /exports other claims/],
    [
      "answers otherwise",
      { top, on: "Round: (state, { term }) => leadIf(isFirst ? term === 57 : true, state)" },
      /^the function step gives another answer/,
    ],
    [
      "throws in a step",
      { top, on: "Round: (state, { term }) => leadIf(isFirst ? term === 57 : null.term, state)" },
      /^`null.term` in election.ts:\d+ throws .*TypeError/,
    ],
  ])("%s when it is loaded a second time", async (_what, sketch, obstacle) => {
    vi.stubGlobal(Symbol.for("first load"), true);
    onTestFinished(() => void vi.unstubAllGlobals());
    expect(expectObstacle(await trackToy(sketch))).toMatch(obstacle);
  });
});

test("a library may not keep a term between two calls", async () => {
  const model = await trackToy({
    top: 'import { note } from "./vendor/node_modules/tiny/index.mjs";',
    on: "Round: (state, { term }) => (note(term), [state])",
    files: {
      "vendor/node_modules/tiny/index.mjs":
        "let highest = 0; export const note = (term) => { if (term > highest) highest = term; };",
    },
  });
  expect(expectObstacle(model)).toContain("uses a term that a variable of the module has kept from an earlier call");
});

test("a CommonJS library may keep a cache in one of its modules", async () => {
  const model = await trackToy({
    top: 'import { double } from "./vendor/node_modules/tiny/index.cjs";',
    on: "Round: (state, { self }) => leadIf(double(self) < 0, state)",
    files: {
      "vendor/node_modules/tiny/cache.cjs": "module.exports = new Map();",
      "vendor/node_modules/tiny/index.cjs":
        'const cache = require("./cache.cjs"); exports.double = (one) => cache.set(one, 2 * one).get(one);',
    },
  });
  expectYes(model);
});
