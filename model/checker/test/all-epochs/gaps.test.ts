/** Merged gaps and pinned epochs: the graph says yes only if the declaration of epochs is true. */
import { describe, expect, test } from "vitest";
import { always, everyStep, never, sometimes } from "../../../../spec/claim.ts";
import { atMostOneLeads, oneLeaderPerEpoch } from "../../../../spec/claims/election.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { World } from "../../../../spec/world.ts";
import { suitsAllEpochs } from "../../all-epochs/index.ts";
import { calmScenario, type Scenario } from "../../index.ts";
import { listYeses, searchGraph } from "./graph.ts";
import {
  expectRealBug,
  expectYes,
  type Handler,
  makeToy,
  marks,
  pair,
  runaway,
  type Sketch,
  type Toy,
  withSteps,
} from "./toys.ts";

const restart: Scenario = { ...pair, crashes: 1, restarts: 1, crashing: [2] };

describe("the width must exceed the sum of the raises in one transition", () => {
  /** Process 2 skips two terms when it returns. Process 1 gives it a role if it is still two terms behind. */
  const skipping = (role: string, saturation: number): Model<Toy> => {
    const sketch = withSteps(runaway, {
      start: (state, context) => {
        if (state.role !== "back") return runaway.on["start"]!(state, context);
        return [{ term: state.term + 1, role: "idle" }, send(1, { type: "Hello", term: state.term + 1 })];
      },
      Hello: (state, { theirs }) =>
        theirs + 1 < state.term ? [state, send(2, { type: "Behind", term: theirs })] : [state],
      Behind: (state) => [{ ...state, role }],
    });
    const init: Sketch["init"] = (_cluster, disk) =>
      disk ? { term: disk.term + 1, role: "back" } : { term: 0, role: "idle" };
    return makeToy({ ...sketch, init, saturation }, atMostOneLeads());
  };

  test.each([2, 3])("a bug behind the two raises of a restart gets no yes with the width %i", (saturation) => {
    expectRealBug(skipping("leader", saturation), restart);
  });

  test("without the bug, the width 3 is enough", () => {
    expectYes(skipping("follower", 3), restart);
  });

  const announcing = withSteps(runaway, {
    round: ({ term, role }) => [{ term: term + 1, role }, send(2, { type: "Round", term }), setTimer("round")],
  });
  /** The raise of `init` is only in the state before the start step. A lost write puts that state on the disk. */
  const forgetful: Sketch = {
    ...withSteps(runaway, { start: (state, context) => runaway.on["start"]!({ ...state, role: "idle" }, context) }),
    init: (_cluster, disk) => (disk ? { term: disk.term + 1, role: "back" } : { term: 0, role: "idle" }),
    durable: ({ term, role }) => ({ term: role === "back" ? term + 1 : term }),
  };

  test.each<readonly [string, Sketch, Scenario]>([
    [
      "a step and the write of a torn step",
      { ...announcing, durable: ({ term }) => ({ term: term + 1 }) },
      { ...pair, crashes: 1, tornSteps: 1 },
    ],
    [
      "a step and the leadership that a history variable sees",
      {
        ...runaway,
        leadership: ({ self }, { term, role }) => ({ leader: role === "leader" ? self : null, epoch: term + 1 }),
      },
      pair,
    ],
    [
      "the write of a crash and the boot that a history variable sees",
      { ...runaway, init: forgetful.init!, durable: ({ term }) => ({ term: term + 1 }) },
      restart,
    ],
  ])("%s need the width 3", (_what, sketch, scenario) => {
    expect(searchGraph(makeToy(sketch, oneLeaderPerEpoch()), scenario)).toBe("no yes");
    expectYes(makeToy({ ...sketch, saturation: 3 }, oneLeaderPerEpoch()), scenario);
  });

  test("a boot and the write that its start step overwrites need the width 3", () => {
    // This claim has no history variable, which would need the width 3 for another reason.
    const scenario = { ...restart, crashes: 2, lostWrites: 1 };
    expect(searchGraph(makeToy(forgetful, atMostOneLeads()), scenario)).toBe("no yes");
    expectYes(makeToy({ ...forgetful, saturation: 3 }, atMostOneLeads()), scenario);
  });

  test.each([2, 3])("a bug behind a boot and its overwritten write gets no yes with the width %i", (saturation) => {
    // Process 1 stops in term 6. Only then does process 2 keep a term on its disk, which a lost write raises by 2.
    const sketch: Sketch = {
      ...withSteps(runaway, {
        start: (state, context) =>
          state.role === "back" ? [{ ...state, role: "told" }] : runaway.on["start"]!(state, context),
        round: ({ term, role }) =>
          role === "leader++++++"
            ? [{ term, role }, send(2, { type: "Stop", term })]
            : [{ term: term + 1, role: `${role}+` }, setTimer("round")],
        Stop: (state) => [{ ...state, role: "told" }],
      }),
      init: forgetful.init!,
      durable: (state) => (state.role === "told" || state.role === "back" ? forgetful.durable!(state) : null),
      saturation,
    };
    const isBehind = ({ processes: [first, second], faults }: World<Toy>): boolean =>
      faults.lostWrites > 0 &&
      faults.crashes === 2 &&
      second!.state?.role === "told" &&
      second!.state.term < first!.state!.term;
    const model = makeToy(sketch, never<Toy>("it is behind after a lost write", isBehind, marks));
    expectRealBug(model, { ...restart, crashes: 2, restarts: 2, lostWrites: 1 });
  });
});

