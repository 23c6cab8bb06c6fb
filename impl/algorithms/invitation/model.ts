/**
 * The model of the Invitation algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/invitation/model
 */
import { invitationClaims } from "../../../spec/algorithms/invitation/claims.ts";
import { isInvitationMessage } from "../../../spec/algorithms/invitation/messages.ts";
import type { Invitation } from "../../../spec/algorithms/invitation/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { invitationEpochs } from "./epochs.ts";
import { invitation } from "./invitation.ts";

export {
  groupsAgree,
  groupsNeverGoBack,
  invitationClaims,
  membersAreKnown,
  oneCoordinatorInAll,
  oneCoordinatorPerGroup,
} from "../../../spec/algorithms/invitation/claims.ts";

/**
 * The Invitation algorithm with its claims.
 *
 * @remarks
 * If links or timers keep changing, new groups are formed forever: set the bound `counter`.
 * Relative epochs do not make the number of states finite, since each process has its own counter,
 * and two counters can drift apart. But they show runs in which all processes go on forever.
 */
export const invitationModel: Model<Invitation> = {
  protocol: invitation,
  claims: invitationClaims,
  isMessage: isInvitationMessage,
  parameters: null,
  bounds: { counter: ({ counter }) => counter },
  epochs: invitationEpochs,
};
