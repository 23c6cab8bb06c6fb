/** Protocols in which each call looks harmless, and a careless graph would still say yes to a false claim. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../../spec/model.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import { firstLine } from "./toys.ts";
import { ask, expectObstacle, expectRealBug, expectYes, pair, trackToy } from "./tracked.ts";

const restart: Scenario = { ...pair, crashes: 1, restarts: 1, crashing: [2] };
const site = `in election.ts:${firstLine}`;

/** The same model with another parameter. That saves loading a second file. */
const vary = (model: Model, parameters: unknown): Model => ({ ...model, parameters });

test("the raises of `init` and of the start step add up in a restart", async () => {
  // Process 2 skips four terms when it returns. It takes a role if process 1 is still ahead.
  const model = await trackToy({
    protocol: 'init: (_, disk) => (disk ? { term: disk.term + 2, role: "back" } : { term: 0, role: "idle" })',
    on: `start: (state, context) => state.role === "back"
        ? [{ term: state.term + 2, role: "idle" }, send(1, { type: "Hello", term: state.term + 2 })]
        : usual.start(state, context),
      round: (state) => [{ ...state, term: state.term + 1 }, setTimer("round")],
      Hello: (state, { term }) => (term < state.term ? [state, send(2, { type: "Behind" })] : [state]),
      Behind: (state, { parameters }) => [{ ...state, role: parameters }]`,
    model: 'parameters: "leader"',
  });
  expect(expectRealBug(model, restart)).toEqual([]);
  expectYes(vary(model, "follower"), restart);
});

test.each([
  ["init", "init: (_, disk) => ({ term: disk?.term ?? 0, role: disk && isLate(disk.term) ? 'leader' : 'idle' })"],
  ["durable", "durable: ({ term }) => ({ term: isLate(term) ? 0 : term })"],
  [
    "leadership",
    "leadership: ({ self }, { term }) => ({ leader: self === 1 || isLate(term) ? self : null, epoch: term })",
  ],
])("`%s` is followed, too", async (_name, protocol) => {
  const on = "Round: (state, { term }) => [{ ...state, term }]";
  const model = await trackToy({ top: "const isLate = (term) => term === 57;", on, protocol });
  expect(expectObstacle(model, restart)).toBe(`\`term === 57\` ${site} depends on the size of a term`);
});

describe("the terms to which a process can go back keep their numbers", () => {
  /** Process 1 grants a new term to process 2 after one tick, and to process 3 after two. */
  const granting = (durable: string) =>
    trackToy({
      protocol: `init: (_, disk) => ({ term: disk?.term ?? 5, role: "idle" }),
        durable: ${durable},
        timers: ({ self }) => ({ ask: self })`,
      on: `start: (state, { self }) => (self === 1 ? [state] : [state, setTimer("ask")]),
        ask: (state) => [state, send(1, { type: "Ask" })],
        Ask: (state, { from }) => [{ ...state, term: state.term + 1 }, send(from, { type: "Grant", term: state.term + 1 })],
        Grant: (_state, { term }) => [{ term, role: "leader" }]`,
      claims: "oneLeaderPerEpoch()",
    });

  test.each<readonly [string, string, Partial<Scenario>]>([
    ["the first term after amnesia", "({ term }) => ({ term })", { amnesia: 1 }],
    ["the first term after a restart with nothing on the disk", "() => null", { restarts: 1 }],
  ])("%s", async (_what, durable, faults) => {
    const model = await granting(durable);
    const scenario = { ...calmScenario, crashes: 1, ...faults };
    expect(expectRealBug(model, scenario)).toEqual([]);
    expectYes(model, { ...scenario, crashing: [2, 3] });
  });

  test("a fixed term that a step sets", async () => {
    // Process 1 stops in term 5, and process 2 follows it. Only later does process 2 set its term to 5.
    const model = await trackToy({
      on: `round: (state) =>
          state.role === "leader+++++" ? [state] : announce({ ...state, role: state.role + "+" }, state.term + 1),
        Round: (state, { term }) => [{ ...state, term }],
        start: (state, context) => (context.self === 1 ? usual.start(state, context) : [state, setTimer("reset")]),
        reset: () => [{ term: 5, role: "reset" }]`,
      protocol: "timers: () => ({ round: 1, reset: 8 })",
      claims:
        'always("the terms differ", ({ processes: [a, b] }) => b.state.role !== "reset" || a.state.term !== b.state.term)',
    });
    expect(expectRealBug(model)).toEqual([]);
  });
});

