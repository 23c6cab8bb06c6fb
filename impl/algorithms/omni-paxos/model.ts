/**
 * The model of Omni-Paxos' ballot leader election for the model checker: the protocol and its claims.
 *
 * @module interregnum/omni-paxos/model
 */

import { omniPaxosClaims } from "../../../spec/algorithms/omni-paxos/claims.ts";
import { isOmniPaxosMessage } from "../../../spec/algorithms/omni-paxos/messages.ts";
import type { OmniPaxos } from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { omniPaxosEpochs } from "./epochs.ts";
import { omniPaxos, omniPaxosDefaults } from "./omni-paxos.ts";

export {
  atMostOneOfOmniPaxosLeads,
  ballotsNeverGoBack,
  candidatesAreConnected,
  followedLeadersStay,
  leadersHaveAMajority,
  nobodyIsDeposed,
  omniPaxosClaims,
  omniPaxosFollowersAgree,
  oneLeaderPerBallot,
} from "../../../spec/algorithms/omni-paxos/claims.ts";

/**
 * Omni-Paxos' ballot leader election with its claims.
 *
 * @remarks
 * All processes have the same priority by default. If timers are timely, there are finitely many
 * ballots. Otherwise set the bound `ballot`, or explore relative epochs.
 */
export const omniPaxosModel: Model<OmniPaxos> = {
  protocol: omniPaxos,
  claims: omniPaxosClaims,
  isMessage: isOmniPaxosMessage,
  parameters: omniPaxosDefaults,
  bounds: { ballot: ({ ballot }) => ballot },
  epochs: omniPaxosEpochs,
};
