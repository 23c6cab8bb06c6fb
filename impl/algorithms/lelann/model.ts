/**
 * The model of Le Lann's algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/lelann/model
 */

import { leLannClaims } from "../../../spec/algorithms/lelann/claims.ts";
import type { LeLann } from "../../../spec/algorithms/lelann/vocabulary.ts";
import { isLeLannMessage } from "../../../spec/algorithms/ring/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { falling } from "../ring/arrangements.ts";
import { leLann } from "./lelann.ts";

export { leLannClaims, whoeverDecidesKnowsAll } from "../../../spec/algorithms/lelann/claims.ts";
export { leLannMessagesAtMost } from "../../../spec/algorithms/ring/message-bounds.ts";

/** Le Lann's algorithm with its claims, in a ring in which ids decrease. */
export const leLannModel: Model<LeLann> = {
  protocol: leLann,
  claims: leLannClaims,
  isMessage: isLeLannMessage,
  parameters: null,
  configurations: (size, parameters) => [{ processes: falling(size), parameters }],
};
