/**
 * The function that every algorithm of this package is defined with. A copy from `interregnum new --from` imports it.
 *
 * @module interregnum/define
 */
export type { ListUse } from "./check-cluster.ts";
export type { Defaulted } from "./defaults.ts";
export { type AlgorithmDefinition, defineAlgorithm } from "./define.ts";
