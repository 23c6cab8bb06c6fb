// @module-tag long
/** The proofs can fail: each one fails if any part is left out that is not marked as harmless. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { efforts, generateRuns } from "../../../model/prover/comparison/generate.ts";
import { compareGenerated } from "../../../model/prover/comparison/local.ts";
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

// `raft-production` has the parts of `raft`, and `paxos` those of `synod`. All parts of `raft-log` would take minutes: see below.
const whole = Object.entries(proofs).filter(([name]) => !["raft-production", "paxos", "raft-log"].includes(name));

test.each([
  ["the election restriction", "vote: condition 3", "vote", "open entries are kept"],
  ["the rule to count only entries of the own term", "commit: condition 1", "commit", "commits were confirmed"],
  ["the quorum of a commit", "commit: condition 3", "commit", "commits were confirmed"],
])("raft-log is not proved without %s", async (_, without, action, invariant) => {
  const { rest } = partsOf(proofs["raft-log"]!.link.specification).find(({ name }) => name === without)!;
  const condition = conditionsFor(rest).find((one) => one.action?.name === action && one.invariant.name === invariant);
  expect((await solver.solve(condition!.counterexample)).answer).toBe("sat");
});

describe.each(whole)("%s", (_, { link }) => {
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
    const runs = [...generateRuns(link, { ...efforts.short, continuations: 0 })];
    for (const part of parts.filter(({ kind }) => kind === "effect")) {
      const weakened = { ...link, specification: part.rest };
      const isDifferent = compareGenerated(weakened, runs).difference !== undefined;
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
