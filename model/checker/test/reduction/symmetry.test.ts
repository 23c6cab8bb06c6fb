/**
 * Compares symmetry with the naive explorer, which does not use it: its states are renamed in all ways, and
 * counted by the least text of each.
 */

import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { never } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Rename } from "../../../../spec/symmetry.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads } from "../../../../spec/world.ts";
import raftElection from "../../../catalogue/known/raft-election.ts";
import { calmScenario, type Exploration, explore, InputError, type Scenario } from "../../index.ts";
import { arbitraryModel, arbitraryScenario, arbitrarySymmetricScenario } from "../generators/random-protocol.ts";
import { arbitrarySymmetricModel } from "../generators/symmetric-protocol.ts";
import { exploreNaively } from "../naive/explore.ts";
import { type NaiveOrbits, orbitsNaively } from "../naive/orbits.ts";

const runs = countRuns(500);

const election: Scenario = { ...calmScenario, network: "set", timing: "asynchronous" };

const verdictsOf = ({ verdicts }: Pick<Exploration, "verdicts">): unknown =>
  verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();

const twinVerdictsOf = ({ verdicts }: NonNullable<ReturnType<typeof exploreNaively>>): unknown =>
  verdicts.map(({ claim, verdict, steps }) => [claim, verdict, steps ?? null]).sort();

/** Expects as many orbits as the naive explorer counts, and the same verdicts as without symmetry. */
function expectOrbits<V extends Vocabulary>(model: Model<V>, scenario: Scenario, limit?: number): NaiveOrbits {
  const naive = orbitsNaively(model, scenario, limit === undefined ? {} : { limit });
  fc.pre(naive !== null);
  const { all, orbits, initial, transitions, cut } = naive;
  const found = explore(model, scenario, { generate: true, symmetry: true, toTheEnd: true, examples: true });
  expect(found).toMatchObject({ symmetry: true, states: orbits, initial, transitions, cut, depth: all.depth });
  expect(verdictsOf(found)).toEqual(twinVerdictsOf(all));
  for (const { trace, steps } of found.verdicts) if (trace !== undefined) expect(trace.steps).toHaveLength(steps!);
  return naive;
}

describe("the orbits of Raft's election", () => {
  test.each([
    { nodes: 2, term: 2 },
    { nodes: 3, term: 1 },
  ])(
    "of $nodes processes in $term terms are as many as the naive explorer counts",
    { tags: "long" },
    ({ nodes, term }) => {
      expectOrbits(raftElection, { ...election, nodes, bounds: { term } });
    },
  );

  // Counted once from all states, by the least text of all renamings. A second explorer, which stores states
  // as bits, also found 30,026.
  test.each([
    { nodes: 3, term: 2, orbits: 376_587, depth: 24 },
    { nodes: 4, term: 1, orbits: 30_026, depth: 28 },
  ])(
    "of $nodes processes in term $term are $orbits, at the same depth as its states",
    { tags: "long" },
    ({ nodes, term, orbits, depth }) => {
      const scenario = { ...election, nodes, bounds: { term } };
      const found = explore(raftElection, scenario, { symmetry: true, toTheEnd: true });
      expect(found).toMatchObject({ states: orbits, depth, stopped: null });
      expect(found.verdicts.map(({ verdict }) => verdict)).toEqual([
        "holds within bounds",
        "holds within bounds",
        "holds",
      ]);
    },
  );
});

describe("random symmetric protocols", () => {
  test("have as many orbits as the naive explorer counts, with the same verdicts at the same depths", {
    tags: "random",
  }, () => {
    let reduced = 0;
    fc.assert(
      fc.property(arbitrarySymmetricModel, arbitrarySymmetricScenario, (model, scenario) => {
        const { all, orbits } = expectOrbits(model, scenario, 800);
        if (orbits * scenario.nodes <= all.states * 1.5) reduced += 1;
      }),
      { numRuns: Math.ceil(runs / 3) },
    );
    expect(reduced, tooFew()).toBeGreaterThan(runs / 10);
  });
});

test("a claim about states that names a process is refused", () => {
  const claims = [never("process 1 leads", ({ processes }) => leads(processes[0]!))];
  const model = { ...raftElection, claims } as typeof raftElection;
  expect(() => explore(model, { ...election, bounds: { term: 1 } }, { symmetry: true })).toThrow(
    /distinguishes processes/,
  );
});

/** Scenarios that symmetry accepts, and some with missing links or torn steps. */
const mostlySymmetricScenario = fc.oneof(
  { weight: 4, arbitrary: arbitrarySymmetricScenario },
  { weight: 1, arbitrary: arbitraryScenario },
);

test("a protocol that is declared symmetric, whether it is or not, is refused or gets the right verdicts", {
  tags: ["random", "long"],
}, () => {
  const refused = new Map<string, number>();
  let explored = 0;
  // Some seeds miss one of the rare refusals. These cases come first, and have them all.
  const examples = fc.sample(fc.tuple(arbitraryModel, mostlySymmetricScenario), { seed: 1979, numRuns: 200 });
  fc.assert(
    fc.property(arbitraryModel, mostlySymmetricScenario, (model, scenario) => {
      const naive = exploreNaively(model, scenario, { limit: 800 });
      fc.pre(naive !== null);
      const declared: typeof model = {
        ...model,
        claims: model.claims.map((claim) =>
          claim.history === undefined ? claim : { ...claim, history: renaming(claim.history) },
        ),
        symmetry: {
          state: ({ mode, heard }, rename) => ({ mode, heard: heard === null ? null : rename(heard) }),
          message: (message) => message,
          durable: (durable, rename) =>
            durable !== null && "heard" in durable && durable.heard !== null
              ? { ...durable, heard: rename(durable.heard) }
              : durable,
        },
      };
      let found: Exploration;
      try {
        found = explore(declared, scenario, { generate: true, symmetry: true, toTheEnd: true, examples: true });
      } catch (error) {
        if (!(error instanceof InputError) || !error.code.startsWith("symmetry-")) throw error;
        refused.set(error.code, (refused.get(error.code) ?? 0) + 1);
        return;
      }
      explored += 1;
      expect(verdictsOf(found)).toEqual(twinVerdictsOf(naive));
      expect(found.depth).toBe(naive.depth);
    }),
    { examples, numRuns: examples.length + Math.max(120, Math.ceil(runs / 2)) },
  );
  // Both cases must occur, or this test would say nothing.
  expect(explored, tooFew()).toBeGreaterThan(0);
  for (const code of ["symmetry-protocol", "symmetry-claim", "symmetry-links", "symmetry-torn"])
    expect(refused.get(code) ?? 0, tooFew(code)).toBeGreaterThan(0);
});

const renamings = new Map<unknown, unknown>();

/** A history variable of the random protocols with a function `rename`. Only one of them contains names. */
function renaming<H extends object & { readonly name: string }>(history: H): H {
  const rename = (value: unknown, to: Rename): unknown =>
    history.name === "last" && typeof value === "number" ? to(value) : value;
  if (!renamings.has(history)) renamings.set(history, { ...history, rename });
  return renamings.get(history) as H;
}
