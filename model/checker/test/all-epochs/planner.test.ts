/** What the planner makes of a test that fails in the graph, and when it asks the graph. */
import { describe, expect, test } from "vitest";
import { never } from "../../../../spec/claim.ts";
import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import { type Decision, decide, type Scenario } from "../../index.ts";
import { expectRealBug, makeToy, marks, pair, runaway, type Sketch, type Toy, withSteps } from "./toys.ts";

function decideEarly(model: Model<Toy>, scenario: Scenario = pair): Decision {
  return decide(model, scenario, { maxStates: 3_000 });
}

/** Process 1 tells process 2 each new term. Two timers of random lengths multiply the states of each term. */
function announce(on: Sketch["on"]): Sketch {
  const noise = ["a", "b"];
  return withSteps(
    runaway,
    {
      start: (state, context) =>
        context.self === 1 ? runaway.on["start"]!(state, context) : [state, ...noise.map((timer) => setTimer(timer))],
      round: ({ term, role }) => [{ term: term + 1, role }, send(2, { type: "Round", term }), setTimer("round")],
      Round: (state, { theirs }) => [{ ...state, term: theirs }],
      ...Object.fromEntries(noise.map((timer) => [timer, (state: Toy["State"]) => [state, setTimer(timer)] as const])),
      ...on,
    },
    Object.fromEntries(noise.map((timer) => [timer, [1, 4] as const])),
  );
}

const failedTest = expect.stringContaining("A declaration about epochs has failed its test");

describe("If the protocol fails a test of the graph", () => {
  const leadingIn = (special: number): Model<Toy> => {
    const sketch = announce({
      Round: (_state, { theirs }) => [{ term: theirs, role: theirs === special ? "leader" : "idle" }],
    });
    return makeToy(sketch, atMostOneLeads());
  };

  test("no other search says that a claim holds for all epochs, and the result names the test", {
    tags: "long",
  }, () => {
    expect(decideEarly(leadingIn(-5)).verdicts[0]!.verdict).toBe("holds");
    expect(decideEarly(leadingIn(90)).verdicts[0]!.verdict).toBe("violated");
    // That run of the hunt comes before the graph.
    const { verdicts, unused } = decide(leadingIn(90), pair, { maxStates: 3_000, budget: { moves: 0, longMoves: 0 } });
    expect(verdicts[0]!.verdict).not.toBe("holds");
    expect(unused).toContainEqual(failedTest);
  });

  test("only with requests, no verdict says that it holds with them", { tags: "long" }, () => {
    const sketch = announce({
      request: (state, { theirs }) => [state.term === theirs ? { ...state, role: "leader" } : state],
    });
    const { verdicts, unused } = decideEarly({ ...makeToy(sketch, atMostOneLeads()), requests: () => [{ term: 90 }] });
    expect(verdicts[0]).not.toMatchObject({ verdict: "holds", withRequests: { same: expect.toSatisfy((n) => n > 0) } });
    expect(unused).toContainEqual(failedTest);
  });
});

test("one special width of a gap gets no yes", () => {
  const sketch = withSteps(runaway, {
    round: ({ term, role }) => [{ term: term + 1, role }, send(2, { type: "Round", term }), setTimer("round")],
    Round: (state, { theirs }) => [theirs - state.term === 9 ? { ...state, role: "leader" } : state],
  });
  expectRealBug(makeToy(sketch, atMostOneLeads()), pair, 12);
});

test("the verdict names the mark saturation if a claim lacks only that", { tags: "long" }, () => {
  const claim = never<Toy>("behind", ({ processes: [one, two] }) => one!.state!.term < two!.state!.term, {
    relativeEpochs: true,
  });
  expect(decideEarly(makeToy(runaway, claim)).verdicts[0]).toMatchObject({ undeclared: "saturation" });
  expect(decideEarly(makeToy(runaway, { ...claim, ...marks })).verdicts[0]!.verdict).toBe("holds");
});
