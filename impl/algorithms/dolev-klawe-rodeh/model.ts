/**
 * The model of the algorithm of Dolev, Klawe and Rodeh for the model checker: the protocol and its claims.
 *
 * @module interregnum/dolev-klawe-rodeh/model
 */

import { dolevKlaweRodehClaims } from "../../../spec/algorithms/dolev-klawe-rodeh/claims.ts";
import type { DolevKlaweRodeh } from "../../../spec/algorithms/dolev-klawe-rodeh/vocabulary.ts";
import { isDolevKlaweRodehMessage } from "../../../spec/algorithms/ring/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { alternating } from "../ring/arrangements.ts";
import { dolevKlaweRodeh } from "./dolev-klawe-rodeh.ts";

export {
  dolevKlaweRodehClaims,
  higherAndHigher,
  theHighestStaysInPlay,
} from "../../../spec/algorithms/dolev-klawe-rodeh/claims.ts";
export { announcementMessages, dolevKlaweRodehMessagesAtMost } from "../../../spec/algorithms/ring/message-bounds.ts";

/**
 * The algorithm of Dolev, Klawe and Rodeh with its claims, in a ring in which as many processes as
 * possible stay active.
 */
export const dolevKlaweRodehModel: Model<DolevKlaweRodeh> = {
  protocol: dolevKlaweRodeh,
  claims: dolevKlaweRodehClaims,
  isMessage: isDolevKlaweRodehMessage,
  parameters: null,
  configurations: (size, parameters) => [{ processes: alternating(size), parameters }],
};
