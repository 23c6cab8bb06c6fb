import type { Stoller } from "../../../spec/algorithms/stoller/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/**
 * Where the numbers of elections occur in Stoller's Bully. Each process's count of its elections is
 * shifted with them.
 *
 * @remarks
 * The remainder of an election's number, divided by the number of processes, says which process
 * held the election.
 */
export const stollerEpochs: Epochs<Stoller> = {
  state: (state, shift, size) => {
    const held = shift(state.held * size) / size;
    if (!("election" in state) || state.election === null) return { ...state, held };
    return { ...state, held, election: shift(state.election) };
  },
  message: (message, shift) => ("election" in message ? { ...message, election: shift(message.election) } : message),
  durable: (held, shift, size) => shift(held * size) / size,
  period: (size) => size,
};
