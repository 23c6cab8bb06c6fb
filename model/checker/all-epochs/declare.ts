/**
 * Lets a tracker stand in for the declaration `epochs`, so that a loop in which epochs rise is a counterexample.
 *
 * **Invariant.** A task has a result only if the tracker has followed every call of every state space that it has made, and
 * none of these calls treats an epoch as special. So its loop takes the same steps after each rise.
 */
import type { Claim } from "../../../spec/claim.ts";
import type { Shift } from "../../../spec/epochs.ts";
import type { Model } from "../../../spec/model.ts";
import type { Progress } from "../state-space/limits.ts";
import { watchSpaces } from "../state-space/state-space.ts";
import { InputError } from "../util/errors.ts";
import { bitsOf } from "../util/int-arrays.ts";
import { isCommon } from "./common-claims.ts";
import { findTracker, type Setting, type Tracking } from "./tracker.ts";

/**
 * Runs a task with a model that declares what its tracker finds, and again whenever that has learned more. Yields progress.
 *
 * @returns `null` if the model has no tracker, or no epochs
 * @throws InputError if the task does, or if the tracker gives up. Its message is then a clause that says why
 */
export function* withTrackedEpochs<T>(
  setting: Setting,
  task: (model: Model) => Generator<Progress, T>,
): Generator<Progress, T | null> {
  let tracking: Tracking | null = null;
  for (;;) {
    try {
      tracking ??= findTracker(setting.model)?.begin(setting, false) ?? null;
      if (tracking === null) return null;
      const { widest, pinned } = tracking.settle([]);
      if (pinned >= 0) throw new InputError("tracker-obstacle", `the code treats the term ${pinned} specially`);
      const result = yield* task(declare(tracking, widest, setting));
      tracking.finish();
      return result;
    } catch (thrown) {
      if (!(thrown instanceof InputError)) throw thrown;
      const error = tracking?.reconsider(thrown) ?? thrown;
      if (error.code !== "tracker-learned") throw error;
    }
  }
}

/** The tracker shifts whole periods, and a declaration shifts the epochs of leaderships. */
function declare(tracking: Tracking, widest: number, { scenario }: Setting): Model {
  const { model, period } = tracking;
  const { state, message, durable } = model.epochs!;
  const inPeriods = (shiftPart: typeof state) => (value: unknown, shift: Shift, size: number) =>
    shiftPart(value, (epoch) => shift(epoch * period) / period, size);
  const parts = { state: inPeriods(state), message: inPeriods(message), durable: inPeriods(durable!) };
  const epochs = { ...parts, period: () => period, saturation: widest };
  return watchSpaces(Object.create(model, { epochs: { value: epochs } }) as Model, (space, predicates) => {
    const isOurs = (claim: Claim): boolean => isCommon(claim, scenario.nodes);
    if (predicates.some((claim) => claim.history !== undefined && !isOurs(claim)))
      throw new InputError("tracker-history", "a history variable may tell the turns of a loop apart");
    space.evaluator.predicates.untested = bitsOf(predicates, isOurs);
    tracking.watch(space, predicates);
  });
}
