/** The result of `decide`. */
import { livenessKinds } from "../../../spec/claim.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { type ClaimResult, copySearch, type Evidence, hasOtherBounds, isElsewhere } from "./evidence.ts";
import type { FailoverCoverage } from "./failover.ts";
import type { TickBudget } from "./open-fault.ts";

/** The evidence from other scenarios than the given one, by search. Each search has only the verdicts that rest on it. */
export interface Trial {
  /** The search without bounds, mostly with relative epochs, if it has decided something. */
  readonly inAllEpochs?: Exploration;
  /** Whether another process leads after the faults, within the given bounds or raised ones. */
  readonly chance?: FailoverCoverage;
  /** The search with raised bounds, if no leader is replaced within the given ones. */
  readonly raised?: Exploration;
  /** Set by `check`: the search in the scenario of a built-in algorithm's page, if it has decided something. */
  readonly recorded?: Exploration;
  /** The searches that found a counterexample beyond the bounds, with requests or in a longer pause, or an example with requests. Each has a scenario with that run. */
  readonly refutations: readonly Exploration[];
}

/** The verdicts of all searches, with the counts of the last one that has seen all states of the given scenario. */
export interface Decision extends Exploration {
  readonly verdicts: readonly ClaimResult[];
  /** The same evidence by search, if some is from another scenario. */
  readonly trial?: Trial;
  /** Set if a verdict has depended on default bounds: whether another process leads after the faults, within them or raised ones. */
  readonly failover?: FailoverCoverage;
  /** If there are too many states: the greatest bounds within which all states were explored, and their number. */
  readonly covered?: { readonly bounds: Scenario["bounds"]; readonly states: number };
  /**
   * Set if the model declares requests and the scenario has none. All states with up to `explored` requests were
   * searched for a counterexample to every claim, and some with up to `tried`. Each verdict says what that has decided.
   */
  readonly requests?: { readonly explored: number; readonly tried: number };
  /**
   * The ticks of the longest faults in which a counterexample was looked for; of pauses, unless `budget` says otherwise.
   *
   * @internal
   */
  readonly longPauses?: {
    readonly budget?: TickBudget;
    readonly walks?: number;
    readonly liveness?: number;
  };
  /** Set if longer pauses were tried, and none was seen to replace a leader: the ticks of the longest. */
  readonly pauseWithoutFailover?: number;
  /** The bounds of the scenario, if a verdict depends on them and no leader was seen to be replaced within them. */
  readonly boundsWithoutFailover?: Scenario["bounds"];
  /** Set if a verdict rests on a given bound on messages that cuts the faults short: that, and what they need. */
  readonly boundWithoutRoom?: { readonly inflight: number; readonly needed: number };
  /** The claims that were not decided for all epochs, because they read one and lack the mark `relativeEpochs`. */
  readonly unmarked?: readonly string[];
  /** Set by the commands if the code of a model uses an epoch in a way that its declaration `epochs` rules out: that use. */
  readonly contradiction?: string;
  /** Set by the commands if they could not look for such a use in all of the code: why. */
  readonly unfollowed?: string;
  /** Set by `check --recovers` if it has shown only within these bounds that a store accepts the leader that stays. */
  readonly acceptedWithin?: Scenario["bounds"];
  /** Set by `checkAllStates`: the claims that it did not check, because they are not made under these faults. */
  readonly uncounted?: readonly string[];
  /** Set by the commands if each yes covers every place of the missing link, not only that in `scenario`. */
  readonly coversAllLinks?: true;
  /** Set if another program runs the protocol. That its dumps leave nothing out is tested, not proved. */
  readonly foreign?: true;
  /**
   * A run after which no process leads, no timer is set and no message is in flight, if one was found. It changes no
   * verdict. The search for it is limited, so its absence proves nothing.
   */
  readonly deadEnd?: Trace;
}

/** A fair run that has not met a claim, as long as it was followed. */
export type LongRun = NonNullable<Verdict["longWalk"]>;

/** The first evidence of a kind that has other bounds than the decision. */
export function findWithOtherBounds({ verdicts, scenario }: Decision, shows: Evidence["shows"]): Evidence | undefined {
  return verdicts.find((one) => one.evidence.shows === shows && hasOtherBounds(one, scenario))?.evidence;
}

/**
 * A decision with the scenario and the counts of the search that stands for it: the one with other bounds, if a verdict
 * rests on them, or else the one without bounds, if that has left nothing to the given ones.
 */
export function asWidest(decision: Decision): Decision {
  const { verdicts, stopped } = decision;
  const isDecided = verdicts.every(({ evidence: { shows } }) => shows === "run" || shows === "all");
  const widest =
    findWithOtherBounds(decision, "bounded") ?? (isDecided ? findWithOtherBounds(decision, "all") : undefined);
  if (widest === undefined) return decision;
  // The faults of a promised part are not those of the other claims.
  const scenario = widest.isFitted ? widest.scenario : { ...decision.scenario, bounds: widest.scenario.bounds };
  return { ...decision, ...copySearch(widest), scenario, stopped: stopped ?? widest.stopped };
}

/** A decision with the scenario and the counts of the search behind one claim, if that had another scenario. */
export function asFoundFor(decision: Decision, claim: string): Decision {
  const result = decision.verdicts.find((one) => one.claim === claim);
  return result && isElsewhere(result, decision.scenario) ? { ...decision, ...copySearch(result.evidence) } : decision;
}

/** Whether a run could still violate a claim. */
export function isRefutable({ kind, verdict }: Verdict): boolean {
  return kind !== "sometimes" && verdict !== "violated";
}

/** Whether a run with a request could still violate a claim, and would count. */
export function isAskedWithRequests(verdict: Verdict): boolean {
  return isRefutable(verdict) && verdict.withoutRequests !== true;
}

/** Whether a claim is undecided, or has a long run in a longer fault than that of its verdict. */
export function isOpenClaim({ verdict, longWalk }: Verdict): boolean {
  return verdict === "undecided" || (verdict !== "violated" && longWalk !== undefined);
}

/** Whether a claim is about infinite runs. */
export function isAboutRuns({ kind }: Pick<Verdict, "kind">): boolean {
  return livenessKinds.some((one) => one === kind);
}

/** A decision in which some results take the place of those on the same claims. */
export function replaceResults(decision: Decision, results: readonly ClaimResult[]): Decision {
  if (results.length === 0) return decision;
  const verdicts = decision.verdicts.map((own) => results.find(({ claim }) => claim === own.claim) ?? own);
  return { ...decision, verdicts };
}

/** A result without its answer. */
export function leaveUndecided({ claim, title, kind, claimed, under, witnessOf, evidence }: ClaimResult): ClaimResult {
  return {
    claim,
    ...(title && { title }),
    kind,
    verdict: "undecided",
    claimed,
    under,
    ...(witnessOf && { witnessOf }),
    evidence: { shows: "none", method: evidence.method, ...copySearch(evidence) },
  };
}
