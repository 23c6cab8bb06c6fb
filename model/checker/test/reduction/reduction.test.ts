/**
 * Compares reduction with the naive explorer, which takes every transition in every order. The verdicts must
 * be the same, and every trace must be a run of the naive explorer.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import type { Model } from "../../../../spec/model.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { calmScenario, type Exploration, explore, InputError, type Scenario } from "../../index.ts";
import type { RandomVocabulary } from "../generators/random-claim.ts";
import { arbitraryModel, arbitrarySensibleScenario, modelOf } from "../generators/random-protocol.ts";
import { exploreNaively, type NaiveResult } from "../naive/explore.ts";
import type { NaiveScenario } from "../naive/scenario.ts";
import { diamondsOf } from "../support/diamonds.ts";
import { expectWalk } from "../support/expect-walk.ts";

const runs = countRuns(500);

const conditions = ["visibility", "commutation", "environment"] as const;

const arbitraryReducible = arbitrarySensibleScenario.map(({ bounds, ...scenario }): Scenario => {
  const { depth: _, inflight: __, ...rest } = bounds;
  return { ...scenario, bounds: rest };
});

/** The same, but half of them with all links and without the rarer faults, which leave few transitions silent. */
const arbitraryWithSilence = fc.oneof(
  arbitraryReducible,
  arbitraryReducible.map((scenario): NaiveScenario => {
    return { ...scenario, links: null, missedTicks: 0, extraTicks: 0, lateTicks: 0, tornSteps: 0, lostWrites: 0 };
  }),
);

/** The names of all claims that do not read messages. */
function namesOf(model: Model<RandomVocabulary>): readonly string[] {
  return model.claims.map(({ name }) => name).filter((name) => !name.includes("inbox"));
}

/** The result of the naive explorer. Models with more states than the limit are skipped. */
function twinOf(
  model: Model<RandomVocabulary>,
  scenario: Scenario,
  claims: readonly string[],
  limit: number,
): NaiveResult {
  // The engine finds out faster whether there are too many states.
  fc.pre(explore(model, scenario, { claims, maxStates: limit, toTheEnd: true }).stopped === null);
  return exploreNaively(model, scenario, { claims })!;
}

const verdictsOf = ({ verdicts }: Pick<Exploration, "verdicts"> | Pick<NaiveResult, "verdicts">): unknown =>
  verdicts.map(({ claim, verdict }) => [claim, verdict]).sort();

describe("random protocols", () => {
  test("have the verdicts and the terminal states of the naive explorer, and its runs as traces", {
    tags: ["random", "long"],
  }, () => {
    let smaller = 0;
    fc.assert(
      fc.property(arbitraryModel, arbitraryReducible, (model, scenario) => {
        const claims = namesOf(model);
        const naive = twinOf(model, scenario, claims, 800);
        const found = explore(model, scenario, {
          claims,
          reduction: true,
          generate: true,
          toTheEnd: true,
          examples: true,
        });
        expect(found).toMatchObject({ reduction: true, terminal: naive.terminal, exhaustive: naive.cut === 0 });
        expect(verdictsOf(found)).toEqual(verdictsOf(naive));
        expect(found.states).toBeLessThanOrEqual(naive.states);
        if (found.states < naive.states) smaller += 1;
        for (const { claim, trace, steps } of found.verdicts) {
          if (steps === undefined) continue;
          expect(steps).toBeGreaterThanOrEqual(naive.verdicts.find((other) => other.claim === claim)!.steps!);
          if (trace === undefined) continue;
          expect(trace.steps).toHaveLength(steps);
          expectWalk(model, scenario, trace);
        }
      }),
      { numRuns: runs },
    );
    expect(smaller, tooFew()).toBeGreaterThan(runs / 10);
  });

  test("with claims about messages are refused, or have the verdicts of the naive explorer", {
    tags: "random",
  }, () => {
    let refused = 0;
    fc.assert(
      fc.property(arbitraryModel, arbitraryReducible, (model, scenario) => {
        const claims = model.claims.map(({ name }) => name);
        fc.pre(claims.some((name) => name.includes("inbox")));
        const naive = twinOf(model, scenario, claims, 800);
        try {
          expect(verdictsOf(explore(model, scenario, { reduction: true, toTheEnd: true }))).toEqual(verdictsOf(naive));
        } catch (error) {
          if (!(error instanceof InputError)) throw error;
          expect(error.code).toBe("reduction-inbox");
          refused += 1;
        }
      }),
      { numRuns: Math.ceil(runs / 5) },
    );
    expect(refused, tooFew()).toBeGreaterThan(runs / 20);
  });
});

