/** A second opinion on what holds within bounds: the walks of the explorer, and searches with raised bounds. */

import { isLiveness } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { mostStatesForAProbe, type ProbeOptions, raiseBounds } from "../../decide/failover.ts";
import { fitBounds } from "../../decide/fit-bounds.ts";
import { exploring } from "../../explore/explore.ts";
import type { ExploreOptions } from "../../explore/options.ts";
import type { Exploration } from "../../explore/result.ts";
import type { Scenario } from "../../semantics/scenario.ts";
import type { Progress } from "../../state-space/limits.ts";

/** The options of {@link refuteBeyondBounds}. */
export interface RefuteOptions extends ProbeOptions {
  /** The names of the claims; all by default. Only claims about states and steps are tried. */
  readonly claims?: readonly string[];
  /** The number of aimed walks on each network; 200 by default. */
  readonly walks?: number;
  /** The most steps of a walk; 150 by default. */
  readonly steps?: number;
  /** Whether the searches with raised bounds follow the walks; `true` by default. */
  readonly raisesBounds?: boolean;
}

/**
 * Looks for counterexamples by aimed walks without bounds, then with each bound raised, then with all. Yields progress.
 *
 * @remarks
 * The same input gives the same result. Finding nothing proves nothing: each search ends at `maxStates`.
 *
 * @returns a search for each claim that was refuted, with only that verdict. Its scenario has the run: the bounds are
 * higher, and the network may be a simpler one. The trace need not be a shortest one
 */
export function* refuteBeyondBounds<V extends Vocabulary>(
  model: Model<V>,
  scenario: Scenario,
  { claims: names, ...options }: RefuteOptions = {},
): Generator<Progress, readonly Exploration[]> {
  const found: Exploration[] = [];
  let claims = model.claims
    .filter((claim) => !isLiveness(claim) && claim.kind !== "sometimes" && (names?.includes(claim.name) ?? true))
    .map(({ name }) => name);
  for (const [beyond, way] of listAttempts(scenario, options)) {
    if (claims.length === 0 || options.signal?.aborted === true) break;
    const exploration = yield* exploring(model, beyond, { ...way, claims, findsGrowth: false });
    for (const verdict of exploration.verdicts) {
      if (verdict.verdict !== "violated" || !claims.includes(verdict.claim)) continue;
      claims = claims.filter((name) => name !== verdict.claim);
      const isWalk = exploration.strategy === "walk";
      const needed = isWalk ? fitBounds(model, { ...beyond, bounds: scenario.bounds }, verdict.trace!) : beyond;
      found.push({ ...exploration, scenario: needed, verdicts: [verdict] });
    }
  }
  return found;
}

/** The searches, the cheapest first. */
function listAttempts(
  scenario: Scenario,
  {
    walks = 200,
    steps = 150,
    raisesBounds = true,
    relativeEpochs = false,
    symmetry = false,
    maxStates = mostStatesForAProbe,
    ...common
  }: RefuteOptions,
): readonly (readonly [Scenario, ExploreOptions])[] {
  // A duplicating network keeps every message, so a walk would mostly repeat old ones. It has the runs of the others.
  const simpler = scenario.network === "duplicating" ? (["fifo", "unordered"] as const) : [scenario.network];
  const networks = walks === 0 ? [] : simpler;
  const walking = { ...common, strategy: "walk", aimed: true, walks, steps } as const;
  const names = raisesBounds ? Object.keys(scenario.bounds) : [];
  const rises = [...names.map((name) => [name]), ...(names.length > 1 ? [names] : [])];
  return [
    ...networks.map((network) => [{ ...scenario, network, bounds: {} }, walking] as const),
    ...rises.map((some) => [raiseBounds(scenario, some), { ...common, relativeEpochs, symmetry, maxStates }] as const),
  ];
}
