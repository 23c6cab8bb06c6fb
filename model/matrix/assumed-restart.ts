/**
 * The liveness claims of a protocol with a store, in a row whose crashed process can return only with an empty disk.
 *
 * @remarks
 * Such a row assumes that the process returns, but fairness can only require a restart with the disk. So recovery is
 * decided with such a restart as a further possibility, and the protocol's own liveness claims get the same one. Its
 * claims about states do not, since their premises may leave restarts out.
 */

import { type Claim, isLiveness } from "../../spec/claim.ts";
import type { Model } from "../../spec/model.ts";
import { changed } from "../catalogue/entry.ts";
import { countAssumedRestarts } from "../catalogue/recoveries.ts";
import { addRefutations, listRefutations } from "../checker/decide/index.ts";
import type { Decision, Exploration, Progress, Scenario, Verdict } from "../checker/index.ts";

/** The claims that assume a restart for which a scenario has no budget. */
export function listLackingRestart(model: Model, scenario: Scenario): readonly Claim[] {
  if (countAssumedRestarts({ model, scenario }) <= scenario.restarts) return [];
  return model.claims.filter((claim) => isLiveness(claim) && (claim.fairness?.returns ?? "none") !== "none");
}

/** Decides a model, and those claims again with the restart. They keep the premises of the row. Yields progress. */
export function* decideWithRestart(
  model: Model,
  scenario: Scenario,
  decide: (model: Model, scenario: Scenario) => Generator<Progress, Decision>,
): Generator<Progress, Decision> {
  const first = yield* decide(model, scenario);
  const claims = listLackingRestart(model, scenario);
  if (claims.length === 0) return first;

  const restarts = countAssumedRestarts({ model, scenario });
  const second = yield* decide(changed(model, { claims }), { ...scenario, restarts });
  const names = claims.map(({ name }) => name);
  const findIn = ({ verdicts }: Exploration, name: string): Verdict => verdicts.find(({ claim }) => claim === name)!;
  const keepPremises = (one: Verdict): Verdict => ({ ...one, claimed: findIn(first, one.claim).claimed });
  const verdicts = first.verdicts.map((one) =>
    names.includes(one.claim) ? keepPremises(findIn(second, one.claim)) : one,
  );
  const violated = listRefutations(second, names).map((one) => ({ ...one, verdicts: one.verdicts.map(keepPremises) }));
  const isOfOthers = (search: Exploration): boolean => !names.includes(search.verdicts[0]!.claim);
  const trial = first.trial && { ...first.trial, refutations: first.trial.refutations.filter(isOfOthers) };
  const stopped = second.stopped === "interrupted" || second.stopped === "memory" ? second.stopped : first.stopped;
  return addRefutations({ ...first, verdicts, stopped, ...(trial && { trial }) }, violated);
}
