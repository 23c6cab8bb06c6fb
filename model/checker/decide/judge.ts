/** The one rule for a pass. */
import type { Exploration, Verdict } from "../explore/result.ts";
import { findLack } from "../explore/tested.ts";
import { findResembling, readKeys } from "../semantics/known-keys.ts";
import { InputError, shown } from "../util/errors.ts";

/** What a caller asks for. By default, each claim must hold under the faults for which it is made. */
export interface Policy {
  /** Whether a claim also counts outside its premises, as in `check`. A `sometimes` never does. */
  readonly countsUnclaimed?: boolean;
  /** The names of claims that count, whatever their premises are. */
  readonly demanded?: readonly string[];
  /** The names of claims that are open if they were not tested. Others pass then, unless their witness counts. */
  readonly mustBeTested?: readonly string[];
  /** Whether it is enough that no violation was found, as with `--smoke`. */
  readonly isSmoke?: boolean;
}

/** The parts of a verdict that {@link judge} reads. */
export type Judged = Pick<Verdict, "claim" | "kind" | "verdict" | "claimed" | "notTested" | "witnessOf">;

/** The result of {@link judge}. */
export interface Judgement<T extends Judged = Verdict> {
  /** `failed` if a claim that counts is violated. Otherwise `open` if one has no verdict, or the search did not end. */
  readonly outcome: "passed" | "failed" | "open";
  /** The claims that count and are violated. A `sometimes` is violated if it is never true. */
  readonly failed: readonly T[];
  /** The claims that count and have no verdict. */
  readonly open: readonly T[];
  /** Set if some claims do not count, because they are not made under these faults. Their verdict may be any. */
  readonly uncounted?: readonly T[];
  /** Set if a part of the policy has no effect: a sentence for each. A demanded claim without a verdict is open. */
  readonly unused?: readonly string[];
}

/**
 * Says whether a result is a pass. Nothing passes without evidence: an undecided claim and an unfinished search are open.
 *
 * @throws InputError if a key of the policy, or a name in it, resembles a known one
 *
 * @example
 * ```ts
 * import { bullyModel } from "interregnum/bully/model";
 * import { calmScenario, decide, judge } from "interregnum/model";
 *
 * const { outcome, failed, open } = judge(decide(bullyModel, calmScenario));
 * ```
 */
export function judge<T extends Judged>(
  result: { readonly verdicts: readonly T[]; readonly stopped: Exploration["stopped"] },
  policy: Policy = {},
): Judgement<T> {
  const unknown = readKeys(policy, ["countsUnclaimed", "demanded", "mustBeTested", "isSmoke"], "the policy");
  const { demanded = [], mustBeTested = [], isSmoke = false } = policy;
  const odd = (["countsUnclaimed", "isSmoke"] as const).find((key) => policy[key] && policy[key] !== true);
  if (odd !== undefined)
    throw new InputError("options", `${odd} of the policy is ${shown(policy[odd])}\n  Give true or false.`);
  const absent = [...new Set([demanded, mustBeTested].flatMap((names) => listAbsent(names, result.verdicts)))];
  const unused = [
    ...unknown,
    ...absent.map((name) => `The policy names the claim ${shown(name)}, which has no verdict.`),
  ];
  const uncounted = result.verdicts.filter((one) => !isCounted(one, policy) && one.witnessOf === undefined);
  const counted = result.verdicts.filter((verdict) => isCounted(verdict, policy));
  const failed = counted.filter(({ verdict }) => verdict === "violated");
  const isOpen = (one: T): boolean =>
    one.verdict === "undecided" ||
    (one.verdict !== "violated" && findLack(one) !== undefined && mustBeTested.includes(one.claim));
  const open = counted.filter(isOpen);
  const isEnough = isSmoke ? result.stopped !== "interrupted" : open.length === 0 && isFinished(result);
  const outcome = failed.length > 0 ? "failed" : isEnough && absent.length === 0 ? "passed" : "open";
  return { outcome, failed, open, ...(uncounted.length > 0 && { uncounted }), ...(unused.length > 0 && { unused }) };
}

/** The names that have no verdict. @throws InputError if one resembles the name of a verdict that is not named */
function listAbsent(names: readonly string[], verdicts: readonly Judged[]): readonly string[] {
  if (!Array.isArray(names))
    throw new InputError("options", `the policy names the claims ${shown(names)}\n  Give a list of names.`);
  const known = verdicts.map(({ claim }) => claim);
  const absent = names.filter((name) => !known.includes(name));
  for (const name of absent) {
    const others = known.filter((claim) => !names.includes(claim));
    const meant = findResembling(String(name), others);
    if (meant === undefined) continue;
    throw new InputError("claim-unknown", `the policy names the claim ${shown(name)}\n  Did you mean ${shown(meant)}?`);
  }
  return absent;
}

/** Whether the verdict on a claim affects the outcome. A `sometimes` need not be seen without what it needs. */
export function isCounted(
  { claim, kind, claimed, notTested }: Omit<Judged, "verdict">,
  { countsUnclaimed = false, demanded = [] }: Policy,
): boolean {
  if (kind === "sometimes") return claimed || (demanded.includes(claim) && notTested === undefined);
  return claimed || countsUnclaimed || demanded.includes(claim);
}

/** Whether a search has answered everything that it was asked. */
export function isFinished({ stopped }: Pick<Exploration, "stopped">): boolean {
  return stopped === null || stopped === "decided" || stopped === "violated";
}
