/**
 * Viewstamped Replication: processes take turns as the leader, and committed operations survive
 * each of them.
 *
 * @module interregnum/viewstamped
 */
export * from "../../../spec/algorithms/viewstamped/messages.ts";
export * from "../../../spec/algorithms/viewstamped/vocabulary.ts";
export { viewstamped } from "./viewstamped.ts";
