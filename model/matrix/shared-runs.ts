/** A counterexample of any search counts for every claim that it violates, and for every crisis that includes its own. */

import type { Model } from "../../spec/model.ts";
import { changed, type Evidence } from "../catalogue/entry.ts";
import { modelOf, mustReturn, type RecoveryEvidence, recoveryIn, stayingIn } from "../catalogue/recoveries.ts";
import { countRuns, isPartlyPromised, isPartOf, isRefuted, widenScenario } from "../checker/decide/index.ts";
import { type ClaimResult, canonical, type Decision } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import type { Answer } from "./answer.ts";
import { listLackingRestart } from "./assumed-restart.ts";

type Cell = Evidence & Pick<Answer, "own" | "stepping"> & { readonly recovery?: RecoveryEvidence };

/** A cell with the counterexamples of all its searches, and of those of milder cells, taken again for each open claim. */
export function shareCounterexamples<T extends Cell>(cell: T, milder: readonly Cell[]): T {
  const found = [...new Set([cell, ...milder].flatMap(listResults))];
  const { entry, own, recovery } = cell;
  const runs = recovery && countAllRuns(modelOf(recovery.entry), recovery.exploration, found, false);
  const longRun = recovery && (recovery.longRun ?? findMilderLongRun(recovery, milder));
  return {
    ...cell,
    exploration: countAllRuns(entry.model, cell.exploration, found),
    ...(own && { own: countAllRuns(entry.own!, own, found) }),
    ...(runs && {
      recovery: {
        ...recovery,
        exploration: runs,
        recovery: recoveryIn(runs),
        stays: stayingIn(runs),
        ...(longRun && { longRun }),
      },
    }),
  };
}

/** A long run of a milder cell that is also a fair run of this one. */
function findMilderLongRun({ entry }: RecoveryEvidence, milder: readonly Cell[]): RecoveryEvidence["longRun"] {
  const runs = milder.flatMap(({ recovery }) => recovery?.longRun ?? []);
  return runs.find(({ scenario }) => {
    const isFair = scenario.crashes === 0 || mustReturn({ ...entry, scenario }) === mustReturn(entry);
    return isFair && isPartOf(scenario, { ...entry.scenario, bounds: {}, requests: scenario.requests });
  });
}

/**
 * A decision with the counterexamples of other results.
 *
 * @param mayWiden - whether a run also counts if it needs more requests or a longer fault
 */
export function countAllRuns(
  model: Model,
  decision: Decision,
  results: readonly ClaimResult[],
  mayWiden = true,
): Decision {
  const { scenario } = decision;
  // Here, a run in which the crashed process stays down would be taken for a fair one.
  const lacking = listLackingRestart(model, scenario);
  const checked = checkModel(model, "matrix");
  // And a run in which the store stops would replace the verdict on the promised runs.
  const partly = checked.claims.filter((claim) => isPartlyPromised(claim, scenario, checked));
  const unfit = [...lacking, ...partly].map(({ name }) => name);
  const complete =
    unfit.length === 0
      ? checked
      : changed(checked, { claims: checked.claims.filter(({ name }) => !unfit.includes(name)) });
  const runs = results
    .filter(isRefuted)
    .map((result) => ({ result, where: mayWiden ? widenScenario(scenario, result.evidence.scenario) : scenario }));
  // The runs that need no further option come first.
  const places = new Map([scenario, ...runs.map(({ where }) => where)].map((one) => [canonical(one), one]));
  return [...places].reduce((known, [key, place]) => {
    const some = runs.filter(({ where }) => canonical(where) === key).map(({ result }) => result);
    return countRuns(complete, known, some, place);
  }, decision);
}

/** All results of a cell. */
export function listResults({
  exploration,
  own,
  recovery,
  stepping = [],
}: Pick<Answer, "own" | "recovery" | "stepping"> & Pick<Evidence, "exploration">): readonly ClaimResult[] {
  return [exploration, own, recovery?.exploration, ...stepping].flatMap((decision) => decision?.verdicts ?? []);
}
