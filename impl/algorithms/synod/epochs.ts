import type { Proposal, Synod, SynodMessage, SynodState } from "../../../spec/algorithms/synod/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/**
 * Where ballots occur in the synod: in every state, in every message, and on the disk.
 *
 * @remarks
 * The remainder of a ballot, divided by the number of processes, says which process it belongs to.
 * If nothing was promised yet, the value is the ballot before the first.
 */
export const synodEpochs: Epochs<Synod> = {
  state: (state, shift): SynodState => {
    if (state.role === "learner") return { ...state, chosen: inBallot(state.chosen, shift) };
    const notes = { promised: shift(state.promised), accepted: accepted(state.accepted, shift) };
    if (state.role === "preparing") return { ...state, ...notes, highest: accepted(state.highest, shift) };
    return state.role === "proposing"
      ? { ...state, ...notes, accepted: inBallot(state.accepted, shift) }
      : { ...state, ...notes };
  },
  message: (message, shift): SynodMessage =>
    message.type === "promise"
      ? { ...inBallot(message, shift), accepted: accepted(message.accepted, shift) }
      : inBallot(message, shift),
  durable: (disk, shift) =>
    "chosen" in disk
      ? { chosen: inBallot(disk.chosen, shift) }
      : { promised: shift(disk.promised), accepted: accepted(disk.accepted, shift) },
  period: (size) => size,
};

function accepted(proposal: Proposal | null, shift: Shift): Proposal | null {
  return proposal === null ? null : inBallot(proposal, shift);
}

function inBallot<T extends { readonly ballot: number }>(value: T, shift: Shift): T {
  return { ...value, ballot: shift(value.ballot) };
}
