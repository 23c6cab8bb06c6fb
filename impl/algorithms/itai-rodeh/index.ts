/**
 * Election in an anonymous ring by Itai and Rodeh, 1981: by random identities.
 *
 * @module interregnum/itai-rodeh
 */
export type {
  IdentityMessage,
  ItaiRodeh,
  ItaiRodehMessage,
  ItaiRodehParameters,
  ItaiRodehState,
} from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
export { isItaiRodehMessage } from "../../../spec/algorithms/ring/messages.ts";
export { itaiRodeh } from "./itai-rodeh.ts";
