/** Finds the few states of a level from which a transition may lead to given states. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { IntTable } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";

/**
 * A test that is true of each state with a transition to one of the targets, and of few others. It takes far less time
 * than to expand a state.
 *
 * @remarks
 * A transition of the whole cluster changes no inbox and no observation. A transition of one process changes no other
 * core, except that processes that are down may be gone afterwards. Each target has a bit, which many targets must share.
 */
export function parentFilter<V extends Vocabulary>(
  { cells, size }: StateSpace<V>,
  targets: readonly Int32Array[],
): (state: Int32Array) => boolean {
  // The targets with a core, with an observation and an inbox, and with a position at which the process is gone.
  const withCore = new IntTable();
  const withInbox = new PairMap();
  const withGone = new Int32Array(size);
  targets.forEach((target, number) => {
    const bit = 1 << (number % 30);
    cells.tables.forEach(({ coreOf, inboxOf, observation }, i) => {
      const cell = target[i]!;
      withCore.set(coreOf[cell]!, Math.max(0, withCore.get(coreOf[cell]!)) | bit);
      withInbox.set(observation[cell]!, inboxOf[cell]!, withInbox.bits(observation[cell]!, inboxOf[cell]!) | bit);
      if (cells.core(i, cell).status === "gone") withGone[i]! |= bit;
    });
  });
  return (state) => {
    let allInboxes = -1;
    let allCores = -1;
    let allCoresButOne = -1;
    for (let i = 0; i < size && (allInboxes | allCoresButOne) !== 0; i++) {
      const { coreOf, inboxOf, observation } = cells.tables[i]!;
      const cell = state[i]!;
      const same = Math.max(0, withCore.get(coreOf[cell]!)) | withGone[i]!;
      allCoresButOne = (allCoresButOne & same) | allCores;
      allCores &= same;
      if (allInboxes !== 0) allInboxes &= withInbox.bits(observation[cell]!, inboxOf[cell]!);
    }
    return (allInboxes | allCoresButOne) !== 0;
  };
}