describe("every silent transition of a random protocol", () => {
  const arbitrarySample = fc.record({
    model: arbitraryModel,
    scenario: arbitraryWithSilence,
    depth: fc.constantFrom("projections" as const, "observations" as const),
    isClaimed: fc.boolean(),
  });

  test("is invisible, and commutes with every other transition of every state", { tags: "long" }, () => {
    // Silent transitions are unevenly spread over the protocols: fewer samples may have too few of them.
    const samples = Math.max(250, runs);
    let tried = 0;
    fc.assert(
      fc.property(arbitrarySample, ({ model, scenario, depth, isClaimed }) => {
        const found = diamondsOf(model, scenario, isClaimed ? namesOf(model) : [], depth, 300);
        fc.pre(found !== null);
        tried += found.tried;
        expect([...found.flaws]).toEqual([]);
      }),
      { numRuns: 3 * samples },
    );
    expect(tried, tooFew()).toBeGreaterThan(15 * samples);
  });

  test("commutes with the loss of a message that a process sends to itself again", () => {
    // A timer sends the message. Its arrival would exceed the bound, so it can only be lost.
    const model = modelOf({
      answers: [
        { mode: "same", heard: "keep", effects: [{ send: "a", to: "next" }] },
        { mode: 2, heard: "keep", effects: [] },
      ],
      start: { mode: "same", heard: "keep", effects: [{ set: "first" }] },
      salt: 78,
      knows: { self: false, sender: false },
      timers: [1],
      durable: "nothing",
      leaders: ["nobody", "nobody", "nobody", "nobody"],
      epochs: false,
      requests: "one",
      configurations: "default",
      claims: [],
    });
    const faults = { network: "set", timing: "asynchronous", crashes: 1, restarts: 1, losses: 1 } as const;
    const scenario = { ...calmScenario, ...faults, nodes: 1, bounds: { mode: 1 } };
    expect(diamondsOf(model, scenario, [], "projections", 300)?.flaws).toEqual(new Set());
  });

  test.each(conditions)("would not, without the condition of %s", { tags: "long" }, (condition) => {
    const flaws = new Set<string>();
    fc.assert(
      fc.property(arbitrarySample, ({ model, scenario, depth }) => {
        const found = diamondsOf(model, scenario, [], depth, 300, condition);
        fc.pre(found !== null);
        for (const flaw of found.flaws) flaws.add(flaw);
      }),
      { numRuns: Math.max(250, Math.ceil(runs / 2)) },
    );
    const expected = {
      visibility: ["a silent move is visible"],
      commutation: ["a silent move does not commute", "a silent move takes something away"],
      environment: ["a silent move takes something away"],
    }[condition];
    expect(expected.some((flaw) => flaws.has(flaw))).toBe(true);
  });
});

describe("the election of Raft", () => {
  const election: Scenario = { ...calmScenario, network: "set", timing: "asynchronous" };
  const claims = ["one leader per term", "votes stand", "somebody leads"];

  test.each([
    { nodes: 2, term: 2 },
    { nodes: 3, term: 1 },
  ])("of $nodes processes in term $term has only silent transitions that commute", ({ nodes, term }) => {
    const found = diamondsOf(raftElection, { ...election, nodes, bounds: { term } }, claims, "projections", 10_000)!;
    expect([...found.flaws]).toEqual([]);
    expect(found.tried).toBeGreaterThan(1_000);
  });

  // Without reduction there are 1,111, 701,064 and 2,255,243 states. Those of 5 processes were never counted.
  test.each([
    { nodes: 3, term: 1, most: 60 },
    { nodes: 4, term: 1, most: 300 },
    { nodes: 5, term: 1, most: 2_200 },
    { nodes: 3, term: 2, most: 20_000 },
  ])(
    "of $nodes processes in term $term is decided by at most $most states",
    { tags: "long" },
    ({ nodes, term, most }) => {
      const found = explore(
        raftElection,
        { ...election, nodes, bounds: { term } },
        { reduction: true, toTheEnd: true },
      );
      expect(found.states).toBeLessThanOrEqual(most);
      expect(found).toMatchObject({ stopped: null, terminal: 0 });
      expect(found.verdicts.map(({ verdict }) => verdict)).toEqual([
        "holds within bounds",
        "holds within bounds",
        "holds",
      ]);
    },
  );
});
