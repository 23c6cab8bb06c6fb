/**
 * The one rule for the status. The commands, their files for CI and the functions for tests all derive theirs from it.
 *
 * | outcome | when |
 * |---|---|
 * | failed | a claim that counts is violated, also if the search was interrupted |
 * | open | otherwise, if there is a {@link Reason} |
 * | passed | otherwise |
 */
import type { Exploration, Verdict } from "../explore/result.ts";
import { findLack } from "../explore/tested.ts";
import { findResembling, readKeys } from "../semantics/known-keys.ts";
import { hazards } from "../semantics/scenario.ts";
import { InputError, shown } from "../util/errors.ts";
import type { Decision } from "./decision.ts";
import { type ClaimResult, hasOtherBounds } from "./evidence.ts";

/** What a caller asks for. By default, each claim must hold under the faults for which it is made. */
export interface Policy {
  /** Whether a claim also counts outside its premises, as in `check`. A `sometimes` never does. */
  readonly countsUnclaimed?: boolean;
  /** The names of claims that count, whatever their premises are. */
  readonly demanded?: readonly string[];
  /** The names of claims that are open if they were not tested. Others pass then, unless their witness counts. */
  readonly mustBeTested?: readonly string[];
  /** Whether a scenario without faults is no pass, since the caller expects faults. */
  readonly needsFaults?: boolean;
  /** Whether an unfinished search passes if it has found no violation, as with `--smoke`. */
  readonly isSmoke?: boolean;
}

/** The parts of a verdict that {@link judge} reads. */
export type Judged = Pick<
  Verdict,
  | "claim"
  | "kind"
  | "verdict"
  | "claimed"
  | "notTested"
  | "witnessOf"
  | "bounds"
  | "liveness"
  | "longRun"
  | "longWalk"
  | "withRequests"
> &
  Partial<Pick<ClaimResult, "evidence">>;

/**
 * The parts of a decision that {@link judge} reads.
 *
 * @inline
 */
type Result<T extends Judged> = { readonly verdicts: readonly T[] } & Pick<Decision, "stopped"> &
  Partial<Pick<Decision, "scenario" | "boundWithoutRoom" | "boundsWithoutFailover">> & {
    /** The names of the claims that a plain `check` has added to those of the model. */
    readonly implied?: readonly string[];
  };

/**
 * Why a result without a violation is no pass.
 *
 * - `interrupted`: the search was interrupted, so even what holds is provisional
 * - `may loop`: a long run seems to violate a claim
 * - `undecided`: a claim has no verdict
 * - `chosen bounds`: a claim holds only within bounds that the checker has chosen
 * - `no room`: a bound on messages cuts the faults short
 * - `no failover`: the bounds are too low for a second election
 * - `requests`: a claim holds without requests, and the runs with requests were not decided
 * - `not tested`: a claim that must be tested was not
 * - `nothing tested`: no claim that counts was tested. Implied claims cannot make up for written ones
 * - `unfinished`: a limit has ended the search
 * - `no faults`: the policy needs faults, and the scenario has none
 */
export type Reason =
  | "interrupted"
  | "may loop"
  | "undecided"
  | "chosen bounds"
  | "no room"
  | "no failover"
  | "requests"
  | "not tested"
  | "nothing tested"
  | "unfinished"
  | "no faults";

/** What {@link Policy.isSmoke} accepts. */
const acceptedBySmoke: readonly Reason[] = ["undecided", "chosen bounds", "not tested", "unfinished"];

/** The result of {@link judge}. */
export interface Judgement<T extends Judged = Verdict> {
  /** `failed` if a claim that counts is violated. Otherwise `open` if there are `reasons`. */
  readonly outcome: "passed" | "failed" | "open";
  /** The claims that count and are violated. A `sometimes` is violated if it is never true. */
  readonly failed: readonly T[];
  /** The claims that count and have no verdict. */
  readonly open: readonly T[];
  /** Set if the outcome is `open`: why it is no pass. */
  readonly reasons?: readonly Reason[];
  /** Set if some claims do not count, because they are not made under these faults. Their verdict may be any. */
  readonly uncounted?: readonly T[];
  /** Set if a part of the policy has no effect: a sentence for each. A demanded claim without a verdict is open. */
  readonly unused?: readonly string[];
}

