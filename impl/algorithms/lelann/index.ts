/**
 * Election in a ring by Le Lann, 1977: every id travels all the way round.
 *
 * @module interregnum/lelann
 */
export type { LeLann, LeLannMessage, LeLannState } from "../../../spec/algorithms/lelann/vocabulary.ts";
export { isLeLannMessage } from "../../../spec/algorithms/ring/messages.ts";
export { leLann } from "./lelann.ts";
