import { type MessageFields, type MessageTest, messageTest, natural, truth } from "../../messages.ts";
import type { OmniPaxos } from "./vocabulary.ts";

/** Whether a value is a message of Omni-Paxos. */
export const isOmniPaxosMessage: MessageTest<OmniPaxos> = messageTest<OmniPaxos>({
  Heartbeat: { ballot: natural, stands: truth, happy: truth },
} satisfies MessageFields<OmniPaxos>);