/**
 * Says whether a result is a pass. Nothing passes without evidence: see {@link Reason}.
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
export function judge<T extends Judged>(result: Result<T>, policy: Policy = {}): Judgement<T> {
  const unknown = readKeys(
    policy,
    ["countsUnclaimed", "demanded", "mustBeTested", "needsFaults", "isSmoke"],
    "the policy",
  );
  const { demanded = [], mustBeTested = [], isSmoke = false } = policy;
  const odd = (["countsUnclaimed", "needsFaults", "isSmoke"] as const).find(
    (key) => policy[key] && policy[key] !== true,
  );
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
  const isMissed = (one: T): boolean =>
    one.verdict !== "violated" && findLack(one) !== undefined && mustBeTested.includes(one.claim);
  const open = counted.filter((one) => one.verdict === "undecided" || mayLoop(one) || isMissed(one));
  const found = listReasons(result, counted, counted.some(isMissed), policy);
  const left = found.filter((reason) => !(isSmoke && acceptedBySmoke.includes(reason)));
  const reasons = absent.length > 0 ? [...new Set([...left, "undecided" as const])] : left;
  const outcome = failed.length > 0 ? "failed" : reasons.length > 0 ? "open" : "passed";
  return {
    outcome,
    failed,
    open,
    ...(outcome === "open" && { reasons }),
    ...(uncounted.length > 0 && { uncounted }),
    ...(unused.length > 0 && { unused }),
  };
}

/**
 * Why the promises of one row of a matrix are no pass, if none of them is violated.
 *
 * @remarks
 * A row need not test a promise if another row does. And its search may end at a limit once its promises have their
 * verdicts, since its other claims only inform. A full memory also ends the searches that test those verdicts.
 */
export function listReasonsOfRow(result: Result<Judged>): readonly Reason[] {
  const { reasons = [] } = judge(result);
  const hasPromise = result.verdicts.some((one) => one.claimed && one.witnessOf === undefined);
  const isAboutRow = (reason: Reason): boolean =>
    reason !== "nothing tested" && (reason !== "unfinished" || result.stopped === "memory");
  return hasPromise ? reasons.filter(isAboutRow) : [];
}

/** Whether a result has tested a promise. */
export function testsPromise({ verdicts }: Result<Judged>): boolean {
  return verdicts.some((one) => one.claimed && isTested(one));
}

/** @param counted - the verdicts that count */
function listReasons(
  result: Result<Judged>,
  counted: readonly Judged[],
  isOneMissed: boolean,
  { needsFaults = false }: Policy,
): readonly Reason[] {
  const holding = counted.filter(
    (one) => one.kind !== "sometimes" && one.verdict.startsWith("holds") && findLack(one) === undefined,
  );
  const bounded = holding.filter(({ verdict }) => verdict === "holds within bounds");
  // A verdict from another search, such as one with raised bounds, does not rest on the bounds of the scenario.
  const restsOnScenario = bounded.some(
    ({ evidence, ...one }) => !(evidence && result.scenario && hasOtherBounds({ ...one, evidence }, result.scenario)),
  );
  const hasBounds = Object.keys(result.scenario?.bounds ?? {}).length > 0;
  const written = counted.filter((one) => one.witnessOf === undefined && !result.implied?.includes(one.claim));
  const all: Readonly<Record<Reason, boolean>> = {
    interrupted: result.stopped === "interrupted",
    "may loop": counted.some(mayLoop),
    undecided: counted.some(({ verdict }) => verdict === "undecided"),
    "chosen bounds": bounded.some(({ bounds }) => bounds !== undefined),
    "no room": bounded.length > 0 && result.boundWithoutRoom !== undefined,
    "no failover": restsOnScenario && result.boundsWithoutFailover !== undefined,
    requests: holding.some((one) => isOpenWithRequests(one, hasBounds)),
    "not tested": isOneMissed,
    "nothing tested": !(written.length > 0 ? written : counted).some(isTested),
    unfinished: !isFinished(result) && result.stopped !== "interrupted",
    "no faults": needsFaults && (result.scenario === undefined || hazards(result.scenario).length === 0),
  };
  return (Object.keys(all) as Reason[]).filter((reason) => all[reason]);
}

function mayLoop({ verdict, longRun, longWalk }: Judged): boolean {
  return verdict !== "violated" && (longRun ?? longWalk) !== undefined;
}

/**
 * Whether requests were tried, and even one of them was not decided.
 *
 * @param hasBounds - whether the scenario has bounds. If it has none, any bounds are the checker's choice
 */
function isOpenWithRequests({ withRequests }: Judged, hasBounds: boolean): boolean {
  if (withRequests === undefined) return false;
  return (hasBounds ? withRequests.withinBounds : withRequests.same) === 0;
}

/** A witness only tests another claim. */
function isTested(one: Judged): boolean {
  return one.witnessOf === undefined && !isUntested(one);
}

/** Whether a claim holds only because nothing has put it to the test. */
export function isUntested({ verdict, notTested, liveness }: Judged): boolean {
  return notTested !== undefined || (verdict.startsWith("holds") && liveness?.vacuous === "never called for");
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
