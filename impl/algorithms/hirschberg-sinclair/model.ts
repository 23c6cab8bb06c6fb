/**
 * The model of Hirschberg and Sinclair's algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/hirschberg-sinclair/model
 */

import { hirschbergSinclairClaims } from "../../../spec/algorithms/hirschberg-sinclair/claims.ts";
import type { HirschbergSinclair } from "../../../spec/algorithms/hirschberg-sinclair/vocabulary.ts";
import { isHirschbergSinclairMessage } from "../../../spec/algorithms/ring/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { alternating } from "../ring/arrangements.ts";
import { hirschbergSinclair } from "./hirschberg-sinclair.ts";

export {
  hirschbergSinclairClaims,
  winnersOfAPhaseStandApart,
} from "../../../spec/algorithms/hirschberg-sinclair/claims.ts";
export {
  announcementMessages,
  hirschbergSinclairMessagesAtMost,
} from "../../../spec/algorithms/ring/message-bounds.ts";

/**
 * Hirschberg and Sinclair's algorithm with its claims, in a ring in which as many processes as
 * possible win the first phase.
 */
export const hirschbergSinclairModel: Model<HirschbergSinclair> = {
  protocol: hirschbergSinclair,
  claims: hirschbergSinclairClaims,
  isMessage: isHirschbergSinclairMessage,
  parameters: null,
  configurations: (size, parameters) => [{ processes: alternating(size), parameters }],
};
