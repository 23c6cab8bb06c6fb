/** When the checker may take two claims, or their predicates, for the same. */
import type { Claim } from "../../../spec/claim.ts";
import { identify } from "../../../spec/copies.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";

/** Whether two claims say the same, whatever their names and premises are. */
export function isSameClaim<V extends Vocabulary>(one: Claim<V>, other: Claim<V>): boolean {
  return one.kind === other.kind && isSameHistory(one, other) && identify(one.holds) === identify(other.holds);
}

/** Whether the predicates of two claims are certain to be true in the same states. A shared function is not enough. */
export function isSamePredicate<V extends Vocabulary>(one: Claim<V>, other: Claim<V>): boolean {
  return one.holds === other.holds && isSameHistory(one, other) && !readsThis(one.holds);
}

function isSameHistory<V extends Vocabulary>({ history: one }: Claim<V>, { history: other }: Claim<V>): boolean {
  return one === undefined || other === undefined ? one === other : identify(one) === identify(other);
}

/** Whether a method may answer differently for each claim that has it. */
export function readsThis(predicate: object): boolean {
  return /\bthis\b/.test(String(predicate));
}
