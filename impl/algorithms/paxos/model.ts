/**
 * The model of election by Paxos for the model checker: the protocol and its claims.
 *
 * @module interregnum/paxos/model
 */

import { paxosClaims } from "../../../spec/algorithms/paxos/claims.ts";
import { isPaxosMessage } from "../../../spec/algorithms/paxos/messages.ts";
import type { Paxos } from "../../../spec/algorithms/paxos/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { configurations, highestBallot, usualParameters } from "../synod/clusters.ts";
import { paxosEpochs } from "./epochs.ts";
import { paxos } from "./paxos.ts";

export {
  atMostOneOfPaxosLeads,
  oneLeaderPerPaxosEpoch,
  paxosAgreement,
  paxosChosenStaysChosen,
  paxosClaims,
  paxosEpochsNeverGoBack,
  paxosFollowersAgree,
  paxosLearnedStaysLearned,
  paxosOneValuePerBallot,
  paxosOnlyChosenIsLearned,
  paxosPromisesAreKept,
  paxosPromisesNeverGoBack,
  paxosValidity,
  paxosValueRule,
} from "../../../spec/algorithms/paxos/claims.ts";

/**
 * Election by Paxos with its claims.
 *
 * @remarks
 * As in the model of the synod, ballots can grow without limit, and so can epochs. Set the bounds
 * `epoch`, the latest epoch, and `ballot`, the highest ballot in any epoch. Instead of `epoch`, you
 * can explore relative epochs.
 */
export const paxosModel: Model<Paxos> = {
  protocol: paxos,
  claims: paxosClaims,
  isMessage: isPaxosMessage,
  parameters: usualParameters,
  configurations,
  bounds: { epoch: ({ epoch }) => epoch, ballot: ({ synod: instance }) => highestBallot(instance) },
  epochs: paxosEpochs,
};
