/**
 * Lemmas of built-in claims. A claim about the history of all processes cannot be decided for all terms on a slow network.
 * But it may follow from a statement about each single step, which the search for one term can decide for any code.
 *
 * The checker trusts that a lemma implies its claim. So only our own claims have one, with the argument beside it.
 */
import type { Claim } from "./claim.ts";
import { identify } from "./copies.ts";
import type { Vocabulary } from "./vocabulary.ts";
import type { StepView, View } from "./world.ts";

export interface Lemma<V extends Vocabulary = Vocabulary> {
  /**
   * Must be true for each step and each crash of one process. A torn step is given as the whole step, and then as a crash
   * without an event.
   */
  readonly holds: (before: View<V>, after: View<V>, step: StepView<V>) => boolean;
  /**
   * Set if the claim also follows when disks or writes are lost. The lemma must then accept every crash, and must not read
   * the state of a process that is not up.
   */
  readonly needsNoDisk?: true;
}

/** A predicate has its lemma, with the other parts of its claim. So a changed copy of the claim has none. */
interface Attached extends Pick<Claim, "kind" | "history"> {
  readonly lemma: Lemma;
}

const key: symbol = /* @__PURE__ */ Symbol.for("interregnum.lemma");

/** Says that a claim follows from a lemma. */
export function followsFrom<V extends Vocabulary>(lemma: Lemma<V>, { kind, history, holds }: Claim<V>): void {
  Object.defineProperty(holds, key, { value: { kind, history, lemma } });
}

/** The lemma from which a claim follows, if it has one. */
export function findLemma({ kind, history, holds }: Claim): Lemma | undefined {
  const attached = readAttached(holds);
  if (attached?.kind !== kind || history === undefined || attached.history === undefined) return undefined;
  return identify(history) === identify(attached.history) ? attached.lemma : undefined;
}

/** Lets a wrapper of a predicate keep its lemma. */
export function keepLemma<T extends object>(wrapper: T, original: object): T {
  const value = readAttached(original);
  return value === undefined ? wrapper : Object.defineProperty(wrapper, key, { value });
}

function readAttached(predicate: object): Attached | undefined {
  return Object.getOwnPropertyDescriptor(predicate, key)?.value as Attached | undefined;
}
