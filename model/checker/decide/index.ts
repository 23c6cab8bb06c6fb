/**
 * The pipeline, as the matrix, the catalogue and the commands see it. They import nothing else from this folder, which
 * `.ci/test/layers.test.ts` checks. What users get is in `../index.ts`.
 */
export { measureEffort, usualStatesOfACell } from "./budget.ts";
export { markAgain } from "./conclude.ts";
export { countRuns } from "./count-runs.ts";
export { decide, decidingAloud } from "./decide.ts";
export {
  addRefutations,
  type Decision,
  findSource,
  isAboutRuns,
  isAskedWithRequests,
  isOpenClaim,
  isRefutable,
  type LongRun,
  listRefutations,
} from "./decision.ts";
export { EpochGraphs } from "./epoch-graphs.ts";
export { createFacts, type Facts, isPartOf } from "./facts.ts";
export { countWalkSteps, findFailover, mostStatesForAProbe, raiseBounds } from "./failover.ts";
export { isCounted, isFinished, isUntested, judge, listReasonsOfRow, type Reason, testsPromise } from "./judge.ts";
export { mayTimeOut } from "./notes.ts";
export { exploringInOneGraph } from "./one-graph.ts";
export { type OpenFault, openFault, type TickBudget, tickBudgets } from "./open-fault.ts";
export type { DecideOptions, HeldWithin } from "./options.ts";
export { hasRequests, mostRequests } from "./questions.ts";
export { refuteBeyondBounds } from "./refute.ts";
export { lengthenFault } from "./replacement.ts";
export { isRefusal, searchWithin } from "./search.ts";
export { mayDrift } from "./steps/diagrams.ts";
export { decidePromises, isPartlyPromised, spareStore } from "./store-promises.ts";
export { findWiderScenario, widenScenario } from "./wider.ts";
