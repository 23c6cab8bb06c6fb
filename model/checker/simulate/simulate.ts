/** `walk`: one simulated run of a model. */
import type { Claim } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { CheckedWalk } from "../explicit/random-walk.ts";
import { readOptions } from "../semantics/known-keys.ts";
import type { Scenario } from "../semantics/scenario.ts";
import type { Trace } from "../semantics/trace-types.ts";
import { selectedClaims } from "../state-space/claims.ts";
import { openStateSpace } from "../state-space/open.ts";
import { traceOfActions } from "../trace/trace.ts";
import type { Choose } from "../util/random.ts";

/** The options of {@link walk}. */
export interface WalkOptions {
  /** The maximum number of steps: an integer of at least 0. Default: 1,000. */
  readonly steps?: number;
  /** The names of the claims to evaluate; all claims of the model by default. */
  readonly claims?: readonly string[];
  /** The parameters of the configurations; the model's own by default. */
  readonly parameters?: unknown;
}

/** One simulated run of a model. */
export interface Walk {
  /** All steps. The trace is made when it is first read: on a large cluster that takes longer than the walk. */
  readonly trace: Trace;
  /** The claims that it violated, in order; each with the number of steps before the violation. */
  readonly violated: readonly { readonly claim: string; readonly step: number }[];
  /** The names of the `sometimes` claims that became true. */
  readonly witnessed: readonly string[];
  /** Whether it ended in a state without a successor. */
  readonly quiet: boolean;
}

/**
 * Simulates one run of a model; `choose` picks each transition.
 *
 * @remarks
 * Use it for state spaces that are too large to exhaust. A walk without a violation
 * proves nothing, since it is only one run. Bounds apply: a successor beyond a bound
 * cannot be chosen.
 *
 * @throws InputError if the model, the scenario or an option is invalid
 * @throws ProtocolError if the protocol breaks its contract
 */
export function walk<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  choose: Choose,
  options: WalkOptions = {},
): Walk {
  const claimsOf = (complete: Model<V>): readonly Claim<V>[] => selectedClaims(complete, options.claims);
  const { model: complete, space } = openStateSpace("walk", model, scenario, claimsOf, options.parameters);
  readOptions(options, ["steps", "claims", "parameters"], "walk", complete);
  const claims = claimsOf(complete);
  const checked = new CheckedWalk(space, choose);
  const most = Math.min(options.steps ?? 1000, scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY);
  while (checked.actions.length < most && checked.step() !== null);
  const { states, actions, decided, isQuiet } = checked;
  const named = [...decided].map(([claim, step]) => ({ ...claims[claim]!, step }));
  let trace: Trace | undefined;
  return {
    get trace() {
      trace ??= traceOfActions(space, states, actions);
      return trace;
    },
    violated: named.filter(({ kind }) => kind !== "sometimes").map(({ name, step }) => ({ claim: name, step })),
    witnessed: named.filter(({ kind }) => kind === "sometimes").map(({ name }) => name),
    quiet: isQuiet,
  };
}
