/** The search in all epochs builds no graph twice, and gives up early on one that has no end. */
import { describe, expect, test } from "vitest";
import { always } from "../../../../spec/claim.ts";
import { atMostOneLeads, leadersOfEpochs } from "../../../../spec/claims/election.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import { withTally } from "../../semantics/tally.ts";
import { listYeses, searchGraph } from "./graph.ts";
import { expectYes, makeToy, marks, pair, runaway, type Sketch, type Toy, withSteps } from "./toys.ts";

/** The yeses of a search, and the states of all its graphs together. */
function measure(model: Model<Toy>, maxStates: number): { readonly yeses: readonly string[]; readonly states: number } {
  const tally = { states: 0, hasAllEpochs: false };
  const yeses = listYeses(searchGraph(withTally(model, tally), pair, maxStates));
  return { yeses, states: tally.states };
}

describe("a list in the state", () => {
  /** The leader begins with `first` entries, and adds one in each term until it has `most`. */
  function makeLogger(first: number, most: number): Model<Toy> {
    const model = makeToy(runaway, atMostOneLeads());
    const { protocol } = model;
    const logged = (state: Toy["State"], entries: number): Toy["State"] =>
      Object.assign({}, state, { log: Array.from({ length: entries }, () => "entry") });
    const step: typeof protocol.step = (cluster, state, event) => {
      const [next, ...effects] = protocol.step(cluster, state, event);
      const { log } = state as { readonly log?: readonly string[] };
      return [logged(next, log === undefined ? first : Math.min(most, log.length + 1)), ...effects];
    };
    return { ...model, protocol: { ...protocol, step } };
  }

  test("that keeps getting longer ends the graph long before its limit", () => {
    const { yeses, states } = measure(makeLogger(0, Number.POSITIVE_INFINITY), 4_000);
    expect(yeses).toEqual([]);
    expect(states).toBeLessThan(1_000);
  });

  test.each([
    ["has 24 entries in the end", 0, 24],
    ["is long from the start", 40, 40],
  ])("that %s gets a yes", (_, first, most) => {
    const { protocol, ...rest } = makeLogger(first, most);
    // The lengths are only measured while a graph of some size is built.
    expectYes({ ...rest, protocol: { ...protocol, timers: () => ({ round: 600 }) } }, pair);
  });
});

describe("a history variable of the model", () => {
  test("that is refused no longer lowers the limit of the other claims", { tags: ["long"] }, () => {
    // The leader's first terms are short, so the history variable has many epochs long before the graph is large.
    const slowing = withSteps(
      runaway,
      {
        round: ({ term, role }) =>
          role === "leader++++"
            ? [{ term, role }, setTimer("rest")]
            : [{ term: term + 1, role: `${role}+` }, setTimer("round")],
      },
      { rest: 60_000 },
    );
    const sketch: Sketch = {
      ...slowing,
      leadership: ({ self }, { term, role }) => ({ leader: role.startsWith("leader") ? self : null, epoch: term }),
    };
    const keeping = always("anything", () => true, { ...marks, mayForget: true, history: leadersOfEpochs });
    const alone = measure(makeToy(sketch, atMostOneLeads()), 100_000);
    const together = measure(makeToy(sketch, keeping, atMostOneLeads()), 100_000);
    expect(together.yeses).toEqual(["at most one leads"]);
    expect(together.states).toBeLessThan(1.1 * alone.states);
  });

  test("shares a small graph with the other claims", () => {
    const history: History<Toy, boolean> = {
      name: "has changed",
      words: "whether some process has changed its state",
      initial: false,
      next: () => true,
      shift: (hasChanged) => hasChanged,
    };
    const remembering = always<Toy, boolean>("anything", () => true, { history });
    const slow = { ...runaway, timers: { round: 500 } };
    const alone = measure(makeToy(slow, remembering), 4_000);
    const together = measure(makeToy(slow, remembering, atMostOneLeads()), 4_000);
    expect(together).toEqual({ yeses: ["anything", "at most one leads"], states: alone.states });
  });
});
