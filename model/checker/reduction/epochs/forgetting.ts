/** Whether relative epochs can hide from a claim what has happened. */
import type { Claim } from "../../../../spec/claim.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { shiftBy } from "../../state-space/epochs.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical } from "../../util/canonical-json.ts";

/** A shift by so many periods makes the epochs of a stored value negative. */
const periods = 1000;

/**
 * Whether the history variable of a claim loses a part of some value if epochs are lowered and raised again.
 *
 * @remarks
 * It asks the values and not the search, since other threads or an earlier run may have made the shifts. A claim
 * with a mark of its own says that it needs no forgotten epoch.
 */
export function mayForget<V extends Vocabulary>(space: StateSpace<V>, { history, relativeEpochs }: Claim<V>): boolean {
  if (history === undefined || relativeEpochs === true) return false;
  const { histories, values } = space.evaluator.historyValues;
  const by = periods * space.epochs!.period;
  for (let number = 0; number < values.size; number++) {
    const { history: which, value } = values.value(number);
    if (histories[which]!.name !== history.name) continue;
    try {
      const back = history.shift!(history.shift!(value, shiftBy(-by)), shiftBy(by));
      if (canonical(back) !== canonical(value)) return true;
    } catch {
      return true;
    }
  }
  return false;
}
