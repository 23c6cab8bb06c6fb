/** Searches a model that has no end within bounds on what grows, and raises them while that is quick. */
import type { Model } from "../../../spec/model.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import type { ExploreOptions } from "../explore/options.ts";
import type { Exploration, Verdict } from "../explore/result.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { type Growth, measuresOf } from "../state-space/growth.ts";
import type { Progress } from "../state-space/limits.ts";
import { Attempt, type Clock, isRefusal } from "./attempt.ts";
import type { Decision } from "./decision.ts";
import { raiseBounds } from "./failover.ts";

/** The states and the milliseconds for all these searches together. */
const [usualStates, mostTime] = [3_000_000, 10_000];

/** The most things that are bounded. */
const mostBounds = 4;

/** What the searches have found. */
export interface WithinGrowth extends Pick<Decision, "covered"> {
  /** Searches with only the verdicts that are true without the bounds. One that nothing has cut is whole. */
  readonly found: readonly Exploration[];
}

/** Searches with bounds that rise, until the claims are decided or the effort is spent. Yields progress. */
export function* searchWithinGrowth(
  given: Model,
  scenario: Scenario,
  growth: Growth,
  options: ExploreOptions,
  now: Clock,
): Generator<Progress, WithinGrowth> {
  let [model, bounds]: [Model, Scenario["bounds"]] = [given, {}];
  const addBound = ({ field, bound }: Growth): boolean => {
    const name = bound ?? (field === "" ? "state" : `state.${field}`);
    if (name in bounds || name in scenario.bounds || Object.keys(bounds).length === mostBounds) return false;
    const measure = (state: unknown): number => measuresOf(state).get(field!) ?? 0;
    if (bound === null) model = copyWith(model, { bounds: { ...model.bounds, [name]: measure } });
    bounds = { ...bounds, [name]: field === null ? scenario.nodes : 1 };
    return true;
  };
  const found: Exploration[] = [];
  let mayUseSets = scenario.nodes > 3 && options.maxStates === undefined;
  let covered: Decision["covered"];
  let [states, time] = [options.maxStates ?? usualStates, mostTime];
  for (let goesOn = addBound(growth); goesOn && states > 0 && time > 0; ) {
    const narrow = { ...scenario, bounds: { ...scenario.bounds, ...bounds } };
    const areSets = mayUseSets && ["inflight", "depth", "spread"].every((name) => !(name in narrow.bounds));
    const way: ExploreOptions = areSets ? { strategy: "diagrams", rounds: true } : { maxStates: states };
    // Something else may grow as well. Once a search has ended, the walks for that would only cost time.
    const attempt = new Attempt(model, narrow, { ...options, ...way, ...(covered && { findsGrowth: false }) }, now);
    if (covered === undefined) yield* attempt.lookForGrowth();
    if (attempt.growing !== null && addBound(attempt.growing.growth)) continue;
    try {
      yield* attempt.running(() => attempt.milliseconds > time);
    } catch (error) {
      if (!areSets || !isRefusal(error)) throw error;
      mayUseSets = false;
      continue;
    }
    const result = yield* attempt.ending();
    // The floor ends a long row of tiny searches.
    [states, time] = [states - Math.max(100, areSets ? 0 : result.states), time - attempt.milliseconds];
    if (result.exhaustive) return { found: [...found, { ...result, scenario }] };
    const verdicts = result.verdicts
      .filter(isReached)
      .map((verdict): Verdict => ({ ...verdict, decidedBy: "bounded" }));
    found.push({ ...result, scenario, verdicts, stopped: result.stopped === "violated" ? "violated" : "states" });
    goesOn = result.stopped === null;
    if (goesOn) [covered, bounds] = [{ bounds, states: result.states }, raiseBounds({ ...scenario, bounds }).bounds];
  }
  return { found, ...(covered && { covered }) };
}

/** Whether a verdict rests on a run, which no bound can take back. */
function isReached({ kind, verdict }: Verdict): boolean {
  return verdict === (kind === "sometimes" ? "holds" : "violated");
}
