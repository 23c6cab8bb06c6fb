/**
 * Merged gaps between epochs: Raft, for which the number of states per term is known; protocols that must be
 * refused; and protocols that would get wrong verdicts from a simpler method.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { raftModel } from "../../../../impl/algorithms/raft/model.ts";
import { always, alwaysEventually, type Claim, sometimes } from "../../../../spec/claim.ts";
import { oneCanLeadAgain, oneLeadsAgainAndAgain } from "../../../../spec/claims/recovery.ts";
import { setTimer } from "../../../../spec/effect.ts";
import type { Shift } from "../../../../spec/epochs.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Step } from "../../../../spec/protocol.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { World } from "../../../../spec/world.ts";
import { calmScenario, type ExploreOptions, explore, type Scenario } from "../../index.ts";
import { arbitraryEpochTable, type EpochVocabulary, epochModelOf } from "../generators/epoch-protocol.ts";
import { judgeNaively } from "../naive/liveness.ts";

const pair: Scenario = { ...calmScenario, nodes: 2 };
const raft = { ...raftModel, claims: [oneLeadsAgainAndAgain(), oneCanLeadAgain()] as readonly Claim[] } as Model;

function saturatedAt(saturation: number): ExploreOptions {
  return { relativeEpochs: true, saturation };
}

/** How many states the naive explorer finds. */
function countedNaively(model: Model, scenario: Scenario): number {
  let count = 0;
  const onGraph = ({ states }: { readonly states: number }): void => {
    count = states;
  };
  judgeNaively({ ...model, claims: [] }, scenario, { limit: 2_000, saturation: 2, onGraph });
  return count;
}

describe("Raft of two processes", () => {
  const returning: Scenario = { ...pair, crashes: 1, restarts: 1 };

  test("has as many states as in the naive explorer, and a wider saturation adds as many as a further term", {
    tags: "long",
  }, () => {
    const widths = [2, 3, 4];
    const found = widths.map((width) => explore(raft, returning, saturatedAt(width)).states);
    expect(countedNaively(raft, returning)).toBe(found[0]);
    const [third, fourth] = [3, 4].map(
      (spread) => explore(raft, { ...returning, bounds: { spread } }, { relativeEpochs: true }).states,
    );
    const [first, second, last] = found;
    expect([second! - first!, last! - second!]).toEqual([fourth! - third!, fourth! - third!]);
  });

  test("recovers almost surely from a partition, in which terms drift apart without end", { tags: "long" }, () => {
    const apart: Scenario = { ...pair, partitions: 1 };
    const { verdicts, exhaustive, states } = explore(raft, apart, saturatedAt(2));
    expect(exhaustive).toBe(true);
    expect(countedNaively(raft, apart)).toBe(states);
    expect(verdicts.map(({ verdict, liveness }) => [verdict, liveness!.almostSurely])).toEqual([
      ["holds", true],
      ["holds", false],
    ]);
    expect(explore(raft, { ...apart, bounds: { spread: 3 } }, { relativeEpochs: true }).verdicts[0]).toMatchObject({
      verdict: "undecided",
    });
  });

  test("elects a leader almost surely without faults, also in the naive implementation", () => {
    const [again] = explore(raft, pair, saturatedAt(2)).verdicts;
    const [twin] = judgeNaively(raft, pair, { limit: 200, saturation: 2 })!;
    expect([again!.verdict, again!.liveness!.almostSurely]).toEqual(["holds", true]);
    expect(twin).toMatchObject({ verdict: "holds", almostSurely: true });
  });

  test("has a run in which one term rises alone, if a process may be gone for good", { tags: ["long", "gate"] }, () => {
    const { verdicts } = explore(raft, returning, saturatedAt(2));
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["violated", "undecided"]);
    expect(verdicts.map(({ trace }) => trace?.saturation)).toEqual([2, undefined]);
  });
});

type V = EpochVocabulary;

/**
 * A protocol of two processes. Each time the timer of the first one runs out, it raises its epoch and tells
 * the other one.
 */
