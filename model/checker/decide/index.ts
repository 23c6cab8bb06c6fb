/**
 * The planner, as the matrix, the catalogue and the commands see it. They import nothing else from this folder, which
 * `.ci/test/layers.test.ts` checks. What users get is in `../index.ts`.
 */
export { Attempt, isRefusal, markAgain } from "./attempt.ts";
export {
  chooseEffort,
  countManyStates,
  type DecideOptions,
  type HeldWithin,
  measureEffort,
  shorten,
  statesOfFirstLevels,
  usualStatesOfACell,
  usualStatesUntilFailover,
} from "./choice-options.ts";
export { countRuns } from "./count-runs.ts";
export { decide, decidingAloud, tryWhatIsLeftOut } from "./decide.ts";
export {
  addRefutations,
  type Decision,
  findSource,
  isAboutRuns,
  isOpenClaim,
  isRefutable,
  listRefutations,
} from "./decision.ts";
export { EpochGraphs } from "./epoch-graphs.ts";
export { createFacts, type Facts, isPartOf } from "./facts.ts";
export { countWalkSteps, findFailover, mostStatesForAProbe, raiseBounds } from "./failover.ts";
export { mostRequests, type OpenFault, openFault, type TickBudget, tickBudgets } from "./harder.ts";
export { mayDrift } from "./in-sets.ts";
export { isCounted, isFinished, isUntested, judge, listReasonsOfRow, type Reason, testsPromise } from "./judge.ts";
export type { LongRun } from "./long-run.ts";
export { exploringInOneGraph } from "./one-graph.ts";
export { addOutlook, addWalksWithRequests } from "./outlook.ts";
export { refuteBeyondBounds } from "./refute.ts";
export { lengthenFault } from "./replacement.ts";
export { hasRequests } from "./requests.ts";
export { mayTimeOut } from "./stages/guards.ts";
export { decidePromises, isPartlyPromised, spareStore } from "./store-promises.ts";
export { findWiderScenario, refuteInLongerPause, widenScenario } from "./wider.ts";
