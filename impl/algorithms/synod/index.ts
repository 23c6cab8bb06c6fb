/**
 * The synod: single-decree Paxos, which chooses one leader forever.
 *
 * @module interregnum/synod
 */
export { isSynodMessage } from "../../../spec/algorithms/paxos/messages.ts";
export * from "../../../spec/algorithms/synod/vocabulary.ts";
export * from "../../../spec/quorum-system.ts";
export { synod } from "./synod.ts";
