/** Whether relative epochs can hide from a claim what has happened. */
import type { Claim } from "../../../../spec/claim.ts";
import type { History } from "../../../../spec/history.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { isAboutSteps, withPredicates } from "../../state-space/claims.ts";
import { shiftBy } from "../../state-space/epochs.ts";
import type { ForgettingWatch } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { canonical } from "../../util/canonical-json.ts";
import { ClaimRefusal, shown } from "../../util/errors.ts";
import { farRaise } from "./gaps.ts";

/**
 * Whether the history variable of a claim loses a part of some value if epochs are lowered and raised again.
 *
 * @remarks
 * It asks the values and not the search, since other threads or an earlier run may have made the shifts.
 */
export function isForgetting<V extends Vocabulary>(space: StateSpace<V>, claim: Claim<V>): boolean {
  const { period } = space.epochs!;
  return listValues(space, claim).some((value) =>
    [period, farRaise * period].some((by) => shiftTwice(claim.history!, value, -by) !== canonical(value)),
  );
}

/**
 * Checks what every claim with the mark `mayForget` relies on: forgetting changes no answer, and an epoch that was
 * forgotten never comes back.
 *
 * @remarks
 * The least epoch of a stored state is not negative, and only negative ones are forgotten. So it is enough that no leader
 * has a negative epoch, and that no history variable records one. A leader without an epoch counts as one with the
 * lowest, if other leaders have epochs.
 *
 * @throws ClaimRefusal if this is false
 */
export function checkForgetting<V extends Vocabulary>(space: StateSpace<V>, claim: Claim<V>): void {
  if (hasChanged(space, claim))
    throw refuseForgetting(claim, "in some state, its answer changes when they are forgotten");
  const history = claim.history!;
  const far = farRaise * space.epochs!.period;
  const isTooOld = (value: unknown): boolean => shiftTwice(history, value, 0) !== shiftTwice(history, value, far);
  const epochs = [...space.observations.epochsOfLeaders];
  const hasOldLeader = epochs.some((epoch) => (epoch === undefined ? epochs.length > 1 : epoch < 0));
  if (!hasOldLeader && !listValues(space, claim).some(isTooOld)) return;
  const problem = hasOldLeader
    ? "a process leads without an epoch, or in one that is lower than all in the states and messages"
    : "it records an epoch that is lower than all in the states and messages";
  throw refuseForgetting(claim, problem);
}

/**
 * Watches the predicates that must answer alike before and after a state is lowered; `null` if there are none. A step
 * may make a claim false by the very entry that it lets the history forget.
 */
export function watchForgetting<V extends Vocabulary>(claims: readonly Claim<V>[]): ForgettingWatch | null {
  const isWatched = (claim: Claim<V>): boolean =>
    claim.mayForget === true && claim.history !== undefined && !isAboutSteps(claim);
  const predicates = claims.reduce((bits, claim, i) => (isWatched(claim) ? bits | (1 << i) : bits), 0);
  if (predicates === 0) return null;
  // The second predicate of a `leadsTo` belongs to that claim.
  const owners = claims.map(
    ({ name }) => claims.find((one) => withPredicates([one]).some((part) => part.name === name))!.name,
  );
  const changedClaims = new Set<string>();
  const noteChange = (changed: number): void => {
    for (const [i, name] of owners.entries()) if ((changed & (1 << i)) !== 0) changedClaims.add(name);
  };
  return { predicates, changedClaims, noteChange };
}

/** Whether the answer of a claim with the mark `mayForget` has changed when a state was lowered. */
export function hasChanged<V extends Vocabulary>({ normalisation }: StateSpace<V>, { name }: Claim<V>): boolean {
  return normalisation?.forgetting?.changedClaims.has(name) === true;
}

/** The error for a claim that has the mark `mayForget`, and needs an old epoch. */
export function refuseForgetting<V extends Vocabulary>({ name, history }: Claim<V>, because: string): ClaimRefusal {
  return new ClaimRefusal(
    "epochs-forgetting",
    name,
    `the claim ${shown(name)} needs epochs that its history variable ${shown(history!.name)} forgets: ${because}\n  Check it with a bound on epochs, without relative epochs.`,
  );
}

/** The values that the history variable of a claim has had; none if it has no such variable. */
function listValues<V extends Vocabulary>(space: StateSpace<V>, { history }: Claim<V>): readonly unknown[] {
  if (history === undefined) return [];
  const { histories, values } = space.evaluator.historyValues;
  const all = Array.from({ length: values.size }, (_, number) => values.value(number));
  return all.filter((one) => histories[one.history]!.name === history.name).map(({ value }) => value);
}

/** The text of a value after a shift and its reverse; `null` if that throws. */
function shiftTwice<V extends Vocabulary>(history: History<V, unknown>, value: unknown, by: number): string | null {
  try {
    return canonical(history.shift!(history.shift!(value, shiftBy(by)), shiftBy(-by)));
  } catch {
    return null;
  }
}
