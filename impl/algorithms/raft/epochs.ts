import type { Raft } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/**
 * Where terms occur in Raft: in every process and every message. The term of a log's last entry is
 * not shifted, since logs are compared only with each other.
 */
export const raftEpochs: Epochs<Raft> = {
  state: (state, shift) => ({ ...state, term: shift(state.term) }),
  message: (message, shift) => ({ ...message, term: shift(message.term) }),
  durable: (durable, shift) => ({ ...durable, term: shift(durable.term) }),
  saturation: 2,
};
