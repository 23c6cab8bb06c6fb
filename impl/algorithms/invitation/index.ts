/**
 * The Invitation algorithm: groups, each with one coordinator, that merge again.
 *
 * @module interregnum/invitation
 */
export * from "../../../spec/algorithms/invitation/messages.ts";
export * from "../../../spec/algorithms/invitation/vocabulary.ts";
export { invitation } from "./invitation.ts";
