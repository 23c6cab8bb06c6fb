import type { Paxos } from "../../../spec/algorithms/paxos/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/**
 * Where epochs occur in election by Paxos: in every process and every message.
 *
 * @remarks
 * Ballots are not shifted. Each epoch begins with the first ballots, and the remainder of a ballot,
 * divided by the number of processes, says which process it belongs to.
 */
export const paxosEpochs: Epochs<Paxos> = { state: inEpoch, message: inEpoch, durable: inEpoch, saturation: 2 };

function inEpoch<T extends { readonly epoch: number }>(value: T, shift: Shift): T {
  return { ...value, epoch: shift(value.epoch) };
}