describe("the epochs to which a process can go back keep their numbers", () => {
  /** Process 1 grants a new term to process 2 after one tick, and to process 3 after two. */
  const granting = (first: number, durable?: Sketch["durable"]): Model<Toy> => {
    const sketch: Sketch = {
      timers: { 2: 1, 3: 2 },
      init: (_cluster, disk) => ({ term: disk?.term ?? first, role: "idle" }),
      on: {
        start: (state, { self }) => (self === 1 ? [state] : [state, setTimer(String(self))]),
        2: (state) => [state, send(1, { type: "Ask", term: state.term })],
        3: (state) => [state, send(1, { type: "Ask", term: state.term })],
        Ask: ({ term, role }, { from }) => [{ term: term + 1, role }, send(from, { type: "Grant", term: term + 1 })],
        Grant: (_state, { theirs }) => [{ term: theirs, role: "leader" }],
      },
    };
    return makeToy({ ...sketch, ...(durable && { durable }) }, oneLeaderPerEpoch());
  };
  const amnesia: Scenario = { ...calmScenario, crashes: 1, amnesia: 1 };
  const anyRestart: Scenario = { ...calmScenario, crashes: 1, restarts: 1 };

  test.each([0, 5])("amnesia of the grantor repeats a grant if the first term is %i", (first) => {
    expectRealBug(granting(first), amnesia);
    expectYes(granting(first), { ...amnesia, crashing: [2, 3] });
  });

  test.each([0, 5])("so does a restart with nothing on the disk if the first term is %i", (first) => {
    const diskless = granting(first, () => null);
    expectRealBug(diskless, anyRestart);
    expectYes(diskless, { ...anyRestart, crashing: [2, 3] });
    expectYes(granting(first), anyRestart);
  });

  test("the other epochs still rise without end", () => {
    const found = expectYes(makeToy(runaway, oneLeaderPerEpoch()), { ...pair, crashes: 1, amnesia: 1, crashing: [2] });
    expect(found).toMatchObject({ rises: true, search: { relativeEpochs: false } });
  });

  test("a first term that is too high to be pinned gives no answer", () => {
    expect(searchGraph(granting(500), { ...amnesia, crashing: [2, 3] })).toBe("no yes");
  });
});

describe("a protocol that breaks its declaration gets no yes", () => {
  /** Process 2 follows the terms of process 1, and also leads if `isTurn` says so. */
  const following = (isTurn: (own: number, theirs: number) => boolean): Model<Toy> => {
    const sketch = withSteps(runaway, {
      round: ({ term, role }) => [
        { term: term + 1, role },
        send(2, { type: "Round", term: term + 1 }),
        setTimer("round"),
      ],
      Round: ({ term }, { theirs }) => [{ term: theirs, role: isTurn(term, theirs) ? "leader" : "idle" }],
    });
    return makeToy(sketch, atMostOneLeads());
  };
  const amnesiaOfFirst: Scenario = { ...pair, crashes: 1, amnesia: 1, crashing: [1] };

  test("one that only compares the order of terms gets its yes", () => {
    const model = following((own, theirs) => theirs < own);
    expect(expectYes(model, pair)).toMatchObject({ rises: true, drifts: false });
  });

  test.each<readonly [string, (own: number, theirs: number) => boolean]>([
    ["from some term on", (_own, theirs) => theirs >= 20],
    ["in every seventh term", (_own, theirs) => theirs % 7 === 0],
    ["in one term", (_own, theirs) => theirs === 20],
    ["in a term that is in a typed array", (_own, theirs) => Uint8Array.of(17).includes(theirs)],
    ["where a term gets another digit", (own, theirs) => own < theirs && String(theirs) < String(own)],
  ])("it behaves differently %s", (_when, isTurn) => {
    expectRealBug(following(isTurn), pair, 22);
    expectRealBug(following(isTurn), amnesiaOfFirst, 22);
  });

  test("it measures a gap that is wider than declared", () => {
    const measuring = (saturation: number, role: string): Model<Toy> => {
      const sketch = withSteps(runaway, {
        round: ({ term, role }) => [{ term: term + 1, role }, send(2, { type: "Round", term }), setTimer("round")],
        Round: (state, { theirs }) => [theirs - state.term >= 5 ? { ...state, role } : state],
      });
      return makeToy({ ...sketch, saturation }, atMostOneLeads());
    };
    expectRealBug(measuring(2, "leader"), pair);
    expectRealBug(measuring(5, "leader"), pair);
    expect(expectYes(measuring(5, "follower"), pair)).toMatchObject({ drifts: true, search: { saturation: 5 } });
  });

  test("it compares its term with one in a request", () => {
    const sketch = withSteps(runaway, {
      request: (state, { theirs }) => [state.term > theirs ? { ...state, role: "deposed" } : state],
    });
    const claim = never<Toy>("deposed", ({ processes }) => processes[0]!.state?.role === "deposed");
    expectRealBug({ ...makeToy(sketch, claim), requests: () => [{ term: 6 }] }, { ...pair, requests: 1 });
  });

  test("the declaration leaves out the term of a message", () => {
    const model = following((own, theirs) => theirs < own);
    expect(searchGraph({ ...model, epochs: { ...model.epochs!, message: (same) => same } }, pair)).toBe("no yes");
  });
});

