/** Lazy timers, coarse fairness and the second graph. */
import { describe, expect, test } from "vitest";
import { alwaysEventually, eventually, eventuallyAlways, leadsTo, never, recoverable } from "../../../../spec/claim.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Fairness } from "../../../../spec/fairness.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Ticks } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import { explore, type Scenario } from "../../index.ts";
import { lazy, listDrawnRemainders, timely } from "../../semantics/timings.ts";
import { listYeses, searchGraph } from "./graph.ts";
import {
  expectRealBug,
  expectYes,
  type Handler,
  makeToy,
  pair,
  type Sketch,
  someoneIs,
  type Toy,
  withSteps,
} from "./toys.ts";

const alone: Scenario = { ...pair, nodes: 1 };
const hasLeader = someoneIs("leader");

describe("the graph assumes no fairness that the claim does not", () => {
  /** Each process needs its start, a tick, a timeout and a delivery until it is ready. */
  const warming: Sketch = {
    isSymmetric: true,
    timers: { warm: 1 },
    on: {
      start: (state) => [state, setTimer("warm")],
      warm: (state, { self }) => [state, send(self, { type: "Ready", term: state.term })],
      Ready: (state) => [{ ...state, role: "ready" }],
    },
  };
  const areReady = ({ processes }: World<Toy>): boolean =>
    processes.every(({ state, status }) => status === "up" && state.role === "ready");
  const ask = (fairness: Partial<Fairness>, good = areReady): Model<Toy> =>
    makeToy(warming, alwaysEventually<Toy>("it comes", good, { fairness }));
  const staggered: Scenario = { ...pair, start: "staggered" };

  test.each(["deliveries", "timers", "starts", "time"] as const)("%s", (kind) => {
    expectRealBug(ask({ [kind]: "none" }), staggered);
    expectYes(ask({ [kind]: "weak" }), staggered);
  });

  test("healing", () => {
    const isWhole = ({ partitioned }: World<Toy>): boolean => !partitioned;
    expectRealBug(ask({ healing: "none" }, isWhole), { ...pair, partitions: 1 });
    expectYes(ask({ healing: "weak" }, isWhole), { ...pair, partitions: 1 });
  });

  test("nor that of another claim in the same graph", () => {
    const claims = (["weak", "none"] as const).map((healing) =>
      alwaysEventually<Toy>(healing, ({ partitioned }) => !partitioned, { fairness: { healing } }),
    );
    expect(listYeses(searchGraph(makeToy(warming, ...claims), { ...pair, partitions: 1 }))).toEqual(["weak"]);
  });

  test("returns", () => {
    expectRealBug(ask({}), { ...pair, crashes: 1, restarts: 1 });
    expectYes(ask({ returns: "weak" }), { ...pair, crashes: 1, restarts: 1 });
  });

  test("a fault that is still possible does not have to happen", () => {
    expectRealBug(
      ask({}, ({ faults }) => faults.crashes > 0),
      { ...pair, crashes: 1 },
    );
  });
});

/** Two timers race in each term. The process leads as soon as `win` runs out first. */
function makeRace(win: Ticks, lose: Ticks): Sketch {
  const arm: Handler = (state) => [state, setTimer("win"), setTimer("lose")];
  return {
    timers: { win, lose },
    on: {
      start: arm,
      win: (state) => [{ ...state, role: "leader" }],
      lose: (state, context) =>
        state.role === "leader" ? [state] : arm({ term: state.term + 1, role: "loser" }, context),
    },
  };
}

