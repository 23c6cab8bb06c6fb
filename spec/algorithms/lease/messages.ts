import { type MessageFields, type MessageTest, messageTest, natural, nullOr, processName } from "../../messages.ts";
import type { Lease } from "./vocabulary.ts";

const withoutNumbers: MessageTest<Lease> = messageTest<Lease>({
  ask: { gone: nullOr(processName) },
  renew: { epoch: natural },
  resign: { epoch: natural },
  granted: { epoch: natural },
  refused: { epoch: natural, holder: nullOr(processName) },
} satisfies MessageFields<Lease>);

const withNumbers: MessageTest<Lease> = messageTest<Lease>({
  renew: { epoch: natural, question: natural },
  granted: { epoch: natural, question: natural },
} satisfies Partial<MessageFields<Lease>>);

/** Whether a value is a message of the lease. */
export const isLeaseMessage: MessageTest<Lease> = (cluster, value): value is Lease["Message"] =>
  withoutNumbers(cluster, value) || withNumbers(cluster, value);
