/**
 * Omni-Paxos' ballot leader election: a leader that a majority hears, even if links are missing.
 *
 * @module interregnum/omni-paxos
 */
export * from "../../../spec/algorithms/omni-paxos/messages.ts";
export * from "../../../spec/algorithms/omni-paxos/vocabulary.ts";
export { omniPaxos } from "./omni-paxos.ts";