describe("a lazy timer has every real duration", () => {
  test("the shortest", () => {
    expectRealBug(makeToy(makeRace([2, 5], 2), never<Toy>("it leads", hasLeader)), alone);
    expectYes(makeToy(makeRace([3, 5], 2), never<Toy>("it leads", hasLeader)), alone);
  });

  test("the longest", () => {
    expectRealBug(makeToy(makeRace([1, 4], 4), never<Toy>("it loses", someoneIs("loser"))), alone);
    expectYes(makeToy(makeRace([1, 3], 4), never<Toy>("it loses", someoneIs("loser"))), alone);
  });

  test.each<Ticks>([3, [1, 2], [2, 6]].map((ticks) => [ticks] as never))(
    "and stands for exactly the real remainders of %j",
    (duration) => {
      const [longest] = lazy.arm(duration);
      for (let passed = 0; passed <= longest!; passed++) {
        const real = timely.arm(duration).flatMap((drawn) => (drawn < passed ? [] : [drawn - passed]));
        expect(new Set(listDrawnRemainders(longest! - passed, duration))).toEqual(new Set(real));
      }
    },
  );

  test("a fast clock is a part of the graph", () => {
    const sketch: Sketch = {
      timers: { early: 1, late: [2, 3] },
      on: {
        start: (state, { self }) => [state, setTimer(self === 1 ? "early" : "late")],
        early: (state) => [state, send(2, { type: "Stay", term: state.term })],
        Stay: (state) => [state.role === "idle" ? { ...state, role: "follower" } : state],
        late: (state) => [state.role === "idle" ? { ...state, role: "leader" } : state],
      },
    };
    const model = makeToy(sketch, never<Toy>("it leads", hasLeader));
    expectRealBug(model, { ...pair, extraTicks: 1 });
    expectYes(model, pair);
  });

  test("a run that only lazy timers have costs the answer", () => {
    // A real `wait` of 1 holds up the extra tick that makes the echo early. A real `wait` of 2 makes `then` too late.
    const advance =
      (from: string, to: string): Handler =>
      (state) => [state.role === from ? { ...state, role: to } : state];
    const sketch: Sketch = {
      timers: { call: 1, echo: 1, wait: [1, 2], after: 1, deadline: 2 },
      on: {
        start: (state, { self }) =>
          self === 1 ? [state, setTimer("call"), setTimer("wait"), setTimer("deadline")] : [state],
        call: (state) => [state, send(2, { type: "Call", term: state.term })],
        Call: (state) => [state, setTimer("echo")],
        echo: (state) => [state, send(1, { type: "Echo", term: state.term })],
        Echo: advance("idle", "answered"),
        wait: (state, context) => [advance("answered", "hopeful")(state, context)[0], setTimer("after")],
        after: advance("hopeful", "leader"),
        deadline: (state) => [state.role === "leader" ? state : { ...state, role: "late" }],
      },
    };
    const model = makeToy(sketch, never<Toy>("it leads", hasLeader));
    expect(explore(model, { ...pair, extraTicks: 1 }).verdicts[0]!.verdict).toBe("holds");
    expect(searchGraph(model, { ...pair, extraTicks: 1 })).toBe("no yes");
  });
});

