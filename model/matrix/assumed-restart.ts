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
import { answering, type DecideOptions, replaceResults } from "../checker/decide/index.ts";
import type { Decision, Progress, Scenario } from "../checker/index.ts";

/** The claims that assume a restart for which a scenario has no budget. */
export function listLackingRestart(model: Model, scenario: Scenario): readonly Claim[] {
  if (countAssumedRestarts({ model, scenario }) <= scenario.restarts) return [];
  return model.claims.filter((claim) => isLiveness(claim) && (claim.fairness?.returns ?? "none") !== "none");
}

/** Decides a model in a row, with what that row assumes about the store. Yields progress. */
export function* decideWithStore(
  model: Model,
  { crisis, scenario }: Pick<Entry, "crisis" | "scenario">,
  options: DecideOptions,
): Generator<Progress, Decision> {
  // Under a leader crash, recovery spares the store. Elsewhere it does not, so a violation stays in view, in brackets.
  const prefersPromised = (isPass: boolean): boolean => crisis === leaderCrash.name || !isPass;
  if (!mustReturn({ model, scenario })) return yield* answering(model, scenario, { ...options, prefersPromised });

  // The row assumes that the store returns, so all its runs are promised.
  const whole = { ...options, prefersPromised: null };
  const first = yield* answering(model, scenario, whole);
  const claims = listLackingRestart(model, scenario);
  if (claims.length === 0) return first;
  const restarts = countAssumedRestarts({ model, scenario });
  // The scenario of a page has no restart, so a run in which the process stays down would be fair there.
  const { fitted: _, ...unfitted } = whole;
  const second = yield* answering(changed(model, { claims }), { ...scenario, restarts }, unfitted);
  // These claims keep the premises of the row.
  const again = first.verdicts
    .filter(({ claim }) => claims.some(({ name }) => name === claim))
    .map(({ claim, claimed }) => ({ ...second.verdicts.find((one) => one.claim === claim)!, claimed }));
  const stopped = second.stopped === "interrupted" || second.stopped === "memory" ? second.stopped : first.stopped;
  return replaceResults({ ...first, stopped }, again);
}