test("a counter that rises with the term stays a part of the state", () => {
  const counting = (last: string): Model<Toy> => {
    const sketch = withSteps(runaway, {
      round: ({ term, role }) => [{ term: term + 1, role }, send(2, { type: "Round", term }), setTimer("round")],
      Round: ({ role }, { theirs }) => [{ term: theirs, role: role.length < 20 && role !== last ? `${role}+` : last }],
    });
    return makeToy(sketch, atMostOneLeads());
  };
  expectRealBug(counting("leader"), pair, 22);
  expectYes(counting("tired"), pair);
});

describe("a claim that reads a term needs marks that are true", () => {
  const measureLead = ({ processes: [first, second] }: World<Toy>): number => first!.state!.term - second!.state!.term;

  test("one that compares the order gets its yes only with the marks", () => {
    const isAhead = (world: World<Toy>): boolean => measureLead(world) >= 0;
    const model = makeToy(runaway, always<Toy>("unmarked", isAhead), always<Toy>("marked", isAhead, marks));
    expect(listYeses(searchGraph(model, pair))).toEqual(["marked"]);
  });

  test.each([
    always<Toy>("the lead is small", (world) => measureLead(world) < 5, marks),
    sometimes<Toy>("the lead is 6", (world) => measureLead(world) === 6, marks),
    everyStep<Toy>("the lead is small after a step", (_before, _after, world) => measureLead(world) < 5, marks),
    everyStep<Toy>("no step reaches term 7", (_before, { state }) => state!.term !== 7, marks),
  ])("“$name” has false marks, and does not hold back another claim", (claim) => {
    expectRealBug(makeToy(runaway, claim), pair);
    expect(listYeses(searchGraph(makeToy(runaway, claim, atMostOneLeads()), pair))).toEqual(["at most one leads"]);
  });

  test("a claim is tested again in a state that looks the same, once no message fills its gap", () => {
    // Process 1 announces its first four terms at once. So each stored lead is first seen without a wide gap.
    const hurry: Handler = ({ term, role }) =>
      role.length === 4
        ? [{ term, role }, setTimer("round")]
        : [
            { term: term + 1, role: `${role}+` },
            send(2, { type: "Round", term: term + 1 }),
            send(1, { type: "Hurry", term: term + 1 }),
          ];
    const sketch = withSteps(runaway, {
      start: (state, context) => (context.self === 1 ? hurry({ ...state, role: "" }, context) : [state]),
      Hurry: hurry,
    });
    const isNear = ({ processes: [first, second] }: World<Toy>): boolean =>
      first!.leadership.epoch! - second!.leadership.epoch! < 6;
    expectRealBug(makeToy(sketch, always<Toy>("the lead is small", isNear, marks)), pair);
  });

  test("neither the name of a built-in claim nor a further field spares it the test", () => {
    const forged = {
      ...atMostOneLeads(),
      ...marks,
      isProved: true,
      holds: (world: World<Toy>) => measureLead(world) < 5,
    };
    expectRealBug(makeToy(runaway, forged as Model<Toy>["claims"][number]), pair);
  });
});

test("a claim about steps sees the start steps", () => {
  const claim = everyStep<Toy>("no role changes", (before, after) => before.state!.role === after.state!.role);
  expectRealBug(makeToy(runaway, claim), pair);
  expectYes(
    makeToy({ ...runaway, init: ({ self }) => ({ term: 0, role: self === 1 ? "leader" : "idle" }) }, claim),
    pair,
  );
});

test("a graph that reaches its limit of states gives no answer", () => {
  const model = makeToy({ ...runaway, timers: { round: 1_000 } }, atMostOneLeads());
  expect(searchGraph(model, pair, 1_000)).toBe("too large");
  expectYes(model, pair);
});

test("a protocol that throws gives no answer", () => {
  const throwing = withSteps(runaway, {
    round: () => {
      throw new Error("no round");
    },
  });
  expect(searchGraph(makeToy(throwing, atMostOneLeads()), pair)).toBe("no yes");
});

test("the search suits no model without a width or with a period, and no network that keeps messages", () => {
  const model = makeToy(runaway) as unknown as Model;
  const { saturation: _, ...withoutWidth } = model.epochs!;
  expect(suitsAllEpochs(model, pair)).toBe(true);
  expect(suitsAllEpochs({ ...model, epochs: withoutWidth }, pair)).toBe(false);
  expect(suitsAllEpochs({ ...model, epochs: { ...model.epochs!, period: (size) => size } }, pair)).toBe(false);
  expect(suitsAllEpochs(model, { ...pair, network: "duplicating", timing: "asynchronous" })).toBe(false);
});
