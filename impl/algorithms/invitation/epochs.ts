import type { Invitation } from "../../../spec/algorithms/invitation/vocabulary.ts";
import type { Epochs } from "../../../spec/epochs.ts";

/**
 * Where the numbers of groups occur in the Invitation algorithm. The counter of a process is
 * shifted with them.
 *
 * @remarks
 * The remainder of a group's number, divided by the number of processes, says which process formed
 * the group.
 */
export const invitationEpochs: Epochs<Invitation> = {
  state: (state, shift, size) => {
    const counter = shift(state.counter * size) / size;
    return "group" in state ? { ...state, counter, group: shift(state.group) } : { ...state, counter };
  },
  message: (message, shift) => ("group" in message ? { ...message, group: shift(message.group) } : message),
  durable: (counter, shift, size) => shift(counter * size) / size,
  period: (size) => size,
};
