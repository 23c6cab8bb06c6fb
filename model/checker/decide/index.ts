/**
 * The pipeline, as the matrix, the catalogue and the commands see it. They import nothing else from this folder, which
 * `.ci/test/layers.test.ts` checks. What users get is in `../index.ts`.
 */
export { measureEffort, usualStatesOfACell } from "./budget.ts";
export { countRuns } from "./count-runs.ts";
export { answering } from "./decide.ts";
export {
  asFoundFor,
  asWidest,
  type Decision,
  findWithOtherBounds,
  isAboutRuns,
  isAskedWithRequests,
  isOpenClaim,
  isRefutable,
  type LongRun,
  leaveUndecided,
  replaceResults,
} from "./decision.ts";
export { EpochGraphs } from "./epoch-graphs.ts";
export { addEvidence, asDecided, emptySearch, isElsewhere, isRefuted } from "./evidence.ts";
export { createFacts, type Facts, isPartOf } from "./facts.ts";
export { raiseBounds } from "./failover.ts";
export { isCounted, isFinished, isUntested, judge, listReasonsOfRow, type Reason, testsPromise } from "./judge.ts";
export { mayTimeOut } from "./notes.ts";
export { type OpenFault, openFault, type TickBudget, tickBudgets } from "./open-fault.ts";
export type { DecideOptions, Fitted, HeldWithin, Mixture } from "./options.ts";
export { hasRequests, mostRequests } from "./questions.ts";
export { lengthenFault } from "./replacement.ts";
export { removeNeedlessPauses } from "./replay.ts";
export { isRefusal } from "./search.ts";
export { mayDrift } from "./steps/diagrams.ts";
export { isPartlyPromised, spareStore } from "./store-promises.ts";
export { addTrial } from "./trial.ts";
export { findWiderScenario, widenScenario } from "./wider.ts";