function courier(
  told: (state: V["State"], event: Event<V>) => V["State"],
  claims: readonly Claim<V>[],
  by = 1,
): Model<V> {
  const { protocol, claims: _, ...model } = epochModelOf(fc.sample(arbitraryEpochTable, { numRuns: 1, seed: 1 })[0]!);
  const step = ({ self }: { readonly self: number }, state: V["State"], event: Event<V>): Step<V> => {
    if (event.type === "receive") {
      const next = told(state, event);
      return [next.epoch === state.epoch && next.mode === state.mode ? state : next];
    }
    if (self !== 1) return [state];
    if (event.type === "start") return [state, { type: "setTimer", timer: "first" }];
    const epoch = state.epoch + by;
    const message = { kind: "a", epoch } as const;
    return [
      { ...state, epoch },
      { type: "send", to: 2, message },
      { type: "setTimer", timer: "first" },
    ];
  };
  return { ...model, protocol: { ...protocol, name: "courier", step }, claims };
}

const epochOf = (event: Event<V>): number =>
  event.type === "receive" && event.message !== "ping" ? event.message.epoch : 0;

test("fairness follows a message whose stored epoch changes, so a counterexample is not dismissed as unfair", {
  tags: ["long", "gate"],
}, () => {
  // Process 1 raises its epoch while fewer than three of its messages are in flight. Process 2 confirms each message.
  const { protocol, ...model } = courier((state) => state, []);
  const limited: typeof protocol.step = (cluster, state, event) => {
    if (event.type === "start") return protocol.step(cluster, state, event);
    if (event.type === "receive") {
      const back = { type: "send", to: event.from, message: "ping" } as const;
      return event.message === "ping" ? [{ ...state, mode: state.mode - 1 }] : [state, back];
    }
    if (state.mode === 3) return [state, { type: "setTimer", timer: "first" }];
    const [after, ...effects] = protocol.step(cluster, state, event);
    return [{ ...after, mode: state.mode + 1 }, ...effects];
  };
  const isInARow = ({ processes }: World<V>): boolean => {
    const epochs = processes[1]!.inbox.flatMap(({ message }) => (message === "ping" ? [] : [message.epoch]));
    const sorted = epochs.toSorted((a, b) => a - b);
    return sorted.length > 1 && sorted.every((epoch, i) => i === 0 || epoch === sorted[i - 1]! + 1);
  };
  // If each message only arrives after the next two were sent, there are always two or three with consecutive epochs.
  const claims = [alwaysEventually<V>("messages are not in a row", (world) => !isInARow(world))];
  const scenario: Scenario = { ...pair, timing: "asynchronous", network: "unordered" };
  const found = explore({ ...model, protocol: { ...protocol, step: limited }, claims }, scenario, saturatedAt(2));
  expect(found.exhaustive).toBe(true);
  expect(found.verdicts.map(({ verdict }) => verdict)).toEqual(["undecided"]);
});

test("the width of a merged gap is not random: no duration of a timer narrows a gap that never changes", () => {
  // Both raise their epochs at every tick, but process 1 starts at the fourth tick. So it stays at least two behind.
  const { protocol, ...model } = courier((state) => state, []);
  const rising: typeof protocol.step = ({ self }, state, event) => {
    const again = [
      { type: "setTimer", timer: "first" },
      { type: "setTimer", timer: "second" },
    ] as const;
    if (event.type === "start") return [state, ...again];
    if (event.type !== "timeout" || event.timer !== "first") return [state];
    const isWaiting = self === 1 && state.mode < 3;
    return [isWaiting ? { ...state, mode: state.mode + 1 } : { ...state, epoch: state.epoch + 1 }, ...again];
  };
  const timers: typeof protocol.timers = () => ({ first: 1, second: [1, 2] });
  const isNear = ({ processes: [a, b] }: World<V>): boolean => b!.state!.epoch - a!.state!.epoch === 1;
  const claims = [alwaysEventually<V>("the first is one behind again and again", isNear)];
  const found = explore({ ...model, protocol: { ...protocol, step: rising, timers }, claims }, pair, saturatedAt(2));
  expect(found.exhaustive).toBe(true);
  expect(found.verdicts.map(({ verdict }) => verdict)).toEqual(["undecided"]);
});

