/** What a hunt is asked, and what it answers. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { Limits } from "../state-space/limits.ts";
import type { InputError } from "../util/errors.ts";

/** Where to hunt, and for what. */
export interface Ground {
  readonly scenario: Scenario;
  /** Each with the fairness that applies. */
  readonly claims: readonly Claim[];
  /** Set if the model need not be written for this scenario. Then only a confirmed run counts, and no refusal. */
  readonly isOptional?: boolean;
}

export interface Hunt extends Pick<Limits, "signal" | "memory"> {
  /** One that was checked. */
  readonly model: Model;
  readonly parameters: unknown;
  /** They take turns, and each gets the same number of moves. */
  readonly grounds: readonly Ground[];
  /** The scenario of a finding has at least these faults, and more only as far as its run needs them. */
  readonly least: Scenario;
  /** The number of moves of all runs together. */
  readonly moves: number;
  readonly seed: number;
  /** The name of a claim whose counterexample makes all others needless. */
  readonly worst?: string | undefined;
  /** Whether that is true of every claim; `false` by default. */
  readonly endsAtCatch?: boolean;
  /** Whether a suspect is first confirmed with one order of the processes; `false` by default. */
  readonly triesOrders?: boolean;
  /** Whether all runs are those of `ambush.ts`; `false` by default. */
  readonly isAmbush?: boolean;
  /** Called if the model refuses an optional ground, which then gets no more runs. */
  readonly onRefusal?: (scenario: Scenario, error: InputError) => void;
}

/** A run, in a scenario that has it. */
interface Shown {
  readonly scenario: Scenario;
  readonly trace: Trace;
}

/** What a hunt has found. For a `sometimes`, a catch is an example. After an exception, the hunt is over. */
export type Prey =
  | (Shown & { readonly kind: "catch"; readonly claim: Claim; readonly liveness?: Verdict["liveness"] })
  | (Shown & { readonly kind: "suspect"; readonly claim: Claim; readonly steps: number })
  | (Shown & { readonly kind: "exception"; readonly message: string });
