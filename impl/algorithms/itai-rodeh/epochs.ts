import type { IdentityMessage, ItaiRodeh } from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/**
 * Where rounds occur in Itai and Rodeh's algorithm: in processes that draw or are active, and in
 * identities in flight. Hops are not shifted, since they are compared with the size of the ring.
 */
export const itaiRodehEpochs: Epochs<ItaiRodeh> = {
  state: (state, shift) => {
    const inRound = <T extends { readonly round: number }>(value: T): T => ({ ...value, round: shift(value.round) });
    switch (state.role) {
      case "drawing":
        return { ...inRound(state), kept: state.kept.map((message): IdentityMessage => inRound(message)) };
      case "active":
        return inRound(state);
      default:
        return state;
    }
  },
  message: (message, shift) => (message.type === "identity" ? { ...message, round: shift(message.round) } : message),
  saturation: 2,
};
