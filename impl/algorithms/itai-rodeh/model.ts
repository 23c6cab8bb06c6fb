/**
 * The model of Itai and Rodeh's algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/itai-rodeh/model
 */

import { itaiRodehClaimsWith } from "../../../spec/algorithms/itai-rodeh/claims.ts";
import type { ItaiRodeh, ItaiRodehParameters } from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
import { isItaiRodehMessage } from "../../../spec/algorithms/ring/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { itaiRodehEpochs } from "./epochs.ts";
import { itaiRodeh, itaiRodehDefaults } from "./itai-rodeh.ts";

export {
  itaiRodehClaimsWith,
  somebodyIsElected,
  somebodyStaysInTheRunning,
  theElectedIsTheLast,
} from "../../../spec/algorithms/itai-rodeh/claims.ts";
export { announcementMessages, itaiRodehMessagesOfARoundAtMost } from "../../../spec/algorithms/ring/message-bounds.ts";

/**
 * Itai and Rodeh's algorithm with the given parameters and the claims that apply to them.
 *
 * @remarks
 * Numbered rounds grow forever: set the bound `round`, or explore relative epochs. Without numbers
 * neither is needed.
 */
export function itaiRodehModelWith(parameters: ItaiRodehParameters): Model<ItaiRodeh> {
  return {
    protocol: itaiRodeh,
    claims: itaiRodehClaimsWith(parameters),
    isMessage: isItaiRodehMessage,
    parameters,
    bounds: { round: (state) => ("round" in state ? state.round : 0) },
    ...(parameters.rounds ? { epochs: itaiRodehEpochs } : {}),
  };
}

/** Itai and Rodeh's algorithm with two identities, numbered rounds, and a ring of known size. */
export const itaiRodehModel: Model<ItaiRodeh> = itaiRodehModelWith(itaiRodehDefaults);
