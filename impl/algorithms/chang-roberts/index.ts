/**
 * Election in a ring by Chang and Roberts, 1979: ids travel round the ring, and only the highest
 * returns.
 *
 * @module interregnum/chang-roberts
 */
export type {
  ChangRoberts,
  ChangRobertsMessage,
  ChangRobertsParameters,
  ChangRobertsState,
} from "../../../spec/algorithms/chang-roberts/vocabulary.ts";
export { isChangRobertsMessage } from "../../../spec/algorithms/ring/messages.ts";
export { changRoberts } from "./chang-roberts.ts";
