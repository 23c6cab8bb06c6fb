/**
 * The model of Chang and Roberts' algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/chang-roberts/model
 */

import { changRobertsClaims } from "../../../spec/algorithms/chang-roberts/claims.ts";
import type { ChangRoberts } from "../../../spec/algorithms/chang-roberts/vocabulary.ts";
import { isChangRobertsMessage } from "../../../spec/algorithms/ring/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { falling } from "../ring/arrangements.ts";
import { changRoberts, changRobertsDefaults } from "./chang-roberts.ts";

export {
  changRobertsClaims,
  theHighestIsElected,
  theOthersHaveLost,
} from "../../../spec/algorithms/chang-roberts/claims.ts";
export {
  announcementMessages,
  changRobertsMessagesAtLeast,
  changRobertsMessagesAtMost,
  changRobertsMessagesOnAverage,
} from "../../../spec/algorithms/ring/message-bounds.ts";

/**
 * Chang and Roberts' algorithm with its claims, in a ring in which ids decrease, so that every id
 * travels as far as possible.
 *
 * @remarks
 * By default, all processes start the election, and the elected one announces itself.
 */
export const changRobertsModel: Model<ChangRoberts> = {
  protocol: changRoberts,
  claims: changRobertsClaims,
  isMessage: isChangRobertsMessage,
  parameters: changRobertsDefaults,
  configurations: (size, parameters) => [{ processes: falling(size), parameters }],
};
