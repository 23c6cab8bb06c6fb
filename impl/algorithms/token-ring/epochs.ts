import type { TokenRing } from "../../../spec/algorithms/token-ring/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/**
 * Where generations occur in the token ring: in every state, in every message, and on the disk.
 *
 * @remarks
 * The remainder of a generation, divided by the number of processes, says which process it belongs
 * to. So only shifts by a multiple of that number are valid. Generation 0 is special: only there,
 * the first process makes the first token when it starts.
 */
export const tokenRingEpochs: Epochs<TokenRing> = {
  state: (state, shift) => ({ ...state, generation: shift(state.generation) }),
  message: (message, shift) => ({ ...message, generation: shift(message.generation) }),
  durable: (generation, shift) => shift(generation),
  period: (size) => size,
};
