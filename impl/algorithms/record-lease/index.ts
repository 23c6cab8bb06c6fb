/**
 * The lease over a record: any store that can write a record if nobody else has decides who leads.
 *
 * @module interregnum/record-lease
 */
export { isRecordLeaseMessage } from "../../../spec/algorithms/record-lease/messages.ts";
export type {
  LeaseRecord,
  RecordHolding,
  RecordLease,
  RecordLeaseMessage,
  RecordLeaseParameters,
  RecordLeaseState,
  RecordLeaseTimer,
  RecordLeaving,
  RecordReading,
  RecordRenewing,
  RecordResting,
  RecordStamp,
  RecordStore,
  RecordTaking,
  RecordWatching,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
export { recordLease } from "./record-lease.ts";
