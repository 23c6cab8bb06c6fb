/** A counterexample of any search counts for every claim that it violates, and for every crisis that includes its own. */

import type { Model } from "../../spec/model.ts";
import { changed, type Evidence } from "../catalogue/entry.ts";
import { modelOf, mustReturn, type RecoveryEvidence, recoveryIn, stayingIn } from "../catalogue/recoveries.ts";
import { countRuns, isPartlyPromised, isPartOf, widenScenario } from "../checker/decide/index.ts";
import type { Decision, Exploration } from "../checker/index.ts";
import { checkModel } from "../checker/semantics/check-model.ts";
import type { Answer } from "./answer.ts";
import { listLackingRestart } from "./assumed-restart.ts";

type Cell = Evidence & Pick<Answer, "own" | "trial"> & { readonly recovery?: RecoveryEvidence };

/** A cell with the counterexamples of all its searches, and of those of milder cells, taken again for each open claim. */
export function shareCounterexamples<T extends Cell>(cell: T, milder: readonly Cell[]): T {
  const searches = [cell, ...milder].flatMap(listSearches);
  const { entry, own, recovery, trial = { isUnearned: false, refutations: [], runs: [] } } = cell;
  const { trial: added, ...exploration } = countAllRuns(entry.model, cell.exploration, searches);
  const runs = recovery && countAllRuns(modelOf(recovery.entry), recovery.exploration, searches, false);
  const longRun = recovery && (recovery.longRun ?? findMilderLongRun(recovery, milder));
  return {
    ...cell,
    exploration,
    trial: { ...trial, refutations: [...trial.refutations, ...(added?.refutations ?? [])] },
    ...(own && { own: countAllRuns(entry.own!, own, searches) }),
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
 * A decision with the counterexamples of other searches.
 *
 * @param mayWiden - whether a run also counts if it needs more requests or a longer fault
 */
export function countAllRuns(
  model: Model,
  decision: Decision,
  searches: readonly Exploration[],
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
  return searches.reduce((known: Decision, search) => {
    const where = mayWiden ? { ...decision, scenario: widenScenario(scenario, search.scenario) } : decision;
    return countRuns(complete, known, [search], where);
  }, decision);
}

/** The searches of a decision, each with only the verdicts whose traces belong to its scenario. */
export function splitDecision(
  decision: Decision,
  refutations: readonly Exploration[] = decision.trial?.refutations ?? [],
): readonly Exploration[] {
  const isElsewhere = (claim: string): boolean => refutations.some(({ verdicts }) => verdicts[0]!.claim === claim);
  return [{ ...decision, verdicts: decision.verdicts.filter(({ claim }) => !isElsewhere(claim)) }, ...refutations];
}

/** All searches of a cell. */
export function listSearches({
  exploration,
  trial,
  own,
  recovery,
}: Answer & Pick<Evidence, "exploration">): readonly Exploration[] {
  return [
    ...splitDecision(exploration, trial?.refutations),
    ...(own === undefined ? [] : splitDecision(own)),
    ...(recovery === undefined ? [] : [recovery.exploration]),
    ...(trial?.runs ?? []),
  ];
}
