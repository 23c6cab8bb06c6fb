/** Tests verdicts of liveness claims: bounds and limits, trivial claims, strategies and bad input. */
import { describe, expect, test } from "vitest";
import {
  always,
  alwaysEventually,
  type Claim,
  eventually,
  leadsTo,
  type Model,
  recoverable,
  setTimer,
  type Vocabulary,
  type World,
} from "../../../spec/index.ts";
import { explore } from "../explore/explore.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Verdict } from "../explore/result.ts";
import { calmScenario, type Scenario } from "../semantics/scenario.ts";

interface Counter extends Vocabulary {
  readonly State: number;
  readonly Message: never;
  readonly Timer: "bell" | "clock";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/**
 * One process that counts its timeouts up to `most`, and then starts again at 0 or stops. If
 * `canBeginAnew`, a second timer resets it at any time.
 */
function counter(
  most: number,
  isEndless: boolean,
  claims: readonly Claim<Counter>[],
  canBeginAnew = false,
): Model<Counter> {
  return {
    protocol: {
      name: "counter",
      init: () => 0,
      step: (_cluster, count, event) => {
        if (event.type === "start" && canBeginAnew) return [count, setTimer("bell"), setTimer("clock")];
        if (event.type !== "timeout") return [count, setTimer("bell")];
        if (event.timer === "clock") return [0, setTimer("clock")];
        if (count < most) return [count + 1, setTimer("bell")];
        return isEndless ? [0, setTimer("bell")] : [count];
      },
      durable: () => null,
      leadership: () => ({ leader: null }),
      timers: () => ({ bell: 1, clock: 1 }),
    },
    claims,
    bounds: { count: (state) => state },
  };
}

const at =
  (...counts: readonly number[]) =>
  ({ processes }: World<Counter>): boolean =>
    counts.includes(processes[0]?.state ?? -1);

const asynchronous: Partial<Scenario> = { nodes: 1, timing: "asynchronous" };

function verdictOn(
  claim: Claim<Counter>,
  scenario: Partial<Scenario> = {},
  {
    isEndless = true,
    canBeginAnew = false,
    ...options
  }: ExploreOptions & { readonly isEndless?: boolean; readonly canBeginAnew?: boolean } = {},
): Verdict {
  const model = counter(3, isEndless, [claim], canBeginAnew);
  return explore(model, { ...calmScenario, ...asynchronous, ...scenario }, options).verdicts[0]!;
}

describe("a bound or a limit:", () => {
  test("a bound does not affect what happens before it", () => {
    expect(verdictOn(eventually("two", at(2)), { bounds: { count: 2 } }).verdict).toBe("holds");
  });

  test("a bound leaves undecided what may happen beyond it", () => {
    expect(verdictOn(eventually("three", at(3)), { bounds: { count: 2 } }).verdict).toBe("undecided");
    expect(verdictOn(alwaysEventually("two", at(2)), { bounds: { count: 2 } }).verdict).toBe("undecided");
    // Beyond the bound it stops, so that no path leads back.
    const stopping = { isEndless: false };
    expect(verdictOn(recoverable("none", at(0)), { bounds: { count: 2 } }, stopping).verdict).toBe("undecided");
    expect(verdictOn(eventually("three", at(3)), { bounds: { depth: 2 } }).verdict).toBe("undecided");
  });

  test("a bound does not refute a recoverable claim if a path back exists within it or beyond it", () => {
    const bounds = { count: 2 };
    const none = recoverable("none", at(0));
    expect(verdictOn(none, { bounds }, { canBeginAnew: true }).verdict).toBe("holds within bounds");
    expect(verdictOn(none, {}, { canBeginAnew: true }).verdict).toBe("holds");
    expect(verdictOn(none, { bounds }).verdict).toBe("holds within bounds");
    expect(verdictOn(none, { bounds: { depth: 2 } }).verdict).toBe("holds within bounds");
  });

  test("a bound does not disable transitions: a run that stops before it is not fair", () => {
    expect(verdictOn(eventually("four", at(4)), { bounds: { count: 2 } }).verdict).toBe("undecided");
  });

  test("a bound does not affect a violation by a run that never reaches it", () => {
    const idle = verdictOn(eventually("four", at(4)), { bounds: { count: 2 } }, { fairness: { timers: "none" } });
    expect(idle).toMatchObject({ verdict: "violated", trace: { repeatsFrom: 0, steps: [] } });
  });

  test("a limit leaves claims undecided", { tags: "long" }, () => {
    const { verdicts, stopped } = explore(
      counter(20_000, true, [alwaysEventually("none", at(0))]),
      { ...calmScenario, ...asynchronous },
      { maxStates: 5_000 },
    );
    expect(verdicts[0]!.verdict).toBe("undecided");
    expect(stopped).toBe("states");
  });

  test("a limit may leave out initial states, and then those that were found decide nothing", {
    tags: ["long", "gate"],
  }, () => {
    type V = Omit<Counter, "Parameters"> & { readonly Parameters: "well" | "ill" };
    const processes = [1, 2];
    // The first configuration starts with 1, in ten thousand ways. The second one never reaches 1.
    const model: Model<V> = {
      protocol: {
        ...(counter(0, false, []).protocol as unknown as Model<V>["protocol"]),
        init: ({ parameters }) => (parameters === "well" ? 1 : 0),
        timers: () => ({ bell: [1, 100], clock: 1 }),
      },
      claims: [eventually("one", ({ processes: [first] }) => first?.state === 1)],
      configurations: () => [
        { processes, parameters: "well" },
        { processes, parameters: "ill" },
      ],
    };
    const scenario = { ...calmScenario, nodes: 2 };
    const found = explore(model, scenario, { maxStates: 5_000 });
    expect([found.stopped, found.verdicts[0]!.verdict]).toEqual(["states", "undecided"]);
    expect(explore(model, scenario).verdicts[0]!.verdict).toBe("violated");
  });
});

test.each([
  ["holds", true],
  ["violated", false],
] as const)("claims that share a predicate agree: %s", (verdict, isEndless) => {
  const isZero = at(0);
  const claims = [alwaysEventually<Counter>("again and again", isZero), recoverable<Counter>("possible", isZero)];
  const { verdicts } = explore(counter(3, isEndless, claims), { ...calmScenario, ...asynchronous });
  expect(verdicts.map((found) => found.verdict)).toEqual([verdict, verdict]);
});

test("a trace names the step from which it repeats", () => {
  const verdict = verdictOn(leadsTo("one, then four", at(1), at(4)));
  expect(verdict).toMatchObject({ verdict: "violated", steps: 5, trace: { repeatsFrom: 1 } });
});

test.each([
  [alwaysEventually("anything", at(0, 1, 2, 3)), "holds", "always good"],
  [alwaysEventually("nine", at(9)), "violated", "never good"],
  [eventually("none", at(0)), "holds", "good from the beginning"],
  [leadsTo("nine, then none", at(9), at(0)), "holds", "never called for"],
  [alwaysEventually("none", at(0)), "holds", null],
] as const)("a trivial claim is reported: %j", (claim, verdict, vacuous) => {
  expect(verdictOn(claim)).toMatchObject({ verdict, liveness: { vacuous } });
});

test("depth first decides the same, and walks leave it undecided", () => {
  const claim = alwaysEventually("four", at(4));
  const [breadth, depth] = [verdictOn(claim), verdictOn(claim, {}, { strategy: "depth" })];
  expect(depth).toEqual(breadth);
  expect(verdictOn(claim, {}, { strategy: "walk", walks: 2 })).toMatchObject({ verdict: "undecided" });
});

test("a liveness claim does not change the results of other claims", () => {
  const claims: readonly Claim<Counter>[] = [always("below three", ({ processes }) => (processes[0]?.state ?? 0) < 3)];
  const scenario = { ...calmScenario, ...asynchronous };
  const alone = explore(counter(3, true, claims), scenario, { toTheEnd: true });
  const both = explore(counter(3, true, [...claims, eventually("four", at(4))]), scenario, { toTheEnd: true });
  expect(both.verdicts[0]).toEqual(alone.verdicts[0]);
  expect({ ...both, verdicts: [] }).toEqual({ ...alone, verdicts: [] });
});

describe("bad input is refused", () => {
  const withClaim = (claim: object): Model => ({ ...counter(1, true, []), claims: [claim] }) as unknown as Model;
  const good = { name: "by hand", kind: "eventually", holds: () => true };

  test("a claim that is written by hand has the usual fairness", () => {
    const { verdicts } = explore(withClaim(good), { ...calmScenario, nodes: 1 });
    expect(verdicts[0]).toMatchObject({ verdict: "holds", liveness: { fairness: { deliveries: "weak" } } });
  });

  test.each([
    [{ ...good, kind: "leadsTo" }, 'the claim "by hand" has no function calls'],
    [{ ...good, calls: () => true }, 'the claim "by hand" has calls, which only a leadsTo has'],
    [{ ...good, fairness: { crashes: "weak" } }, 'names "crashes", which no fairness has'],
    [{ ...good, fairness: { timers: true } }, "gives timers as true: choose one of none, weak, strong"],
    [{ ...good, fairness: "weak" }, 'is "weak": give an object'],
    [{ ...good, kind: "finally" }, 'has the kind "finally"'],
  ])("%j", (claim, message) => {
    expect(() => explore(withClaim(claim), { ...calmScenario, nodes: 1 })).toThrow(message);
  });

  test("an unknown fairness in the options", () => {
    const options = { fairness: { durations: "weak" } } as unknown as ExploreOptions;
    expect(() => explore(counter(1, true, []), { ...calmScenario, nodes: 1 }, options)).toThrow(
      'gives durations as "weak": choose one of random, none',
    );
  });
});