describe("a process that catches up one by one needs finitely many steps, but a merged gap may be of any width", () => {
  const { protocol, ...model } = courier((state) => state, []);
  const areTogether = ({ processes: [a, b] }: World<V>): boolean => a!.state!.epoch === b!.state!.epoch;
  const scenario: Scenario = { ...pair, timing: "asynchronous" };

  /**
   * Process 2 raises its epoch until process 1 calls it, at most `most` times if that is a number. Then
   * process 1 follows one by one.
   */
  const catchingUp = (most: number | null): Model<V> => {
    const stopped = 99;
    const first = (state: V["State"], event: Event<V>): Step<V> => {
      if (event.type === "start") return [state, { type: "send", to: 2, message: "ping" }];
      if (event.type !== "receive" || event.message === "ping" || event.message.epoch <= state.epoch) return [state];
      return [
        { ...state, epoch: state.epoch + 1 },
        { type: "send", to: 1, message: event.message },
      ];
    };
    const second = (state: V["State"], event: Event<V>): Step<V> => {
      if (event.type === "start") return [state, { type: "setTimer", timer: "first" }];
      if (event.type === "receive") {
        const message = { kind: "a", epoch: state.epoch } as const;
        return [
          { ...state, mode: stopped },
          { type: "send", to: 1, message },
        ];
      }
      if (state.mode === stopped || state.mode === most) return [state];
      const mode = most === null ? state.mode : state.mode + 1;
      return [
        { ...state, mode, epoch: state.epoch + 1 },
        { type: "setTimer", timer: "first" },
      ];
    };
    const step: typeof protocol.step = ({ self }, state, event) => (self === 1 ? first : second)(state, event);
    const claims = [alwaysEventually<V>("the first catches up", areTogether)];
    return { ...model, protocol: { ...protocol, step }, claims };
  };
  const verdictOf = (most: number | null, options: ExploreOptions): unknown => {
    const { exhaustive, verdicts } = explore(catchingUp(most), scenario, options);
    return exhaustive && verdicts[0]!.verdict;
  };

  test("so it is undecided whether it catches up, whatever the saturation", { tags: ["long", "gate"] }, () => {
    for (const width of [2, 3, 4, 5]) expect(verdictOf(null, saturatedAt(width))).toBe("undecided");
  });

  test("although it does catch up from any distance that is explored exactly", { tags: ["long", "gate"] }, () => {
    for (const most of [3, 4, 5]) {
      expect(verdictOf(most, { relativeEpochs: true })).toBe("holds");
      expect(verdictOf(most, saturatedAt(most + 1))).toBe("holds");
      expect(verdictOf(most, saturatedAt(2))).toBe("undecided");
    }
  });
});

describe("models that distinguish wide gaps are refused", () => {
  const quiet = alwaysEventually<V>("it is quiet", ({ processes }) =>
    processes.every(({ inbox }) => inbox.length === 0),
  );
  const busy: Scenario = { ...pair, timing: "asynchronous", network: "unordered", bounds: { inflight: 2 } };

  test.each<readonly [what: string, code: string, model: Model<V>]>([
    [
      "a protocol that compares by a difference of 3",
      "saturation-protocol",
      courier((state, event) => ({ ...state, mode: epochOf(event) - state.epoch >= 3 ? 1 : 0 }), [quiet]),
    ],
    [
      "a protocol that goes half of the way",
      "saturation-protocol",
      courier((state, event) => ({ ...state, epoch: Math.ceil((epochOf(event) + state.epoch) / 2) }), [quiet]),
    ],
    ["a protocol that raises an epoch by 2", "saturation-protocol", courier((state) => state, [quiet], 2)],
    [
      "a protocol that goes back by 1",
      "saturation-protocol",
      courier((state, event) => ({ ...state, epoch: Math.max(state.epoch, epochOf(event) - 1) }), [quiet]),
    ],
    [
      "a claim about a difference of 3",
      "saturation-claim",
      courier(
        (state) => state,
        [
          always<V>(
            "they are near",
            ({ processes: [first, second] }) => first!.state!.epoch - second!.state!.epoch < 3,
          ),
        ],
      ),
    ],
  ])("%s", (_what, code, model) => {
    expect(() => explore(model, busy, saturatedAt(2))).toThrow(expect.objectContaining({ code }) as Error);
  });

  test("but not if they only distinguish gaps that are narrower than the saturation", () => {
    const byTwo = courier((state) => state, [quiet], 2);
    expect(explore(byTwo, pair, saturatedAt(3)).verdicts[0]!.verdict).toBe("holds");
    const byThree = courier((state, event) => ({ ...state, mode: epochOf(event) - state.epoch >= 3 ? 1 : 0 }), [quiet]);
    expect(explore(byThree, pair, saturatedAt(3)).verdicts[0]!.verdict).toBe("holds");
  });
});

