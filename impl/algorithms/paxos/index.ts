/**
 * Election by Paxos: a synod decides on each epoch.
 *
 * @module interregnum/paxos
 */
export { isPaxosMessage } from "../../../spec/algorithms/paxos/messages.ts";
export type { Paxos, PaxosDurable, PaxosMessage, PaxosState } from "../../../spec/algorithms/paxos/vocabulary.ts";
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
export { paxos } from "./paxos.ts";
