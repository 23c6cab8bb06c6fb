import {
  type MessageFields,
  type MessageTest,
  messageTest,
  natural,
  nullOr,
  processName,
  record,
} from "../../messages.ts";
import type { Synod } from "../synod/vocabulary.ts";
import type { Paxos } from "./vocabulary.ts";

const ballot = natural;
const proposal = { ballot, value: processName };
const fields = {
  prepare: { ballot },
  promise: { ballot, accepted: nullOr(record(proposal)) },
  accept: proposal,
  accepted: { ballot },
  chosen: proposal,
} satisfies MessageFields<Synod>;

/** Whether a value is a message of the synod. */
export const isSynodMessage: MessageTest<Synod> = messageTest<Synod>(fields);

/** Whether a value is a message of the election by Paxos. */
export const isPaxosMessage: MessageTest<Paxos> = messageTest<Paxos>(
  Object.fromEntries(Object.entries(fields).map(([type, others]) => [type, { ...others, epoch: natural }])),
);
