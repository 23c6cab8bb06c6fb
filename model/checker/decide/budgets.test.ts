// @module-tag long
/** Searches that nobody has asked for do little work, and a large graph can be interrupted between its claims. */
import { expect, test } from "vitest";
import { oneLeadsAgainAndAgain, oneLeadsForGood } from "../../../spec/claims/recovery.ts";
import { type Model, recoverable, send, setTimer } from "../../../spec/index.ts";
import { changed } from "../../catalogue/entry.ts";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, explore, exploring } from "../index.ts";
import { Diagrams, end } from "../symbolic/decision-diagrams.ts";

const raft = registry["raft"]!.model;

test("an interruption after the graph is built leaves its claims undecided", () => {
  const signal = { aborted: false };
  const model = changed(raft, { claims: [oneLeadsForGood(), oneLeadsAgainAndAgain()] });
  const search = exploring(model, calmScenario, { maxStates: 1, signal });
  search.next();
  search.next();
  signal.aborted = true;
  expect(search.next()).toMatchObject({ done: true, value: { stopped: "interrupted" } });
});

/** One process greets the other whenever its timer runs out. On a slow network the greetings pile up without end. */
const flood: Model = {
  protocol: {
    name: "flood",
    init: () => 0,
    durable: () => null,
    leadership: () => ({ leader: null }),
    timers: () => ({ greet: 1 }),
    step: ({ self }, state) => (self === 1 ? [state, send(2, "hello"), setTimer("greet")] : [state]),
  },
  claims: [],
};

test("the search for a way back beyond the bounds does not follow an inbox that grows without end", () => {
  let longest = 0;
  const never = recoverable("never", ({ processes }) => {
    longest = Math.max(longest, processes[1]!.inbox.length);
    return false;
  });
  const scenario = { ...calmScenario, nodes: 2, timing: "asynchronous", bounds: { inflight: 3 } } as const;
  expect(explore({ ...flood, claims: [never] }, scenario).verdicts).toMatchObject([{ verdict: "undecided" }]);
  expect(longest).toBeGreaterThan(3);
  expect(longest).toBeLessThan(300);
});

test("a wide node of a diagram counts as much work, so that an operation that makes many of them is paused", () => {
  const countWork = (edges: number): number => {
    const diagrams = new Diagrams();
    const from = diagrams.open;
    for (let value = 0; value < edges; value++) diagrams.edge(value, end);
    diagrams.close(from);
    return diagrams.cache.work;
  };
  expect(countWork(100)).toBe(0);
  expect(countWork(10_000)).toBeGreaterThan(1_000);
});
