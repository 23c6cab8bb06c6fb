/**
 * The model of Stoller's Bully for the model checker: the protocol and its claims.
 *
 * @module interregnum/stoller/model
 */

import { stollerClaims } from "../../../spec/algorithms/stoller/claims.ts";
import { isStollerMessage } from "../../../spec/algorithms/stoller/messages.ts";
import type { Stoller } from "../../../spec/algorithms/stoller/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { stollerEpochs } from "./epochs.ts";
import { stoller } from "./stoller.ts";

export {
  atMostOneStollerLeads,
  electionsNeverGoBack,
  followersFollowWinners,
  oneStollerLeaderPerElection,
  stollerClaims,
  stollerFollowersAgree,
} from "../../../spec/algorithms/stoller/claims.ts";

/**
 * Stoller's Bully with its claims.
 *
 * @remarks
 * If messages are lost or timers are asynchronous, elections can follow each other forever: set the
 * bound `held`, the number of elections of one process. Relative epochs do not make the number of
 * states finite, since each process counts its own elections, and two counts can drift apart. But
 * they show runs in which all processes go on forever.
 */
export const stollerModel: Model<Stoller> = {
  protocol: stoller,
  claims: stollerClaims,
  isMessage: isStollerMessage,
  parameters: null,
  bounds: { held: ({ held }) => held },
  epochs: stollerEpochs,
};
