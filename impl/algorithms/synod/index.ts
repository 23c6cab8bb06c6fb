/**
 * The synod: single-decree Paxos, which chooses one leader forever.
 *
 * @module interregnum/synod
 */
export { isSynodMessage } from "../../../spec/algorithms/paxos/messages.ts";
export {
  type Accept,
  type Accepted,
  ballotAfter,
  type Chosen,
  ownerOf,
  type Prepare,
  type Promised,
  type Proposal,
  type Synod,
  type SynodAcceptor,
  type SynodLearner,
  type SynodLedger,
  type SynodMessage,
  type SynodNotes,
  type SynodParameters,
  type SynodPreparing,
  type SynodProposing,
  type SynodState,
} from "../../../spec/algorithms/synod/vocabulary.ts";
export {
  checkQuorumSystem,
  disjointQuorums,
  includesQuorum,
  majorities,
  type QuorumSystem,
  type Quorums,
  quorumsOfSizes,
} from "../../../spec/quorum-system.ts";
export { synod } from "./synod.ts";
