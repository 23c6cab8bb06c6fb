/**
 * The model of the synod for the model checker: the protocol and its claims.
 *
 * @module interregnum/synod/model
 */

import { isSynodMessage } from "../../../spec/algorithms/paxos/messages.ts";
import { synodClaims } from "../../../spec/algorithms/synod/claims.ts";
import type { Synod } from "../../../spec/algorithms/synod/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { configurations, highestBallot, usualParameters } from "./clusters.ts";
import { synodEpochs } from "./epochs.ts";
import { synod } from "./synod.ts";

export {
  atMostOneOfSynodLeads,
  synodAgreement,
  synodChosenStaysChosen,
  synodClaims,
  synodLearnedStaysLearned,
  synodLearnersAgree,
  synodOneValuePerBallot,
  synodOnlyChosenIsLearned,
  synodPromisesAreKept,
  synodPromisesNeverGoBack,
  synodValidity,
  synodValueRule,
} from "../../../spec/algorithms/synod/claims.ts";

/**
 * The synod with its claims.
 *
 * @remarks
 * Every process proposes itself. Quorums are majorities by default. Quorums that do not overlap are
 * refused. Ballots can grow without limit: set the bound `ballot`. You can also explore relative
 * epochs, for claims that do not use the history of votes. This does not help if a process is cut
 * off: its ballots grow forever while those of the others stay the same.
 */
export const synodModel: Model<Synod> = {
  protocol: synod,
  claims: synodClaims,
  isMessage: isSynodMessage,
  parameters: usualParameters,
  configurations,
  bounds: { ballot: highestBallot },
  epochs: synodEpochs,
};
