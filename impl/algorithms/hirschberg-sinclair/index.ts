/**
 * Election in a ring by Hirschberg and Sinclair, 1980: in both directions, with *n* log *n* messages.
 *
 * @module interregnum/hirschberg-sinclair
 */
export type {
  Direction,
  HirschbergSinclair,
  HirschbergSinclairMessage,
  HirschbergSinclairState,
} from "../../../spec/algorithms/hirschberg-sinclair/vocabulary.ts";
export { isHirschbergSinclairMessage } from "../../../spec/algorithms/ring/messages.ts";
export { hirschbergSinclair } from "./hirschberg-sinclair.ts";
