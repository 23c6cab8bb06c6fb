import type {
  RecordLease,
  RecordLeaseMessage,
  RecordLeaseState,
} from "../../../spec/algorithms/record-lease/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/** Where epochs occur in the lease over a record. Versions are counted within an epoch, so they are not shifted. */
export const recordLeaseEpochs: Epochs<RecordLease> = {
  state: (state, shift): RecordLeaseState => {
    if (state.role === "reading") return { ...state, epoch: state.epoch === null ? null : shift(state.epoch) };
    const seen = "seen" in state ? { seen: shifted(state.seen, shift) } : {};
    const epoch = "epoch" in state ? { epoch: shift(state.epoch) } : {};
    return { ...state, ...seen, ...epoch } as RecordLeaseState;
  },
  message: (message, shift): RecordLeaseMessage => {
    const over = "over" in message ? { over: shifted(message.over, shift) } : {};
    const record = "record" in message ? { record: shifted(message.record, shift) } : {};
    const epoch = "epoch" in message ? { epoch: shift(message.epoch) } : {};
    const leastEpoch = "leastEpoch" in message ? message.leastEpoch : undefined;
    const least = leastEpoch === undefined ? {} : { leastEpoch: shift(leastEpoch) };
    return { ...message, ...over, ...record, ...epoch, ...least } as RecordLeaseMessage;
  },
  durable: (durable, shift) => (durable === null ? null : shifted(durable, shift)),
  saturation: 2,
};

function shifted<T extends { readonly epoch: number }>(value: T, shift: Shift): T {
  return { ...value, epoch: shift(value.epoch) };
}
