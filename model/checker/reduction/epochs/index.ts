/**
 * Turns on relative epochs and saturation for a state space, with the checks that they may be used.
 */
import type { Claim } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { EpochNormalisation } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { InputError, shown } from "../../util/errors.ts";
import { ClaimCheck } from "../claim-check.ts";
import { alikeAcrossGaps } from "./gaps.ts";
import { invariantUnderShifts, invariantUnderWidening } from "./invariance.ts";
import { EpochsCheck } from "./protocol-check.ts";
import { RelativeEpochs } from "./relative.ts";
import { Saturation } from "./saturation.ts";

/** The normalisation of epochs, and the check that only the differences between epochs matter. */
export interface CheckedEpochs extends EpochNormalisation {
  /**
   * Runs all checks that are still due. Call it before a result is returned.
   *
   * @throws InputError or ProtocolError if epochs are distinguished
   */
  check(): void;
}

/**
 * Makes a state space store epochs by their differences. If the space uses symmetry, turn that on
 * first.
 *
 * @throws InputError if the model does not declare its epochs, or if something else rules relative
 * epochs out
 */
export function relativeEpochsOf<V extends Vocabulary>(
  space: StateSpace<V>,
  model: Model<V>,
  claims: readonly Claim<V>[],
): CheckedEpochs {
  const { name } = model.protocol;
  const { epochs, scenario } = space;
  if (epochs === null) {
    throw new InputError(
      "epochs-undeclared",
      `${name} does not declare how epochs occur in its values: it may have none, or more than their differences may matter\n  Explore it without relative epochs, or declare them: { protocol, claims, epochs }.`,
    );
  }
  if (scenario.amnesia > 0) {
    throw new InputError(
      "epochs-amnesia",
      `${name}: a process that has lost its disk starts at the first epoch again, so not only the differences between epochs matter\n  Explore it without relative epochs, or without amnesia.`,
    );
  }
  for (const { name: history, shift } of space.evaluator.historyValues.histories) {
    if (shift !== undefined) continue;
    const claim = claims.find((candidate) => candidate.history?.name === history);
    throw new InputError(
      "epochs-history",
      `the history variable ${shown(history)} of the claim ${shown(claim?.name)} has no function shift\n  Say how epochs occur in its value: shift: (history, shift) => ...; or leave the claim out, or explore without relative epochs.`,
    );
  }
  const relative = new RelativeEpochs(space, epochs);
  const check = new EpochsCheck(space, model, relative);
  // A bound on epochs themselves would never be reached. This detects it before the exploration starts.
  check.beginnings();
  // With symmetry, its check gets the states with higher epochs as well.
  const { listeners } = space.evaluator;
  listeners.push(new ClaimCheck(space, claims, invariantUnderShifts(relative), [...listeners]));
  space.normalisation = relative;
  return { normalise: (state) => relative.normalise(state), check: () => check.run() };
}

/**
 * Makes a state space store epochs by their differences, with all gaps of `widest` or more stored
 * alike.
 *
 * @param widest - an integer of at least 2
 * @returns runs all checks that are still due; call it before a result is returned. It throws
 * InputError or ProtocolError if epochs, or wide gaps, are distinguished
 * @throws InputError if epochs cannot be relative
 */
export function saturatingGaps<V extends Vocabulary>(
  space: StateSpace<V>,
  model: Model<V>,
  claims: readonly Claim<V>[],
  widest: number,
): () => void {
  const relative = relativeEpochsOf(space, model, claims);
  const epochs = space.epochs!;
  if (epochs.period !== 1) {
    throw new InputError(
      "saturation-period",
      `${space.name}: its epochs have a period of ${epochs.period}, and a narrower gap would change the place of an epoch within the period\n  Explore it without saturation.`,
    );
  }
  const saturation = new Saturation(space, epochs, widest);
  const check = new EpochsCheck(space, model, new RelativeEpochs(space, epochs), alikeAcrossGaps(widest));
  space.evaluator.listeners.push(new ClaimCheck(space, claims, invariantUnderWidening(space, saturation)));
  space.saturation = saturation;
  return () => {
    relative.check();
    check.run();
  };
}
