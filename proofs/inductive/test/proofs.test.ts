/** Every proof is complete, is not vacuous, and proves claims of the package. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { registry } from "../../../model/catalogue/registry.ts";
import { checkSpecification } from "../../../model/prover/check-specification.ts";
import { clusterOf, successfulRun } from "../../../model/prover/finite/cluster.ts";
import { deciding } from "../../../model/prover/prove.ts";
import type { Solver } from "../../../model/prover/solver/solver.ts";
import { algorithmOf } from "../../../spec/proof/specification.ts";
import { isProvedUnder, proofs } from "../index.ts";
import { agreeingSolvers } from "./agreeing-solvers.ts";

let solver: Solver;
beforeAll(async () => {
  solver = await agreeingSolvers();
});
afterAll(() => solver.close());

test.each([
  ["raft", "one leader per epoch", ["asynchrony", "crash", "restart"], true],
  ["raft", "one leader per epoch", ["crash", "amnesia"], false],
  ["raft", "at most one leads", [], false],
  ["lease", "at most one leads", ["delay", "loss"], true],
  ["lease", "at most one leads", ["delay", "duplication"], false],
  ["record-lease", "at most one leads", ["pause"], false],
  ["garcia-molina", "at most one leads", ["loss"], false],
] as const)("%s: “%s” under %j is proved: %s", (algorithm, claim, hazards, isProved) => {
  expect(isProvedUnder(algorithm, claim, hazards)).toBe(isProved);
});

describe.each(Object.entries(proofs))("%s", (name, { link: { specification }, success }) => {
  test("every condition holds", { tags: name === "raft" ? [] : ["long"] }, async () => {
    const failed: string[] = [];
    for await (const { condition, outcome } of deciding(specification, solver)) {
      if (outcome !== "holds")
        failed.push(`${condition.action?.name ?? "begin"}: ${condition.invariant.name}: ${outcome}`);
    }
    expect(failed).toEqual([]);
  });

  test("the axioms are true of real clusters, and an election succeeds in them", { tags: ["long", "gate"] }, () => {
    for (const processes of [1, 2, 3, 4, 5]) {
      const universe = clusterOf(specification, processes, success);
      const facts = universe.factsAtTheBeginning();
      const wrong = specification.given
        .flatMap(({ axioms }) => axioms)
        .filter(({ formula }) => !universe.isTrue(formula, facts));
      expect(wrong.map((axiom) => axiom.name)).toEqual([]);
    }
    expect(successfulRun(clusterOf(specification, 3, success))?.steps.length).toBeGreaterThan(0);
  });

  test("it is well formed and decidable, and relations that only the proof needs do not affect others", () => {
    expect(() => checkSpecification(specification)).not.toThrow();
  });

  test("it proves claims of the algorithm", () => {
    const proved = specification.invariants.flatMap(({ proves }) => proves ?? []);
    expect(specification.name).toBe(name);
    expect(proved.length).toBeGreaterThan(0);
    expect(registry[algorithmOf(specification)]!.model.claims.map((claim) => claim.name)).toEqual(
      expect.arrayContaining(proved),
    );
  });
});
