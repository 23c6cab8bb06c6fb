/** What a verdict says about a liveness claim besides whether it holds. */
import type { Fairness } from "../../../spec/fairness.ts";
import type { StaysAfter } from "./stays-after.ts";

/** Details of the result for a liveness claim. */
export interface LivenessResult {
  /** The fairness assumption; `null` for a `recoverable` claim, which needs none. */
  readonly fairness: Fairness | null;
  /**
   * Whether it is known to hold only with probability 1: an adversary that chooses the durations of timers could violate
   * it. With saturation, and on diagrams with many states, it may only be that this was not ruled out.
   */
  readonly almostSurely: boolean;
  /**
   * Why the claim is trivial here, or `null`.
   *
   * @remarks
   * The predicate is true in every state that was found, in none, or (for `eventually`) in every
   * initial one; or the condition of a `leadsTo` is never true.
   */
  readonly vacuous: "always good" | "never good" | "good from the beginning" | "never called for" | null;
  /**
   * How many ticks pass after the last fault until an `eventuallyAlways` claim is true for good.
   * `null` for other claims, for one that does not hold, under asynchronous timing, with
   * saturation, and if it is not wanted.
   */
  readonly staysAfter: StaysAfter | null;
  /** The size of the graph on which it was decided: its states and transitions. */
  readonly states: number;
  readonly edges: number;
}
