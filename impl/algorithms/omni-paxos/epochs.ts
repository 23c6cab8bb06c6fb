import type { Ballot, OmniPaxos } from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/**
 * Where ballots occur in Omni-Paxos: in every state, in every heartbeat, and on the disk.
 *
 * @remarks
 * The remainder of a ballot, divided by the number of processes, says which process it belongs to.
 * So only shifts by a multiple of that number are valid.
 */
export const omniPaxosEpochs: Epochs<OmniPaxos> = {
  state: (state, shift) => ({ ...inBallot(state, shift), heard: state.heard.map((one) => inBallot(one, shift)) }),
  message: inBallot,
  durable: (ballot, shift) => shift(ballot),
  period: (size) => size,
};

function inBallot<T extends { readonly ballot: Ballot }>(value: T, shift: Shift): T {
  return { ...value, ballot: shift(value.ballot) };
}
