/**
 * The model of the token ring for the model checker: the protocol and its claims.
 *
 * @module interregnum/token-ring/model
 */

import { isTokenRingMessage } from "../../../spec/algorithms/ring/messages.ts";
import { tokenRingClaimsWith } from "../../../spec/algorithms/token-ring/claims.ts";
import type { TokenRing, TokenRingParameters } from "../../../spec/algorithms/token-ring/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { tokenRingEpochs } from "./epochs.ts";
import { tokenRing, tokenRingDefaults } from "./token-ring.ts";

export {
  aTokenIsGivenToOne,
  crashedProcessIsSkipped,
  leaderAfterCrash,
  leaderAfterLoss,
  oneNewestToken,
  type ReceiversOfTokens,
  receiversOfTokens,
  tokenRingClaims,
  tokenRingClaimsWith,
} from "../../../spec/algorithms/token-ring/claims.ts";

/**
 * The token ring with the mechanisms in `parameters`, and the claims that apply to them.
 *
 * @remarks
 * Apart from its claims it is the same as {@link tokenRingModel}. Without generations a ring has no
 * epochs, so claims about epochs do not apply. If timers are not timely, generations grow forever:
 * set the bound `generation`, or explore relative epochs.
 */
export function tokenRingModelWith(parameters: TokenRingParameters): Model<TokenRing> {
  return {
    protocol: tokenRing,
    claims: tokenRingClaimsWith(parameters),
    isMessage: isTokenRingMessage,
    parameters,
    bounds: { generation: ({ generation }) => generation },
    ...(parameters.generations ? { epochs: tokenRingEpochs } : {}),
  };
}

/** The token ring with all its mechanisms. */
export const tokenRingModel: Model<TokenRing> = tokenRingModelWith(tokenRingDefaults);
