/**
 * The lease over a record of version 0.1.0-6bd1388. A candidate took a free record at once, even if it had gone back.
 */
import { recordLease } from "../../../impl/algorithms/record-lease/record-lease.ts";
import { isSame } from "../../../impl/algorithms/record-lease/store.ts";
import type { RecordLease } from "../../../spec/algorithms/record-lease/vocabulary.ts";
import type { Protocol } from "../../../spec/protocol.ts";

export const earlierRecordLease: Protocol<RecordLease> = {
  ...recordLease,
  step(cell, state, event) {
    const record = event.type === "receive" && event.message.type === "record" ? event.message.record : null;
    const forgets =
      record?.holder === null &&
      (state.role === "watching" || (state.role === "taking" && !isSame(record, state.seen)));
    return recordLease.step(cell, forgets ? { role: "reading", epoch: state.epoch } : state, event);
  },
};
