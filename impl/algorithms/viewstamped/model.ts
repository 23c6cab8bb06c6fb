/**
 * The model of Viewstamped Replication for the model checker: the protocol and its claims.
 *
 * @module interregnum/viewstamped/model
 */

import { viewstampedClaims } from "../../../spec/algorithms/viewstamped/claims.ts";
import { isViewstampedMessage } from "../../../spec/algorithms/viewstamped/messages.ts";
import type { Viewstamped } from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { viewstampedEpochs } from "./epochs.ts";
import { viewstamped } from "./viewstamped.ts";

export {
  atMostOneOfViewstampedLeads,
  committedOperationsStay,
  leadersHaveWhatIsCommitted,
  nobodyDeposesAPrimary,
  oneLeaderPerView,
  recoveredProcessesAreUpToDate,
  viewsBeginWithAMajority,
  viewsNeverGoBack,
  viewsRiseWithAMajority,
  viewstampedClaims,
  viewstampedFollowersAgree,
} from "../../../spec/algorithms/viewstamped/claims.ts";
export { type ViewstampedCommit, viewstampedCommits } from "../../../spec/algorithms/viewstamped/commits.ts";

/**
 * Viewstamped Replication with its claims.
 *
 * @remarks
 * Clients request one operation, named after the process that receives the request. If timers are
 * timely, there are finitely many views. Otherwise set the bound `view`, or explore relative
 * epochs.
 */
export const viewstampedModel: Model<Viewstamped> = {
  protocol: viewstamped,
  claims: viewstampedClaims,
  isMessage: isViewstampedMessage,
  bounds: {
    view: ({ view }) => view,
    log: (state) => (state.status === "recovering" ? 0 : state.operations.length),
  },
  requests: (process) => [`asked of ${process}`],
  epochs: viewstampedEpochs,
};
