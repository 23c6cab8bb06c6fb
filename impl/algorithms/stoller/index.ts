/**
 * Stoller's Bully: the highest process leads, and the effects of false suspicions are repaired.
 *
 * @module interregnum/stoller
 */
export * from "../../../spec/algorithms/stoller/messages.ts";
export * from "../../../spec/algorithms/stoller/vocabulary.ts";
export { stoller } from "./stoller.ts";
