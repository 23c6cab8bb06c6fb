/**
 * The lease over a record: any store that can write a record if nobody else has decides who leads.
 *
 * @module interregnum/record-lease
 */
export * from "../../../spec/algorithms/record-lease/messages.ts";
export * from "../../../spec/algorithms/record-lease/vocabulary.ts";
export { recordLease } from "./record-lease.ts";
