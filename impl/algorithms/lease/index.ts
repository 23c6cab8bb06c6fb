/**
 * The lease: one process decides which process leads, and for how long.
 *
 * @module interregnum/lease
 */
export * from "../../../spec/algorithms/lease/messages.ts";
export * from "../../../spec/algorithms/lease/vocabulary.ts";
export { lease } from "./lease.ts";
