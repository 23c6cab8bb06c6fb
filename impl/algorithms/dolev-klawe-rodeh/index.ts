/**
 * Election in a ring by Dolev, Klawe and Rodeh, and by Peterson, 1982: in one direction, with *n* log *n* messages.
 *
 * @module interregnum/dolev-klawe-rodeh
 */
export type {
  DolevKlaweRodeh,
  DolevKlaweRodehMessage,
  DolevKlaweRodehState,
} from "../../../spec/algorithms/dolev-klawe-rodeh/vocabulary.ts";
export { isDolevKlaweRodehMessage } from "../../../spec/algorithms/ring/messages.ts";
export { dolevKlaweRodeh } from "./dolev-klawe-rodeh.ts";
