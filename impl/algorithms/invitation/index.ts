/**
 * The Invitation algorithm: groups, each with one coordinator, that merge again.
 *
 * @module interregnum/invitation
 */
export { isInvitationMessage } from "../../../spec/algorithms/invitation/messages.ts";
export type {
  GroupNumber,
  Invitation,
  InvitationAccepting,
  InvitationCoordinator,
  InvitationInviter,
  InvitationMember,
  InvitationMessage,
  InvitationState,
} from "../../../spec/algorithms/invitation/vocabulary.ts";
export { invitation } from "./invitation.ts";
