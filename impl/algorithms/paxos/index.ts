/**
 * Election by Paxos: a synod decides on each epoch.
 *
 * @module interregnum/paxos
 */
export { isPaxosMessage } from "../../../spec/algorithms/paxos/messages.ts";
export * from "../../../spec/algorithms/paxos/vocabulary.ts";
export * from "../../../spec/algorithms/synod/vocabulary.ts";
export * from "../../../spec/quorum-system.ts";
export { paxos } from "./paxos.ts";
