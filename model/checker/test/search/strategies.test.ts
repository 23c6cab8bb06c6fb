/**
 * Compares the other strategies with breadth-first search on random protocols in random scenarios. Other
 * tests compare breadth-first search with the naive explorer.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns } from "../../../../.config/runs.ts";
import { alwaysEventually, recoverable } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import { leads, type World } from "../../../../spec/world.ts";
import { RandomWalker } from "../../explicit/random-walk.ts";
import {
  type Choose,
  choosingBy,
  configurationsOf,
  type Exploration,
  explore,
  type Profile,
  type Scenario,
  walk,
  withWitnesses,
} from "../../index.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import type { RandomVocabulary } from "../generators/random-claim.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../generators/random-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { expectWalk } from "../support/expect-walk.ts";

const runs = Math.ceil(countRuns(500) / 2);

const arbitrarySample = fc.tuple(
  arbitraryModel,
  arbitrarySensibleScenario.map(
    ({ bounds: { depth: _, ...bounds }, ...scenario }): Scenario => ({ ...scenario, bounds }),
  ),
);

function counts({ states, initial, transitions, generated, cut, terminal, exhaustive, stopped }: Exploration): unknown {
  return { states, initial, transitions, generated, cut, terminal, exhaustive, stopped };
}

function verdicts({ verdicts: all }: Exploration): unknown {
  return all.map(({ claim, verdict }) => [claim, verdict]);
}

describe("without traces", () => {
  test("claims about states and infinite runs are decided in one pass, with the counts, verdicts and lengths of two", {
    tags: ["random", "long"],
  }, () => {
    const leader = ({ processes }: World): boolean => processes.some(leads);
    const endless = [alwaysEventually("one leads again and again", leader), recoverable("one can lead again", leader)];
    fc.assert(
      fc.property(arbitrarySample, ([model, scenario]) => {
        const claims = model.claims.filter(({ kind }) => kind === "always" || kind === "sometimes");
        const asked = { ...model, claims: [...claims, ...(endless as typeof claims)] };
        const options = { maxStates: 1_000, toTheEnd: true };
        const usual = explore(asked, scenario, options);
        fc.pre(usual.stopped === null);
        const short = explore(asked, scenario, { ...options, traces: false });
        expect(counts(short)).toEqual(counts(usual));
        for (const [i, { claim, kind, verdict, steps, trace }] of short.verdicts.entries()) {
          const expected = usual.verdicts[i]!;
          expect({ claim, verdict, trace }).toEqual({ claim, verdict: expected.verdict, trace: undefined });
          // The length of an infinite run is known only if it is built.
          if (kind === "always" || kind === "sometimes") expect(steps).toBe(expected.steps);
        }
      }),
      { numRuns: runs },
    );
  });
});

describe("depth first", () => {
  test("has the counts and verdicts of breadth-first search, and valid traces that are not shorter", {
    tags: ["random", "long"],
  }, () => {
    fc.assert(
      fc.property(arbitrarySample, ([model, scenario]) => {
        const options = { maxStates: 1_000, toTheEnd: true, examples: true };
        const breadth = explore(model, scenario, options);
        fc.pre(breadth.stopped === null);
        const depth = explore(model, scenario, { ...options, strategy: "depth", maxStates: 3_000 });
        expect(counts(depth)).toEqual(counts(breadth));
        expect(verdicts(depth)).toEqual(verdicts(breadth));
        expect(depth.depth).toBeGreaterThanOrEqual(breadth.depth);
        for (const [i, { steps, trace }] of depth.verdicts.entries()) {
          expect(steps ?? 0).toBeGreaterThanOrEqual(breadth.verdicts[i]!.steps ?? 0);
          if (trace === undefined) continue;
          expect(trace.steps).toHaveLength(steps!);
          expectWalk(model, scenario, trace);
        }
      }),
      { numRuns: runs },
    );
  });

  test("with a maximum depth explores a part, says so, and reports no false violation", {
    tags: "random",
  }, () => {
    fc.assert(
      fc.property(arbitrarySample, fc.integer({ min: 1, max: 12 }), ([model, scenario], maxDepth) => {
        const whole = explore(model, scenario, { maxStates: 1_000, toTheEnd: true });
        fc.pre(whole.stopped === null);
        const part = explore(model, scenario, { strategy: "depth", maxDepth, toTheEnd: true });
        expect(part.depth).toBeLessThanOrEqual(maxDepth);
        expect(part.states).toBeLessThanOrEqual(whole.states);
        if (part.stopped === null) expect(counts(part)).toEqual(counts(whole));
        else expect(part).toMatchObject({ stopped: "depth", exhaustive: false });
        if (whole.depth > maxDepth) expect(part.stopped).toBe("depth");
        for (const [i, { verdict, kind }] of part.verdicts.entries()) {
          if (part.stopped === null) continue;
          expect(kind === "sometimes" ? ["holds", "undecided"] : ["violated", "undecided"]).toContain(verdict);
          if (verdict !== "undecided") expect(whole.verdicts[i]!.verdict).toBe(verdict);
        }
      }),
      { numRuns: runs },
    );
  });
});

describe("walks", () => {
  test("can reach exactly the states that the explorer finds", {
    tags: ["random", "long"],
  }, () => {
    fc.assert(
      fc.property(arbitrarySample, ([model, scenario]) => {
        const whole = explore(model, scenario, { maxStates: 400, toTheEnd: true });
        fc.pre(whole.stopped === null);
        expect(reachedByChoices(model, scenario)).toEqual({ states: whole.states, initial: whole.initial });
      }),
      { numRuns: runs },
    );
  });

  test("are runs of the naive explorer, and the same for the same seed", { tags: "random" }, () => {
    fc.assert(
      fc.property(arbitrarySample, fc.nat(), ([model, scenario], seed) => {
        const { trace } = walk(model, scenario, choosingBy(seed), { steps: 30 });
        expectWalk(model, scenario, trace);
        expect(walk(model, scenario, choosingBy(seed), { steps: 30 }).trace).toEqual(trace);
      }),
      { numRuns: Math.ceil(runs / 4) },
    );
  });

  test("report no false violation, never say that a claim holds, and count no more states than there are", {
    tags: ["random", "long"],
  }, () => {
    fc.assert(
      fc.property(arbitrarySample, fc.nat(), ([model, scenario], seed) => {
        const options = { maxStates: 1_000, toTheEnd: true };
        const whole = explore(model, scenario, options);
        fc.pre(whole.stopped === null);
        const walked = explore(model, scenario, { ...options, strategy: "walk", walks: 40, steps: 40, seed });
        expect(walked).toMatchObject({ exhaustive: false, stopped: "walks", walks: { taken: 40, steps: 40, seed } });
        expect(walked.states).toBeLessThanOrEqual(whole.states);
        expect(walked.initial).toBeLessThanOrEqual(whole.initial);
        expect(walked.terminal).toBeLessThanOrEqual(whole.terminal);
        for (const [i, { verdict, kind, steps, trace }] of walked.verdicts.entries()) {
          expect(kind === "sometimes" ? ["holds", "undecided"] : ["violated", "undecided"]).toContain(verdict);
          if (verdict === "undecided") continue;
          expect(whole.verdicts[i]!.verdict).toBe(verdict);
          expect(steps).toBeGreaterThanOrEqual(whole.verdicts[i]!.steps!);
          if (trace !== undefined) expectWalk(model, scenario, trace);
        }
      }),
      { numRuns: Math.ceil(runs / 2) },
    );
  });
});

describe("a profile", () => {
  test("adds up to the counts of the exploration and of the naive explorer, also depth first", {
    tags: ["random", "long"],
  }, () => {
    fc.assert(
      fc.property(arbitraryModel, arbitrarySensibleScenario, (model, scenario) => {
        const naive = exploreNaively(model, scenario, { limit: 1_000 });
        fc.pre(naive !== null);
        const options = { toTheEnd: true, profile: true };
        const { profile, ...breadth } = explore(model, scenario, options);
        const { rows, others, cut } = profile!;
        const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
        const asked = (kind: string, ...events: readonly string[]): number =>
          sum(
            rows
              .filter((row) => row.kind === kind && (events.length === 0 || events.includes(row.event)))
              .map((row) => row.taken),
          );
        const { taken } = naive;
        expect(sum(rows.map((row) => row.taken)) + sum(Object.values(others))).toBe(breadth.transitions);
        expect(sum(Object.values(cut))).toBe(breadth.cut);
        expect({
          start: asked("start", "start"),
          restart: asked("start", "restart"),
          amnesia: asked("start", "amnesia"),
          receive: asked("receive"),
          timeout: asked("timeout"),
          request: asked("request"),
          ...Object.fromEntries(["crash", "tick", "cut", "heal"].map((name) => [name, others[name] ?? 0])),
          lost: others["message lost"] ?? 0,
          dropped: (others["message to a process that is down"] ?? 0) + (others["message over a cut link"] ?? 0),
        }).toEqual({
          start: taken.start,
          restart: taken.restart,
          amnesia: taken.amnesia,
          receive: taken.deliver + taken.duplicate,
          timeout: taken.timeout,
          request: taken.request,
          crash: taken.crash,
          tick: taken.tick,
          cut: taken.cut,
          heal: taken.heal,
          lost: taken.lose,
          dropped: taken.drop,
        });
        if (scenario.bounds["depth"] === undefined) {
          expect(comparable(explore(model, scenario, { ...options, strategy: "depth" }).profile!)).toEqual(
            comparable(profile!),
          );
        }
      }),
      { numRuns: runs },
    );
  });
});

test("the profile of walks adds up to their steps and to the cut successors", { tags: "random" }, () => {
  fc.assert(
    fc.property(arbitrarySample, fc.nat(), ([model, scenario], seed) => {
      const options = { strategy: "walk", walks: 10, steps: 30, seed, profile: true, toTheEnd: true } as const;
      const { profile, transitions, cut } = explore(model, scenario, options);
      const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
      expect(sum(profile!.rows.map(({ taken }) => taken)) + sum(Object.values(profile!.others))).toBe(transitions);
      expect(sum(Object.values(profile!.cut))).toBe(cut);
    }),
    { numRuns: Math.ceil(runs / 4) },
  );
});

/** A profile without the owners of the largest cells: if several are equally large, the first one found is named. */
function comparable({ longestInbox, mostChoices, ...rest }: Profile): unknown {
  return { ...rest, longestInbox: longestInbox?.count, mostChoices: mostChoices?.count };
}

