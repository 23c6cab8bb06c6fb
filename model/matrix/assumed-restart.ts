/**
 * The liveness claims of a protocol with a store assume what recovery assumes in the same row.
 *
 * @remarks
 * A row with amnesia assumes that the process returns, but fairness can only require a restart with the disk. So recovery
 * is decided with such a restart as a further possibility, and the protocol's own liveness claims get the same one. Its
 * claims about states do not, since their premises may leave restarts out.
 *
 * In a row without a return, the options may let the store crash. A promise then counts for the crashes of the clients.
 */

import { type Claim, isLiveness } from "../../spec/claim.ts";
import { leaderCrash } from "../../spec/crisis.ts";
import type { Model } from "../../spec/model.ts";
import { changed, type Entry } from "../catalogue/entry.ts";
import { countAssumedRestarts, mustReturn } from "../catalogue/recoveries.ts";
import { addRefutations, decidePromises, listRefutations } from "../checker/decide/index.ts";
import type { Decision, Exploration, Progress, Scenario, Verdict } from "../checker/index.ts";

/** The claims that assume a restart for which a scenario has no budget. */
export function listLackingRestart(model: Model, scenario: Scenario): readonly Claim[] {
  if (countAssumedRestarts({ model, scenario }) <= scenario.restarts) return [];
  return model.claims.filter((claim) => isLiveness(claim) && (claim.fairness?.returns ?? "none") !== "none");
}

type Decide = (model: Model, scenario: Scenario) => Generator<Progress, Decision>;

/** Decides a model in a row, with what that row assumes about the store. Yields progress. */
export function* decideWithStore(
  model: Model,
  { crisis, scenario }: Entry,
  decide: Decide,
): Generator<Progress, Decision> {
  if (mustReturn({ model, scenario })) return yield* decideWithRestart(model, scenario, decide);
  // Under a leader crash, recovery spares the store. Elsewhere it does not, so a violation stays in view, in brackets.
  const keepsWhole = ({ verdict }: Verdict): boolean => crisis !== leaderCrash.name && verdict === "holds";
  return yield* decidePromises(model, yield* decide(model, scenario), { decide, keepsWhole });
}

/** Decides a model, and those claims again with the restart. They keep the premises of the row. Yields progress. */
function* decideWithRestart(model: Model, scenario: Scenario, decide: Decide): Generator<Progress, Decision> {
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
