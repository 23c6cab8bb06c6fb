import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { checkForgetting, hasChanged } from "../../reduction/epochs/forgetting.ts";
import { relativeEpochsOf } from "../../reduction/epochs/index.ts";
import { checkAll } from "../../reduction/index.ts";
import { symmetryOf } from "../../reduction/symmetry/index.ts";
import { checkModel, configurationsOf } from "../../semantics/check-model.ts";
import { selectedClaims, withPredicates } from "../../state-space/claims.ts";
import { pace, untilRefused } from "../../state-space/limits.ts";
import { StateSpace } from "../../state-space/state-space.ts";
import { BreadthFirstSearch } from "../breadth-first.ts";
import { Coordinator } from "./coordinator.ts";
import type { SharedMemory } from "./shared-memory.ts";
import type { WorkerTask } from "./start.ts";

/**
 * Runs a worker that helps worker 0, from the first shared level to the end. Errors of the
 * exploration are reported to the other workers, not thrown.
 *
 * @param me - the number of this worker, from 1 on
 * @returns yields its coordinator every few thousand states, and whenever it has to wait
 */
export function* runWorker<V extends Vocabulary>(
  model: Model<V>,
  { scenario, parameters, claims, generate, symmetry: isSymmetric, relativeEpochs }: WorkerTask,
  memory: SharedMemory,
  me: number,
): Generator<Coordinator, void> {
  const complete = checkModel<V>(model, "a worker");
  const configurations = configurationsOf(complete, scenario.nodes, parameters);
  const selected = withPredicates(selectedClaims(complete, claims));
  const space = new StateSpace(complete, configurations, scenario, selected);
  const symmetry = isSymmetric ? symmetryOf(space, complete, selected, false) : undefined;
  const coordinator = new Coordinator(memory, me, space.registers);
  try {
    coordinator.reportReady();
    for (const _ of coordinator.untilSharing()) yield coordinator;
    const normalisation = relativeEpochs ? relativeEpochsOf(space, complete, selected) : undefined;
    const search = new BreadthFirstSearch(space, generate, { symmetry, normalisation });
    const check = (): void => checkAll(symmetry, normalisation);
    if (!coordinator.isEnding) {
      for (const step of untilRefused(search.runAsWorker(coordinator, pace))) {
        if (step === "memory") coordinator.reportExhausted();
        if (coordinator.isEnding) break;
        check();
        yield coordinator;
      }
    }
    for (const _ of coordinator.untilEnding()) yield coordinator;
    check();
    // Only this worker knows what it has forgotten.
    for (const [i, claim] of selected.entries()) {
      const isOpen = !coordinator.decisions.some((decision) => decision.claim === i);
      if (isOpen && hasChanged(space, claim)) checkForgetting(space, claim);
    }
    // Shared numbers that are full accept no more keys.
    if (!coordinator.isExhausted) space.protocol.shareSteps();
    // By sharing, this worker has also learned the last fields that others have found to be undefined.
    space.protocol.askAgain(mostStepsCheckedAgain);
    coordinator.publishCounts(search.counts);
    coordinator.reportEnded();
  } catch (error) {
    coordinator.reportFailure(error);
  }
}

/** How many steps of the protocol are computed again at the end, to find answers that changed. */
const mostStepsCheckedAgain = 5_000;