/** How many states random walks can reach, by making every choice once in every state. */
function reachedByChoices(model: Model<RandomVocabulary>, scenario: Scenario): { states: number; initial: number } {
  const configurations = configurationsOf(model, scenario.nodes, model.parameters!);
  // With the history variables of all claims, as in the explorer.
  const space = new StateSpace(model, configurations, scenario, withWitnesses(model.claims));
  const walker = new RandomWalker(space);
  const found = new Map<string, Int32Array>();
  const all = (go: (choose: Choose) => Int32Array | null): void => {
    for (const state of everyChoice(go, () => walker.cut)) if (state !== null) found.set(state.join(), state);
  };
  all((choose) => walker.begin(choose));
  const initial = found.size;
  for (const state of found.values()) {
    all((choose) => {
      const stride = walker.step(state, choose);
      return stride === null || stride === "quiet" ? null : stride.state;
    });
  }
  return { states: found.size, initial };
}

/**
 * The results of `go` for every sequence of choices. If the last choice was cut off, `go` would choose again.
 * That choice is skipped here, because another sequence makes it first.
 */
function* everyChoice<T>(go: (choose: Choose) => T, cut: () => number): Generator<T> {
  let prefix: number[] = [];
  for (;;) {
    const made: [choice: number, count: number][] = [];
    const cutBefore = cut();
    const instead = new Error("chosen instead of what is cut");
    try {
      yield go((count) => {
        if (cut() > cutBefore) throw instead;
        const choice = prefix[made.length] ?? 0;
        made.push([choice, count]);
        return choice;
      });
    } catch (error) {
      if (error !== instead) throw error;
    }
    while (made.length > 0 && made.at(-1)![0] === made.at(-1)![1] - 1) made.pop();
    if (made.length === 0) return;
    prefix = made.map(([choice], i) => (i === made.length - 1 ? choice + 1 : choice));
  }
}