describe("a counter that rises in step with the term", () => {
  const counting = (limit: string) =>
    trackToy({
      top: `const isOver = (rounds) => ${limit};`,
      protocol: 'init: () => ({ term: 0, role: "idle", rounds: 0 })',
      on: `Round: (state, { term, parameters }) =>
        [isOver(state.rounds) ? { ...state, term, role: parameters } : { ...state, term, rounds: state.rounds + 1 }]`,
      model: 'parameters: "leader"',
    });

  test("stays a part of the state if it has an end", async () => {
    const model = await counting("rounds === 30");
    expect(expectRealBug(model, pair, 33)).toEqual([]);
    expect(expectYes(vary(model, "tired")).trackedFields).toEqual(["term"]);
  });

  test("is an obstacle if its end is far away", async () => {
    expect(expectObstacle(await counting("rounds === 500"))).toBe(
      `“rounds” seems to grow like a term, and \`rounds === 500\` ${site} depends on the size of a term`,
    );
  });
});

describe("the places of terms", () => {
  test("a field that grows is a term, although no leader has an epoch", async () => {
    const model = await trackToy({
      top: "const isTurn = (version, seen, parameters) => (parameters ? version === 57 : version < seen);",
      protocol: `init: () => ({ record: { version: 0 }, seen: null, role: "idle" }),
        durable: () => null,
        leadership: ({ self }, { role }) => ({ leader: role === "leader" ? self : null })`,
      on: `round: (state) => {
          const record = { version: state.record.version + 1 };
          return [{ ...state, record }, send(2, { type: "Put", record }), setTimer("round")];
        },
        Put: (state, { record, parameters }) =>
          leadIf(isTurn(record.version, state.seen, parameters), { ...state, seen: record.version })`,
      model: "parameters: false",
    });
    expect(expectYes(model)).toMatchObject({ rises: true, hasEpochs: false, trackedFields: ["seen", "version"] });
    expect(expectObstacle(vary(model, true))).toContain(`\`version === 57\` ${site} depends on the size of a term`);
  });

  test("a place that only a rare fault fills is learned during the search", async () => {
    // The tracker's walk has no lost messages, so it never sees the field `missed`.
    const model = await trackToy({
      on: `Round: (state, { term, parameters }) => {
        const missed = state.missed ?? (term > state.term + 1 ? term : undefined);
        const next = { ...state, term, ...(missed === undefined ? {} : { missed }) };
        return leadIf(missed !== undefined && (parameters ? term > missed + 5 : term < missed), next);
      }`,
      model: "parameters: false",
    });
    const loss = { ...pair, losses: 1 };
    expect(expectYes(model).trackedFields).toEqual(["term"]);
    expect(expectYes(model, loss).trackedFields).toEqual(["missed", "term"]);
    expect(expectRealBug(vary(model, true), loss)).toEqual([]);
  });

  test("a field may be a term in one message, and a process in another", async () => {
    const model = await trackToy({
      on: `round: (state) => [{ ...state, term: state.term + 1 }, send(2, { type: "Term", value: state.term + 1 }), setTimer("round")],
        Term: (state, { value, self }) => [{ ...state, term: value }, send(1, { type: "Name", value: self })],
        Name: (state, { value }) => [{ ...state, isEven: value % 2 === 0 }]`,
    });
    expectYes(model);
  });

  test("a term may not be used as the name of a process", async () => {
    const model = await trackToy({
      on: "Round: (state, { term }) => (term === 1 ? [state, send(term, { type: 'Hello' })] : [state])",
    });
    expect(expectObstacle(model)).toMatch(/uses a term as “process”/);
  });
});

describe("a guessed symmetry", () => {
  /** Each process asks all others once, and votes for the first that asks it. */
  const voting = (claims: string) =>
    trackToy({
      protocol: 'init: () => ({ term: 0, role: "idle", votedFor: null })',
      on: `start: (state, { self, processes }) =>
          [{ ...state, term: state.term + 1 }, ...processes.filter((other) => other !== self).map((other) => send(other, { type: "Ask" }))],
        Ask: (state, { from, self, parameters }) =>
          state.votedFor !== null ? [state] : leadIf(parameters.includes(self) && from === 1, { ...state, votedFor: from })`,
      claims,
      model: "parameters: []",
    });

  test("is used if it is right, and only dropped if the protocol ranks its processes", async () => {
    const model = await voting("atMostOneLeads()");
    expect(expectYes(model, calmScenario).search.tracked?.symmetry).toBe(true);
    expect(expectYes(vary(model, [3]), calmScenario).search.tracked?.symmetry).toBe(false);
    expect(expectRealBug(vary(model, [2, 3]), calmScenario)).toEqual([]);
  });

  test("hides no state from a claim that names a process", async () => {
    const claims = [0, 1, 2].map(
      (i) =>
        `always("${i}", ({ processes: all }) => all[${i}].state.votedFor === null || all.some((one, i) => i !== ${i} && one.state.votedFor !== null))`,
    );
    expect(ask(await voting(claims.join(", ")), calmScenario)).toMatchObject({ yeses: [], obstacles: [] });
  });
});
