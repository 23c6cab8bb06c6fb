/**
 * Lets the types of the runner follow its ids, which are all numbers or all texts.
 *
 * Released programs give their own functions the type `typeof createRunner`, and calculate with the ids in them. So
 * `createRunner`, `boot` and `feed` must have numbers everywhere, except in a direct call with texts. Overloads cannot do
 * that: a wrapper gets the union of their parameters, and `.map(createRunner)` loses the protocol's type. Instead, each
 * function has one signature with a type parameter `Id`, which stays open inside a wrapper. TypeScript then puts the
 * constraint of `Id` in its place, which is `NonNullable<unknown>` and selects numbers. Each part of `ByIds` is needed:
 *
 * - `Id extends unknown` makes TypeScript use that constraint. Otherwise it unites both branches.
 * - `number extends Id` comes first, so that the constraint and `any` select numbers alone.
 * - The result is looked up in a table, since a wrapper cannot assign a number to an open conditional type.
 *
 * Use `ByIds` for single fields: a copy of an open object would stay read-only, and lose its optional fields.
 * `.ci/releases/programs/runner-types.ts` has the programs that must compile.
 */
import type { Leadership } from "../../spec/protocol.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";

/** `ForTexts` if `Id` is `string`, and otherwise `ForNumbers`. */
export type ByIds<Id, ForNumbers, ForTexts> = {
  readonly numbers: ForNumbers;
  readonly texts: ForTexts;
}[Id extends unknown ? (number extends Id ? "numbers" : Id extends string ? "texts" : "numbers") : never];

/** The id of a process: `string` if `Id` is `string`, and otherwise `number`. */
export type IdOf<Id> = ByIds<Id, ProcessId, string>;

/** The leader and its epoch, if ids are texts. */
export interface NamedLeadership extends Omit<Leadership, "leader"> {
  /** The leader: the process itself if it leads, `null` if it knows none. */
  readonly leader: string | null;
}

/** The leader and its epoch, with numbers or texts as ids. */
export type LeadershipWith<Id> = ByIds<Id, Leadership, NamedLeadership>;
