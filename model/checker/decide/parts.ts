/** One result for a claim that was decided in several scenarios, its *parts*. A yes reaches only as far as all of them do. */
import type { LivenessResult } from "../liveness/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { type Decision, isOpenClaim, replaceResults } from "./decision.ts";
import type { ClaimResult } from "./evidence.ts";
import { isFinished, judge } from "./judge.ts";

/** A decision with the result on one claim. */
export interface Part extends Decision {
  readonly verdicts: readonly [ClaimResult];
}

export function findResult({ verdicts }: Decision, name: string): ClaimResult | undefined {
  return verdicts.find(({ claim }) => claim === name);
}

/** The part of a decision for one claim, which counts whatever its premises are. */
export function selectPart(decision: Decision, name: string): Part {
  return { ...decision, verdicts: [{ ...findResult(decision, name)!, claimed: true }] };
}

/** The worst comes first. Equal ones keep their order. */
export function sortParts(parts: readonly Part[]): readonly [Part, ...Part[]] {
  return parts.toSorted((a, b) => rate(b) - rate(a)) as [Part, ...Part[]];
}

/** Whether a part is no pass, although its claim is not violated. */
export function isLacking(part: Part): boolean {
  return judge(part).reasons?.some((reason) => reason !== "nothing tested") === true;
}

function rate(part: Part): number {
  const [one] = part.verdicts;
  if (one.verdict === "violated") return 8;
  if (one.verdict === "undecided") return one.longWalk ? 7 : one.wayBack ? 5 : 6;
  if (isOpenClaim(one)) return 4;
  return (one.verdict === "holds" ? 0 : 2) + Number(isLacking(part));
}

/** The bounds within which both searches have seen all states. */
export function intersectBounds(one: Scenario["bounds"], other: Scenario["bounds"]): Scenario["bounds"] {
  const lowest = Object.entries(other).map(([name, most]) => [name, Math.min(most, one[name] ?? most)]);
  return { ...one, ...Object.fromEntries(lowest) };
}

function joinBounds(worse: ClaimResult, other: ClaimResult): ClaimResult {
  const narrow = (scenario: Scenario, { bounds }: Scenario): Scenario => ({
    ...scenario,
    bounds: intersectBounds(scenario.bounds, bounds),
  });
  const { wayBack, evidence, bounds } = worse;
  if (wayBack && other.wayBack) return { ...worse, wayBack: narrow(wayBack, other.wayBack) };
  if (evidence.shows !== "bounded" || other.evidence.shows !== "bounded") return worse;
  return {
    ...worse,
    ...(bounds && { bounds: intersectBounds(bounds, other.bounds ?? {}) }),
    evidence: { ...evidence, scenario: narrow(evidence.scenario, other.evidence.scenario) },
  };
}

/** The worse result for two parts, with the bounds and requests that both have decided, and the luck and the time that either needs. */
export function joinResults(worse: ClaimResult, other: ClaimResult): ClaimResult {
  const bounded = joinBounds(worse, other);
  if (!worse.verdict.startsWith("holds")) return bounded;
  const { liveness, withRequests: mine } = worse;
  const { same = 0, withinBounds = 0 } = other.withRequests ?? {};
  const almostSurely = [worse, other].some((one) => one.liveness?.almostSurely);
  return {
    ...bounded,
    ...(liveness && { liveness: { ...liveness, almostSurely, staysAfter: chooseLonger(liveness, other.liveness) } }),
    ...(mine && {
      withRequests: {
        ...mine,
        same: Math.min(mine.same, same),
        withinBounds: Math.min(mine.withinBounds, withinBounds),
      },
    }),
  };
}

function chooseLonger({ staysAfter: one }: LivenessResult, other?: LivenessResult): LivenessResult["staysAfter"] {
  if (one === null || !other?.staysAfter) return null;
  const endless = Number.POSITIVE_INFINITY;
  return (other.staysAfter.worst ?? endless) > (one.worst ?? endless) ? other.staysAfter : one;
}

/** A decision with one result of a part, and with all that keeps this part from a pass. */
export function takeResult(decision: Decision, part: Decision, taken: ClaimResult): Decision {
  const replaced = replaceResults(decision, [taken]);
  if (["violated", "holds"].includes(taken.verdict)) return replaced;
  const { stopped, covered, growth, boundWithoutRoom, boundsWithoutFailover } = part;
  const isUnfinished = !isFinished(part) && isFinished(decision);
  return {
    ...replaced,
    ...(boundWithoutRoom && { boundWithoutRoom }),
    ...(boundsWithoutFailover && { boundsWithoutFailover }),
    ...(isUnfinished && { stopped, ...(covered && { covered }), ...(growth && { growth }) }),
  };
}
