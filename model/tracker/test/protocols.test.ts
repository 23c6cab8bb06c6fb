/** Compares the tracked graph with a plain search on random protocols: a yes never contradicts a run with real terms. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../.config/runs.ts";
import type { Scenario } from "../../checker/index.ts";
import type { Sketch } from "./toys.ts";
import { ask, listViolated, pair, trackToy } from "./tracked.ts";

const numRuns = Math.max(5, Math.ceil(countRuns(500) / 10));

/** A condition on two terms. Most can be followed, and some become true only in a late term. */
function arbitraryCondition(one: string, other: string): fc.Arbitrary<string> {
  const operator = fc.constantFrom("<", "===", ">");
  const write = (left: string, right: string, most: number) =>
    fc.tuple(operator, fc.nat(most)).map(([compare, number]) => `${left} ${compare} ${right}${number}`);
  return fc.oneof(
    write(one, `${other} + `, 4),
    write(other, `${one} + `, 4),
    write(`${one} - ${other}`, "", 9),
    write(one, "", 10),
    write(`${one} % 11`, "", 10),
    fc.constant(`${one} < ${other}`),
  );
}

/** Process 1 raises its term in each tick. Process 2 answers, and may follow, jump ahead, go back or lead. */
const arbitrarySketch: fc.Arbitrary<Sketch> = fc
  .record({
    first: fc.nat(3),
    raise: fc.integer({ min: 1, max: 3 }),
    raiseOfInit: fc.nat(2),
    disk: fc.constantFrom("{ term }", "{ term: term + 1 }", "null"),
    moves: fc.oneof(fc.constant("true"), fc.constant("term > own + 2"), arbitraryCondition("term", "own")),
    next: fc.constantFrom("term", "own", "own + 1", "term + 1", "Math.max(term, own)", "2"),
    leads: fc.oneof(fc.constant("false"), arbitraryCondition("term", "own")),
    isBad: arbitraryCondition("a.term", "b.term"),
    isBadStep: arbitraryCondition("b.term", "a.term"),
  })
  .map(({ first, raise, raiseOfInit, disk, moves, next, leads, isBad, isBadStep }) => ({
    protocol: `init: (_, disk) => ({ term: disk ? disk.term + ${raiseOfInit} : ${first}, role: "idle" }),
      durable: ({ term }) => (${disk})`,
    on: `round: (state) => announce(state, state.term + ${raise}),
      Round: ({ term: own }, { term }) => [{ term: ${moves} ? ${next} : own, role: ${leads} ? "leader" : "idle" }]`,
    claims: `atMostOneLeads(), oneLeaderPerEpoch(),
      always("states", ({ processes: [{ state: a }, { state: b }] }) => !(a && b && ${isBad})),
      everyStep("steps", ({ state: a }, { state: b }) => !(a && b && ${isBadStep}))`,
  }));

const scenarios: readonly Scenario[] = [
  pair,
  { ...pair, losses: 1 },
  { ...pair, crashes: 1, restarts: 1 },
  { ...pair, crashes: 1, amnesia: 1 },
];

test("no claim gets a yes that a run with terms up to 24 violates", { tags: "random" }, async () => {
  const seen = { yeses: 0, violated: 0 };
  const property = fc.asyncProperty(arbitrarySketch, fc.constantFrom(...scenarios), async (sketch, scenario) => {
    const model = await trackToy(sketch);
    const { yeses } = ask(model, scenario, 2_000);
    const violated = listViolated(model, scenario, 24);
    expect(yeses.filter((name) => violated.includes(name))).toEqual([]);
    seen.yeses += yeses.length;
    seen.violated += violated.length;
  });
  // This example has both answers, whatever the seed draws.
  const example: Sketch = {
    on: "Round: (state, { term }) => leadIf(term > state.term + 4, state)",
    claims:
      "atMostOneLeads(), oneLeaderPerEpoch(), always('order', ({ processes: [a, b] }) => a.state.term >= b.state.term)",
  };
  await fc.assert(property, { numRuns, endOnFailure: true, examples: [[example, pair]] });
  // Without both answers, the comparison could not fail.
  expect(Math.min(seen.yeses, seen.violated), tooFew()).toBeGreaterThan(Math.floor(numRuns / 10));
});
