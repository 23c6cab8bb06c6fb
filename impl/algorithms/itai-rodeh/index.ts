/**
 * Election in an anonymous ring by Itai and Rodeh, 1981: by random identities.
 *
 * @module interregnum/itai-rodeh
 */
export * from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
export { isItaiRodehMessage } from "../../../spec/algorithms/ring/messages.ts";
export * from "./itai-rodeh.ts";
