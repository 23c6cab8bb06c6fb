/** Whether an exploration has tested a claim. A claim that holds because nothing happens says nothing. */

import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import { circumstances, type Scenario } from "../semantics/scenario.ts";
import { answered, type VerdictName } from "../state-space/claims.ts";
import type { NotTested, Verdict } from "./result.ts";

/** What was explored. */
export interface Explored<V extends Vocabulary> {
  readonly scenario: Scenario;
  readonly configurations: readonly Configuration<V>[];
  /** Whether a leadership with an epoch was seen; assumed by default. */
  readonly hasEpochs?: () => boolean;
}

/** Whether a claim is made in an exploration. A `sometimes` need not be seen without what it needs. */
export function isClaimedIn<V extends Vocabulary>(
  claim: Claim<V>,
  explored: Explored<V>,
  model: Pick<Model, "store">,
): boolean {
  const isPossible = claim.kind !== "sometimes" || unmetNeedOf(claim, explored) === undefined;
  return isPossible && isClaimed(claim, circumstances(explored.scenario, model));
}

/**
 * Why a claim that holds was not tested, or why a `sometimes` could not be seen; otherwise `undefined`.
 *
 * @param verdictOf - the verdict on the claim or witness with this name
 */
export function whyNotTested<V extends Vocabulary>(
  claim: Claim<V>,
  explored: Explored<V>,
  verdictOf: (name: string) => VerdictName | undefined,
): NotTested | undefined {
  const holds = verdictOf(claim.name)?.startsWith("holds") === true;
  if (holds === (claim.kind === "sometimes")) return undefined;
  const needs = unmetNeedOf(claim, explored);
  if (needs !== undefined && claim.needs!.isCondition !== true) return { needs };
  const { witness } = claim;
  if (witness !== undefined && holds && verdictOf(witness.name) !== "holds") return { witness: witness.name };
  return needs === undefined ? undefined : { needs, isCondition: true };
}

/** Why a claim was not tested, unless only its condition has not occurred. Searches and exit statuses go by this. */
export function findLack({ notTested }: Pick<Verdict, "notTested">): NotTested | undefined {
  return notTested !== undefined && "isCondition" in notTested ? undefined : notTested;
}

/** Whether the options or the faults make a claim trivial, so that no further search can test it. */
export function lacksNeed(verdict: Verdict): boolean {
  return "needs" in (findLack(verdict) ?? {});
}

/** The verdicts on `claims`, in the same order, with the reason on each that was not tested. */
export function markUntested<V extends Vocabulary>(
  verdicts: readonly Verdict[],
  claims: readonly Claim<V>[],
  explored: Explored<V>,
): readonly Verdict[] {
  const verdictOf = (name: string): VerdictName | undefined => verdicts.find(({ claim }) => claim === name)?.verdict;
  return verdicts.map(({ notTested: _, ...verdict }, index) => {
    const notTested = whyNotTested(claims[index]!, explored, verdictOf);
    return notTested === undefined ? verdict : { ...verdict, notTested };
  });
}

/** Marks each `leadsTo` that holds because its first part is never true, in any search of a decision. */
export function markUncalled<T extends Verdict>(verdicts: readonly T[]): readonly T[] {
  const notTested = { needs: "a state in which its first part is true", isCondition: true } as const;
  return verdicts.map((one) => {
    const isUncalled = one.verdict.startsWith("holds") && one.liveness?.vacuous === "never called for";
    return isUncalled && one.notTested === undefined ? { ...one, notTested } : one;
  });
}

/** What a claim needs, in words, if no configuration has it. */
export function unmetNeedOf<V extends Vocabulary>(
  { name, needs }: Claim<V>,
  { scenario, configurations, hasEpochs = () => true }: Explored<V>,
): string | undefined {
  if (needs === undefined || (needs.isCondition && scenario.requests > 0)) return undefined;
  const faults = circumstances(scenario);
  const isMet = configurations.some((configuration) =>
    answered(name, () => needs.isMet(configuration, faults, hasEpochs)),
  );
  return isMet ? undefined : needs.words;
}