describe("the second graph draws the durations", () => {
  const claims = [
    eventually<Toy>("it leads", hasLeader),
    alwaysEventually<Toy>("it leads again and again", hasLeader),
    eventuallyAlways<Toy>("it leads for good", hasLeader),
    leadsTo<Toy>("a loser leads", someoneIs("loser"), hasLeader),
  ];

  test.each<readonly [Ticks, Ticks]>([
    [[1, 3], 2],
    [[120, 122], 121],
  ])("a race of %j against %j is won with probability 1", (win, lose) => {
    const { kept } = expectYes(makeToy(makeRace(win, lose), ...claims), alone);
    expect([...kept.values()].map((about) => about!.almostSurely)).toEqual([true, true, true, true]);
  });

  test("a race that is always won needs no luck", () => {
    const { kept } = expectYes(makeToy(makeRace([1, 2], 3), ...claims), alone);
    expect([...kept.values()].map((about) => about!.almostSurely)).toEqual([false, false, false, false]);
  });

  /** The same race, but the term stays, so that a bounded search sees the whole loop. */
  const inOneTerm = (race: Sketch): Sketch =>
    withSteps(race, {
      lose: (state, context) =>
        state.role === "leader" ? [state] : race.on["start"]!({ ...state, role: "loser" }, context),
    });

  test("an adversary wins each tie", () => {
    expectRealBug(makeToy(inOneTerm(makeRace([2, 3], 2)), ...claims), alone);
    expect(searchGraph(makeToy(makeRace([2, 3], 2), ...claims), alone)).toBe("no yes");
  });

  test("an adversary chooses the durations if the claim says so", () => {
    const unlucky = claims.map((claim) => ({ ...claim, fairness: { ...claim.fairness, durations: "none" as const } }));
    expectRealBug(makeToy(inOneTerm(makeRace([1, 3], 2)), ...unlucky), alone);
  });

  test("a bad loop is found although one of its timers always has a short duration", () => {
    // Two timers take turns, one in each tick. As soon as one of them is late, the process leads.
    const turn =
      (timer: string): Handler =>
      (state) =>
        state.role === "leader" || state.role === timer
          ? [{ ...state, role: "leader" }]
          : [{ ...state, role: timer }, setTimer(timer), setTimer("watch")];
    const sketch: Sketch = {
      timers: { even: [2, 6], odd: [2, 6], second: 1, watch: 2 },
      on: {
        start: (state, context) => [...turn("even")(state, context), setTimer("second")],
        second: turn("odd"),
        even: turn("even"),
        odd: turn("odd"),
        watch: (state) => [{ ...state, role: "leader" }],
      },
    };
    expectRealBug(makeToy(sketch, eventually<Toy>("it leads", hasLeader, { fairness: { durations: "none" } })), alone);
    expectYes(makeToy(sketch, eventually<Toy>("it leads", hasLeader)), alone);
  });

  test("it begins with the suspects of each claim", () => {
    const lucky = alwaysEventually<Toy>(
      "a crash, or it leads",
      (world) => world.faults.crashes > 0 || hasLeader(world),
    );
    const broken = alwaysEventually<Toy>("no crash", ({ faults }) => faults.crashes === 0);
    const model = makeToy(inOneTerm(makeRace([1, 3], 2)), lucky, broken);
    expect(listYeses(searchGraph(model, { ...pair, crashes: 1 }))).toEqual([lucky.name]);
  });

  test("a bad loop is also found without time", () => {
    const strict = withSteps(inOneTerm(makeRace([1, 3], 2)), {
      win: (state) => [state.role === "loser" ? state : { ...state, role: "leader" }],
    });
    expectRealBug(makeToy(strict, ...claims), { ...alone, timing: "asynchronous" });
  });

  test("a claim that reads the faults sees them there, too", () => {
    const claim = alwaysEventually<Toy>(
      "no crash, or it leads",
      (world) => world.faults.crashes === 0 || hasLeader(world),
    );
    const scenario = { ...pair, crashes: 1 };
    expectRealBug(makeToy(inOneTerm(makeRace([2, 3], 2)), claim), scenario);
    expectYes(makeToy(inOneTerm(makeRace([1, 3], 2)), claim), scenario);
  });

  test("a claim whose second graph is too large does not hold back another one", () => {
    const sure = never<Toy>("it resigns", someoneIs("resigned"));
    const model = makeToy(makeRace([1, 40], [1, 40]), sure, claims[0]!);
    expect(listYeses(searchGraph(model, alone, 600))).toEqual([sure.name]);
    expectYes(model, alone);
  });
});

describe("a run that waits since before its loop", () => {
  /** The process asks once, and then waits for good. It may be served in between. */
  const asking = (between: string): Sketch => ({
    timers: { first: 1, poll: [1, 2] },
    on: {
      start: (state) => [{ ...state, role: "asking" }, setTimer("first")],
      first: (state) => [{ ...state, role: between }, setTimer("poll")],
      poll: (state) => [{ ...state, role: "waiting" }, setTimer("poll")],
    },
  });
  const once = [leadsTo<Toy>("who asks leads", someoneIs("asking"), hasLeader), eventually<Toy>("it leads", hasLeader)];

  test("breaks a claim whose condition is true only on the way there", () => {
    expectRealBug(makeToy(asking("waiting"), ...once), alone);
  });

  test("does not, if it was served on the way", () => {
    expectYes(makeToy(asking("leader"), ...once), alone);
  });

  test("still breaks the claims about its end", () => {
    const ends = [alwaysEventually<Toy>("again", hasLeader), recoverable<Toy>("can", hasLeader)];
    expectRealBug(makeToy(asking("leader"), ...ends), alone);
  });
});

test("a leader that comes and goes does not lead for good", () => {
  const blink: Handler = (state) => [
    { ...state, role: state.role === "leader" ? "idle" : "leader" },
    setTimer("blink"),
  ];
  const sketch: Sketch = { timers: { blink: [1, 2] }, on: { start: blink, blink } };
  expectRealBug(makeToy(sketch, eventuallyAlways<Toy>("for good", hasLeader)), alone);
  expectYes(makeToy(sketch, alwaysEventually<Toy>("again", hasLeader), recoverable<Toy>("can", hasLeader)), alone);
});
