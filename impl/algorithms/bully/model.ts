/**
 * The model of the Bully algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/bully/model
 */
import { bullyClaims } from "../../../spec/algorithms/bully/claims.ts";
import { isBullyMessage } from "../../../spec/algorithms/bully/messages.ts";
import type { Bully } from "../../../spec/algorithms/bully/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { bully } from "./bully.ts";

export {
  atMostOneBullyLeads,
  bullyClaims,
  leadersOutrankFollowers,
  nobodyReturnsAsTheLeader,
  theFollowedLead,
  theHighestLeads,
  theLeadIsTakenOver,
} from "../../../spec/algorithms/bully/claims.ts";
export { bullyMessagesMax } from "../../../spec/algorithms/bully/message-bounds.ts";

/** The Bully algorithm with its claims. */
export const bullyModel: Model<Bully> = {
  protocol: bully,
  claims: bullyClaims,
  isMessage: isBullyMessage,
  parameters: null,
};
