/**
 * Omni-Paxos' ballot leader election: a leader that a majority hears, even if links are missing.
 *
 * @module interregnum/omni-paxos
 */
export { isOmniPaxosMessage } from "../../../spec/algorithms/omni-paxos/messages.ts";
export type {
  Ballot,
  Heard,
  Heartbeat,
  OmniPaxos,
  OmniPaxosMessage,
  OmniPaxosParameters,
  OmniPaxosState,
} from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
export { omniPaxos } from "./omni-paxos.ts";
