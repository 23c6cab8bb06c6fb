/** History variables in the graph: the stand-ins, and what a model's own variables may forget. */
import { describe, expect, test } from "vitest";
import { always, type Claim, everyStep, never } from "../../../../spec/claim.ts";
import { atMostOneLeads, leadersOfEpochs, oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import { epochsTellLeadersApart, noRefusedLeaderStays } from "../../../../spec/claims/fencing.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import { leads } from "../../../../spec/world.ts";
import { explore, type Scenario } from "../../index.ts";
import { listYeses, searchGraph } from "./graph.ts";
import { expectRealBug, expectYes, makeToy, marks, pair, runaway, type Sketch, type Toy, withSteps } from "./toys.ts";

const bothClaims = [oneLeaderPerEpoch(), epochsTellLeadersApart()];
const amnesia: Scenario = { ...pair, crashes: 1, amnesia: 1 };

/** Process 2 leads in its first term after some ticks. Process 1 leads in each term from `first` on, one per tick. */
function makeLatecomer(ticks: number, first: 0 | 1): Sketch {
  return withSteps(
    runaway,
    {
      start: ({ term }, { self }) =>
        self === 1
          ? [{ term: term + first, role: "leader" }, setTimer("round")]
          : [{ term, role: "idle" }, setTimer("wake")],
      wake: (state) => [{ ...state, role: "leader" }],
    },
    { wake: ticks },
  );
}

describe("the stand-ins remember the three highest epochs that had a leader", () => {
  test("they hold while the leaders of epochs pile up without end", () => {
    expect(expectYes(makeToy(runaway, ...bothClaims), pair)).toMatchObject({ hasEpochs: true, drifts: true });
  });

  test("a second leader of a remembered epoch gets no yes", () => {
    expectRealBug(makeToy(makeLatecomer(1, 0), ...bothClaims), pair);
    expectYes(makeToy(makeLatecomer(1, 1), ...bothClaims), pair);
  });

  test("nor does a second leader of an epoch that has left the list", () => {
    expectRealBug(makeToy(makeLatecomer(6, 0), ...bothClaims), pair);
  });

  test("a first leader below a full list costs the answer, although the claims hold", () => {
    const model = makeToy(makeLatecomer(6, 1), ...bothClaims);
    const [real] = explore(model, { ...pair, bounds: { term: 12 } }).verdicts;
    expect(real!.verdict).toBe("holds within bounds");
    expect(searchGraph(model, pair)).toBe("no yes");
  });

  test("two leaders without epochs break only “epochs tell leaders apart”", () => {
    const leadership: Sketch["leadership"] = ({ self }, { role }) => ({ leader: role === "leader" ? self : null });
    const sketch = { ...makeLatecomer(1, 0), leadership };
    expectRealBug(makeToy(sketch, epochsTellLeadersApart()), pair);
    expect(expectYes(makeToy(sketch, oneLeaderPerEpoch()), pair).hasEpochs).toBe(false);
  });

  test.each([
    ["shifted", pair],
    ["pinned", amnesia],
  ])("the epoch -1 can come back after it was forgotten, with %s epochs", (_how, scenario) => {
    const sketch: Sketch = {
      ...withSteps(makeLatecomer(6, 0), {
        round: ({ term }) => [{ term: term + 1, role: "retired" }, setTimer("round")],
      }),
      leadership: ({ self }, { role }) => (role === "leader" ? { leader: self, epoch: -1 } : { leader: null }),
    };
    expectRealBug(makeToy(sketch, ...bothClaims), { ...scenario, ...(scenario === amnesia && { crashing: [2] }) });
  });

  test("a claim that has only the name and the history variable of the original gets no stand-in", () => {
    const holds = ({ history }: { readonly history: unknown }): boolean => (history as unknown[]).length < 6;
    expectRealBug(makeToy(runaway, { ...oneLeaderPerEpoch(), holds } as Claim), pair);
  });
});

describe("a leader that your data refuses", () => {
  const refused = makeLatecomer(3, 1);

  test("gets no yes if it stays", () => {
    expectRealBug(makeToy(withSteps(refused, { round: (state) => [state] }), noRefusedLeaderStays(1)), pair);
    expect(listYeses(searchGraph(makeToy(refused, noRefusedLeaderStays(1)), pair))).toEqual([]);
  });

  test("gets a yes if it steps down", () => {
    const leaving = withSteps(
      refused,
      {
        wake: (state) => [{ ...state, role: "leader" }, setTimer("leave")],
        leave: (state) => [{ ...state, role: "idle" }],
      },
      { leave: 1 },
    );
    expectYes(makeToy(leaving, noRefusedLeaderStays(0), noRefusedLeaderStays(1)), pair);
  });

  test("gets no yes if it has no epoch, and the epoch that refuses it is forgotten", () => {
    const sketch: Sketch = {
      timers: { leave: 1 },
      on: {
        start: (state, { self }) => (self === 1 ? [{ ...state, role: "leader" }, setTimer("leave")] : [state]),
        leave: ({ term }) => [{ term: term + 1, role: "idle" }, send(2, { type: "Yours", term: term + 1 })],
        Yours: (_state, { theirs }) => [{ term: theirs, role: "caretaker" }],
      },
      leadership: ({ self }, { term, role }) =>
        role === "caretaker" ? { leader: self } : { leader: role === "leader" ? self : null, epoch: term },
    };
    expectRealBug(makeToy(sketch, noRefusedLeaderStays(1)), pair);
  });
});

describe("a history variable of the model", () => {
  /** The last term in which somebody has led; -1 before that, and once it is forgotten. */
  const lastLed: History<Toy, number> = {
    name: "last led",
    words: "the last term in which somebody has led",
    initial: -1,
    next: (last, _before, after) => (leads(after) ? after.state!.term : last),
    shift: (last, shift) => (last < 0 ? last : Math.max(-1, shift(last))),
  };
  const about = { ...marks, history: lastLed };
  /** Process 1 leads in its first term only. Process 2 follows its terms, so the first one is soon forgotten. */
  const retiring = withSteps(runaway, {
    round: ({ term }) => [
      { term: term + 1, role: "retired" },
      send(2, { type: "Round", term: term + 1 }),
      setTimer("round"),
    ],
    Round: (_state, { theirs }) => [{ term: theirs, role: "follower" }],
  });

  test("may forget old epochs only if its claim has the mark", () => {
    const ask = (name: string, mayForget: boolean): Claim<Toy> =>
      always<Toy, number>(name, ({ history, processes }) => history <= processes[0]!.state!.term, {
        ...about,
        mayForget,
      });
    expect(listYeses(searchGraph(makeToy(retiring, ask("unmarked", false), ask("marked", true)), pair))).toEqual([
      "marked",
    ]);
  });

  test.each([false, true])("gets no yes for a claim that needs a forgotten epoch, if mayForget is %s", (mayForget) => {
    const claim = never<Toy, number>(
      "somebody has led, and process 2 follows",
      ({ history, processes }) => history >= 0 && processes[1]!.state!.role === "follower",
      { ...about, mayForget },
    );
    expectRealBug(makeToy(retiring, claim), pair);
  });

  test("gets no yes if the forgotten epoch matters only some steps later", () => {
    const slow = withSteps(retiring, {
      Round: ({ role }, { theirs }) => [{ term: theirs, role: role === "idle" ? "learning" : "follower" }],
    });
    const claim = never<Toy, number>(
      "somebody has led, and process 2 follows",
      ({ history, processes }) => history >= 0 && processes[1]!.state!.role === "follower",
      { ...about, mayForget: true },
    );
    expectRealBug(makeToy(slow, claim), pair);
  });

  test("gets no yes if it measures a gap", () => {
    type Lead = { readonly first: number; readonly isFar: boolean };
    const history: History<Toy, Lead> = {
      name: "lead",
      words: "whether a process is far ahead of the first term",
      initial: { first: 0, isFar: false },
      next: ({ first }, _before, after) => ({ first, isFar: after.state!.term - first >= 5 }),
      shift: ({ first, isFar }, shift) => ({ first: shift(first), isFar }),
    };
    expectRealBug(
      makeToy(
        runaway,
        never<Toy, Lead>("far", (world) => world.history.isFar, { ...marks, history }),
      ),
      pair,
    );
  });

  test("keeps the order of its epochs when gaps are merged", () => {
    const isKnown = always<Toy, number>(
      "process 1 has the last term that had a leader",
      ({ history, processes }) => history === processes[0]!.state!.term,
      { ...about, mayForget: true },
    );
    expectYes(makeToy(runaway, isKnown), pair);
    expectRealBug(makeToy(makeLatecomer(6, 1), isKnown), pair);
  });

  test("keeps an epoch apart that lies within a wide gap", () => {
    // Process 1 leads in the terms 0 to 3. The random walks that test `mayForget` end before that.
    const sketch: Sketch = {
      ...withSteps(
        runaway,
        {
          round: ({ term, role }) => [
            { term: term + 1, role: role === "leader+++" || role === "retired" ? "retired" : `${role}+` },
            setTimer("round"),
          ],
        },
        { round: 100 },
      ),
      leadership: ({ self }, { term, role }) => ({ leader: role.startsWith("leader") ? self : null, epoch: term }),
    };
    const claim = never<Toy, number>(
      "process 1 has left the last term that had a leader",
      ({ history, processes }) => history >= 0 && history < processes[0]!.state!.term,
      { ...about, mayForget: true },
    );
    expectRealBug(makeToy(sketch, claim), pair);
  });

  test("that keeps every epoch does not hold back another claim", () => {
    const keeping = always("anything", () => true, { ...marks, mayForget: true, history: leadersOfEpochs });
    expect(listYeses(searchGraph(makeToy(runaway, keeping, atMostOneLeads()), pair))).toEqual(["at most one leads"]);
  });

  const steps: History<Toy, number> = {
    name: "steps",
    words: "the number of changes",
    initial: 0,
    next: (count) => count + 1,
    shift: (count) => count,
  };

  test("nor does one that counts without end", () => {
    const counting = always<Toy, number>("anything", () => true, { history: steps });
    const outcome = searchGraph(makeToy(runaway, counting, atMostOneLeads()), pair, 1_000);
    expect(listYeses(outcome)).toEqual(["at most one leads"]);
  });

  test("is seen by a claim about steps, although the same step has passed with another value", () => {
    const history = { ...steps, next: (count: number) => Math.min(7, count + 1) };
    const claim = everyStep<Toy, number>("few changes", (_before, _after, world) => world.history < 7, { history });
    expectRealBug(makeToy(runaway, claim), pair);
  });

  test("is not confused with another one of the same name", () => {
    const upTo = (most: number): Model<Toy>["claims"][number] => {
      const history = { ...steps, next: (count: number) => Math.min(most, count + 1) };
      return always<Toy, number>(`at most 4 of ${most}`, (world) => world.history <= 4, { history });
    };
    const model = makeToy(runaway, upTo(4), upTo(5), upTo(3));
    expect(listYeses(searchGraph(model, pair))).toEqual(["at most 4 of 4", "at most 4 of 3"]);
  });
});
