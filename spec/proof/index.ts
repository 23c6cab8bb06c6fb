/**
 * The language of proofs for any number of processes. `interregnum prove ./my-protocol.ts` checks the proof that a
 * file exports, and compares it with the file's reducer.
 *
 * @module interregnum/proof
 */
export {
  and,
  type Declaration,
  equal,
  exists,
  type Formula,
  forall,
  implies,
  type Kind,
  not,
  or,
  type Sort,
  sort,
  type Variable,
  type Variables,
} from "./formula.ts";
export {
  above,
  below,
  type Conditions,
  type Denial,
  type Dice,
  type Fact,
  type Generated,
  type NumberOf,
  type OwnProof,
  type Reading,
  type Seen,
  type SeenWithIds,
  type Span,
} from "./link.ts";
export { type Effect, type Relation, relation } from "./relation.ts";
export {
  type Action,
  action,
  type Body,
  type Harmless,
  harmless,
  type Invariant,
  type Specification,
  type Statement,
  type Theory,
} from "./specification.ts";
export { clocks, greatest, owners, premise, quorums, ring, type TheoryOf, totalOrder } from "./theories.ts";
