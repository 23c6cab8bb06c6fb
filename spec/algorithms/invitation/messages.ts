import { type MessageFields, type MessageTest, messageTest, natural, processName } from "../../messages.ts";
import type { Invitation } from "./vocabulary.ts";

const ofGroup = { group: natural };

/** Whether a value is a message of the Invitation algorithm. */
export const isInvitationMessage: MessageTest<Invitation> = messageTest<Invitation>({
  AreYouCoordinator: {},
  Coordinator: {},
  Invitation: { coordinator: processName, group: natural },
  Accept: ofGroup,
  Ready: ofGroup,
  AreYouThere: ofGroup,
  Here: ofGroup,
  Gone: ofGroup,
} satisfies MessageFields<Invitation>);
