import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/** Where epochs occur in the lease. Renewals are numbered from the epoch on, so their numbers are shifted with it. */
export const leaseEpochs: Epochs<Lease> = {
  state: shifted,
  message: (message, shift): LeaseMessage => (message.type === "ask" ? message : shifted(message, shift)),
  durable: (durable, shift) => (durable === null ? null : shifted(durable, shift)),
  areMadeByFirst: true,
  saturation: 2,
};

function shifted<T extends { readonly epoch: number; readonly question?: number }>(value: T, shift: Shift): T {
  const { epoch, question } = value;
  return { ...value, epoch: shift(epoch), ...(question === undefined ? {} : { question: shift(question) }) };
}
