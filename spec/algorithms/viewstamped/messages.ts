import {
  type Field,
  type MessageFields,
  type MessageTest,
  messageTest,
  natural,
  nullOr,
  record,
} from "../../messages.ts";
import type { Viewstamped } from "./vocabulary.ts";

const operations: Field = (value) => Array.isArray(value) && value.every((one) => typeof one === "string");
const log = { operations, committed: natural };

/** Whether a value is a message of Viewstamped Replication. */
export const isViewstampedMessage: MessageTest<Viewstamped> = messageTest<Viewstamped>({
  StartViewChange: { view: natural },
  DoViewChange: { view: natural, lastNormal: natural, ...log },
  StartView: { view: natural, ...log },
  PrepareOk: { view: natural, count: natural },
  Recovery: { view: natural, nonce: natural },
  RecoveryResponse: { view: natural, nonce: natural, log: nullOr(record(log)) },
} satisfies MessageFields<Viewstamped>);
