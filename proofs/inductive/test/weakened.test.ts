// @module-tag long
/** The proofs can fail: each one fails if any part is left out that is not marked as harmless. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { compareAll } from "../../../model/prover/comparison/check.ts";
import { conditionsFor, scriptOf } from "../../../model/prover/solver/conditions.ts";
import type { Solver } from "../../../model/prover/solver/solver.ts";
import { type Part, partsOf } from "../../../model/prover/weakened.ts";
import { proofs } from "../index.ts";
import { agreeingSolvers } from "./agreeing-solvers.ts";

let solver: Solver;
beforeAll(async () => {
  solver = await agreeingSolvers();
});
afterAll(() => solver.close());

describe.each(Object.entries(proofs))("%s", (_, { link, explored }) => {
  const { specification } = link;
  const proved = new Set(conditionsFor(specification).map(scriptOf));

  /** Whether a condition is violated that is not part of the complete proof. */
  async function breaksTheProof({ rest }: Part): Promise<boolean> {
    for (const condition of conditionsFor(rest)) {
      if (proved.has(scriptOf(condition))) continue;
      if ((await solver.solve(condition.counterexample)).answer !== "unsat") return true;
    }
    return false;
  }

  const parts = partsOf(specification);

  test("without a condition of an action an invariant is violated, unless it is marked as harmless", async () => {
    const wrong: string[] = [];
    for (const part of parts.filter(({ kind }) => kind === "condition")) {
      if ((await breaksTheProof(part)) === (part.harmless !== undefined)) wrong.push(part.name);
    }
    expect(wrong).toEqual([]);
  });

  test("without an effect an invariant is violated, or the reducer takes a step that is not in the proof", async () => {
    const wrong: string[] = [];
    for (const part of parts.filter(({ kind }) => kind === "effect")) {
      const weakened = { ...link, specification: part.rest };
      const isDifferent = explored.some((conditions) => compareAll(weakened, conditions).difference !== undefined);
      if (!isDifferent && !(await breaksTheProof(part))) wrong.push(part.name);
    }
    expect(wrong).toEqual([]);
  });

  test("without an invariant the others are no longer proved, unless it is a result in itself", async () => {
    const claims = specification.invariants
      .filter(({ proves, isResult }) => proves !== undefined || isResult)
      .map(({ name }) => name);
    const wrong: string[] = [];
    for (const part of parts.filter(({ kind, name }) => kind === "invariant" && !claims.includes(name))) {
      if (!(await breaksTheProof(part))) wrong.push(part.name);
    }
    expect(wrong).toEqual([]);
  });
});
