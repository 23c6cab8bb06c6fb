import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/** Where terms occur in Raft with options: in every process and every message, as in plain Raft. */
export const raftProductionEpochs: Epochs<RaftProduction> = {
  state: (state, shift) => ({ ...state, term: shift(state.term) }),
  message: (message, shift) => ({ ...message, term: shift(message.term) }),
  durable: (durable, shift) => ({ ...durable, term: shift(durable.term) }),
  saturation: 2,
};