describe("claims about states", () => {
  test("hold or are undecided, because the protocol may not reach the state in which a claim fails", () => {
    const model = courier(
      (state) => state,
      [
        always<V>("the first is not behind", ({ processes: [a, b] }) => a!.state!.epoch >= b!.state!.epoch),
        always<V>("they are together", ({ processes: [a, b] }) => a!.state!.epoch === b!.state!.epoch),
        sometimes<V>("the first is ahead", ({ processes: [a, b] }) => a!.state!.epoch > b!.state!.epoch),
        sometimes<V>("the second is ahead", ({ processes: [a, b] }) => a!.state!.epoch < b!.state!.epoch),
      ],
    );
    const { verdicts } = explore(model, pair, saturatedAt(2));
    expect(verdicts.map(({ verdict }) => verdict)).toEqual(["holds", "undecided", "undecided", "violated"]);
  });
});

describe("options that cannot be combined with saturation are refused", () => {
  const claims = raftModel.claims.filter(({ name }) => name === "followers agree");
  const agreeing = { ...raftModel, claims };

  test.each<readonly [code: string, model: Model, options: ExploreOptions, scenario: Partial<Scenario>]>([
    ["saturation-width", agreeing as Model, { saturation: 1 }, {}],
    ["saturation-width", agreeing as Model, { saturation: 2.5 }, {}],
    ["saturation-epochs", agreeing as Model, { relativeEpochs: false }, {}],
    ["saturation-period", { ...agreeing, epochs: { ...agreeing.epochs!, period: () => 2 } } as Model, {}, {}],
    ["saturation-bound", agreeing as Model, {}, { bounds: { spread: 3 } }],
    ["saturation-together", agreeing as Model, { symmetry: true }, {}],
    ["saturation-together", agreeing as Model, { profile: true }, {}],
    ["saturation-history", raftModel as unknown as Model, { claims: ["one leader per epoch"] }, {}],
    ["saturation-steps", raftModel as unknown as Model, { claims: ["epochs never go back"] }, {}],
    ["saturation-fairness", raft, { fairness: { deliveries: "strong" } }, {}],
  ])("%s", (code, model, options, scenario) => {
    const run = () => explore(model, { ...pair, ...scenario }, { ...saturatedAt(2), ...options });
    expect(run).toThrow(expect.objectContaining({ code }) as Error);
  });
});

describe("the width must exceed the sum of the raises in one transition", () => {
  interface Counted extends Vocabulary {
    readonly State: { readonly term: number; readonly isBack: boolean };
    readonly Durable: { readonly term: number };
  }
  const shiftTerm = <T extends { readonly term: number }>(value: T, shift: Shift): T => ({
    ...value,
    term: shift(value.term),
  });

  /** Each of the named functions raises the term by 1. */
  function raisingIn(...names: readonly ("init" | "start" | "timeout" | "durable")[]): Model<Counted> {
    const by = (name: string): number => Number(names.some((one) => one === name));
    return {
      protocol: {
        name: "raising",
        init: (_cluster, disk) => ({ term: disk ? disk.term + by("init") : 0, isBack: disk !== undefined }),
        step: (_cluster, state, { type }) => [
          { ...state, term: state.term + (type === "start" && !state.isBack ? 0 : by(type)) },
          setTimer("round"),
        ],
        durable: ({ term }) => ({ term: term + by("durable") }),
        leadership: () => ({ leader: null }),
        timers: () => ({ round: 1 }),
      },
      claims: [always("nothing", () => true)],
      epochs: { state: shiftTerm, message: (message) => message, durable: shiftTerm },
    };
  }
  const restart: Scenario = { ...pair, crashes: 1, restarts: 1 };
  const lostWrite: Scenario = { ...restart, lostWrites: 1 };

  test.each([
    ["a restart", raisingIn("init", "start"), restart],
    ["a step and its write", raisingIn("timeout", "durable"), lostWrite],
  ])("%s", (_what, model, scenario) => {
    const refusal = expect.objectContaining({ code: "saturation-protocol" }) as Error;
    expect(() => explore(model, scenario, saturatedAt(2))).toThrow(refusal);
    expect(explore(model, scenario, saturatedAt(3)).verdicts[0]!.verdict).toBe("holds");
  });

  test("raises in different transitions are not added", () => {
    const model = raisingIn("init", "timeout", "durable");
    expect(explore(model, restart, saturatedAt(2)).verdicts[0]!.verdict).toBe("holds");
  });
});
