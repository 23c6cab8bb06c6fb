/** @module-tag long */
/** The checker checks the steps of the reasons, wherever their claims are made. */

import { expect, test } from "vitest";
import { hostParameters, raftProductionLink } from "../../proofs/inductive/raft-production/link.ts";
import type { RaftProduction } from "../../spec/algorithms/raft-production/vocabulary.ts";
import { type Claim, isClaimed } from "../../spec/claim.ts";
import { anySteps, type Call, makeClaim, when } from "../../spec/claims/steps.ts";
import type { Model } from "../../spec/model.ts";
import { isEqual } from "../../spec/values.ts";
import { calmScenario, circumstances, explore } from "../checker/index.ts";
import { checkRuns } from "../testing/index.ts";
import { changed } from "./entry.ts";
import { catalogue, rows } from "./index.ts";
import { addReason, findReasons } from "./reasons.ts";
import { anyModel } from "./registry.ts";

/** A transfer that fails under a lease lies too deep for the first states of any scenario. */
const withLease = { ...hostParameters, preVote: false, leaderLease: true, log: { 1: { term: 0, index: 1 } } };

/** A model with the steps of these claims instead of its claims. Each step is made where one of its claims is. */
function withSteps(row: string, model: Model, claims: readonly Claim[], seen: Set<string>): Model {
  const steps = Object.entries(findReasons(row)!.steps).flatMap(([words, step]) => {
    const under = claims
      .filter((claim) => addReason(row, claim).steps?.includes(words))
      .flatMap((claim) => claim.under);
    return under.length === 0 ? [] : { ...makeClaim(words, step, model.protocol, () => seen.add(words)), under };
  });
  return changed(model, { claims: steps });
}

test.each(rows)("Every step of the reasons of $id holds, and is about something that happens", (row) => {
  const [seen, violated] = [new Set<string>(), new Set<string>()];
  const { claims, steps } = findReasons(row.id)!;
  const entries = catalogue.filter((entry) => (entry.row ?? entry.algorithm) === row.id);
  for (const { id, model, scenario, parameters = model.parameters } of entries) {
    const made = model.claims.filter((claim) => isClaimed(claim, circumstances(scenario)));
    const own = withSteps(row.id, model, made, seen);
    if (own.claims.length === 0) continue;
    for (const { claim, verdict } of explore(own, scenario, { parameters, maxStates: 300 }).verdicts) {
      if (verdict === "violated") violated.add(`${id}: ${claim}`);
    }
  }
  expect([...violated]).toEqual([]);
  // These runs go deeper, and combine faults.
  const { model, parameters = model.parameters } = row;
  const options = { nodes: [3, 5], runs: 30, steps: 150 } as const;
  checkRuns(withSteps(row.id, model, model.claims, seen), { ...options, parameters });
  if (row.id === "raft-production") {
    const all = new Set(entries.flatMap((entry) => entry.model.claims));
    const own = withSteps(row.id, anyModel(raftProductionLink.model), [...all], seen);
    const scenario = { ...calmScenario, nodes: 2, requests: 1, losses: 1, bounds: { term: 1 } };
    const { verdicts } = explore(own, scenario, { parameters: withLease, maxStates: 5_000 });
    expect(verdicts.filter(({ verdict }) => verdict === "violated")).toEqual([]);
  }

  const texts = Object.values(claims).join("\n");
  expect(Object.keys(steps).filter((words) => !texts.includes(words))).toEqual([]);
  if (row.id === row.algorithm) expect(Object.keys(steps).filter((words) => !seen.has(words))).toEqual([]);
});

test("The checker refutes a step that is wrong: granting a pre-vote changes no state", () => {
  const { model, scenario } = catalogue.find(({ id }) => id === "raft-production, slow network")!;
  const step = ({ was, is, got }: Call<RaftProduction>) => when(got?.type === "RequestPreVote", isEqual(was, is));
  const claim = makeClaim("wrong", anySteps({ step })["step"]!, model.protocol, () => {});
  const { verdicts } = explore(changed(model, { claims: [claim] }), scenario, { maxStates: 50_000 });
  expect(verdicts[0]!.verdict).toBe("violated");
});
