import type { ViewNumber, Viewstamped, ViewstampedState } from "../../../spec/algorithms/viewstamped/vocabulary.ts";
import type { Epochs, Shift } from "../../../spec/epochs.ts";

/**
 * Where views occur in Viewstamped Replication: in every state, in every message, and on the disk.
 *
 * @remarks
 * The remainder of a view, divided by the number of processes, says who its primary is. So only
 * shifts by a multiple of that number are valid.
 */
export const viewstampedEpochs: Epochs<Viewstamped> = {
  state: shifted,
  message: (message, shift) =>
    message.type === "DoViewChange" ? inLastNormal(inView(message, shift), shift) : inView(message, shift),
  durable: inView,
  period: (size) => size,
};

function shifted(state: ViewstampedState, shift: Shift): ViewstampedState {
  const next = inView(state, shift);
  if (next.status === "normal") return next;
  if (next.status === "recovering") return { ...next, answers: next.answers.map((answer) => inView(answer, shift)) };
  return { ...inLastNormal(next, shift), changes: next.changes.map((change) => inLastNormal(change, shift)) };
}

function inView<T extends { readonly view: ViewNumber }>(value: T, shift: Shift): T {
  return { ...value, view: shift(value.view) };
}

function inLastNormal<T extends { readonly lastNormal: ViewNumber }>(value: T, shift: Shift): T {
  return { ...value, lastNormal: shift(value.lastNormal) };
}
