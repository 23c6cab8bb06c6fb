import {
  type Field,
  type MessageFields,
  type MessageTest,
  messageTest,
  natural,
  nullOr,
  processName,
  record,
} from "../../messages.ts";
import type { RecordLease } from "./vocabulary.ts";

const version: Field = (value, cluster) => typeof value === "string" || natural(value, cluster);
const stamp: Field = record({ epoch: natural, version });
const leaseRecord: Field = record({ epoch: natural, version, holder: nullOr(processName) });

const withoutClock: MessageTest<RecordLease> = messageTest<RecordLease>({
  read: {},
  write: { over: stamp, epoch: natural, holder: nullOr(processName) },
  record: { record: leaseRecord },
  written: { over: stamp, record: leaseRecord },
} satisfies MessageFields<RecordLease>);

const withClock: MessageTest<RecordLease> = messageTest<RecordLease>({
  record: { record: leaseRecord, leastEpoch: natural },
} satisfies Partial<MessageFields<RecordLease>>);

/** Whether a value is a message of the lease over a record. */
export const isRecordLeaseMessage: MessageTest<RecordLease> = (cluster, value): value is RecordLease["Message"] =>
  withoutClock(cluster, value) || withClock(cluster, value);
