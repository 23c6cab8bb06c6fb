/**
 * Garcia-Molina's original Bully algorithm: the highest process halts all others before it leads
 * them.
 *
 * @module interregnum/garcia-molina
 */
export * from "../../../spec/algorithms/garcia-molina/messages.ts";
export * from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
export { garciaMolina } from "./garcia-molina.ts";
