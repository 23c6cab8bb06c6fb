/**
 * The model checker as a library: it explores the reachable states of a model, and checks its safety and liveness
 * claims.
 *
 * Begin with {@link decide}, which chooses the searches for you. {@link judge} says whether its result passes.
 *
 * @module interregnum/model
 */

export {
  type Arrival,
  type AtLeast,
  type AtLeastOptions,
  allFollowOne,
  atLeast,
  type Cost,
  type CostOptions,
  type Costs,
  type CountedFrom,
  type Counts,
  type Currency,
  costing,
  costs,
  type GoingRound,
  type GoingRoundOptions,
  goingRound,
  type MeanCosts,
  type MeanOptions,
  meanCosts,
} from "./costs/index.ts";
export { type DecideOptions, decide, deciding } from "./decide/decide.ts";
export type { Decision, Trial } from "./decide/decision.ts";
export type { ClaimResult, Evidence, Search, Shown } from "./decide/evidence.ts";
export type { FailoverCoverage } from "./decide/failover.ts";
export { type Judged, type Judgement, judge, type Policy, type Reason } from "./decide/judge.ts";
export type { Checkpoints } from "./explicit/checkpoint/index.ts";
export type { Disk } from "./explicit/visited/disk.ts";
export type { SharedMemory } from "./explicit/workers/shared-memory.ts";
export type { Workers, WorkerTask } from "./explicit/workers/start.ts";
export { StepError } from "./explore/exception.ts";
export { explore, exploring } from "./explore/explore.ts";
export {
  type ExploreOptions,
  type JobOptions,
  type StrategyName,
  type StrategyOptions,
  strategyNames,
} from "./explore/options.ts";
export type {
  DecidedBy,
  EventKind,
  Exploration,
  LargestCell,
  NotTested,
  Profile,
  ProfileRow,
  Verdict,
} from "./explore/result.ts";
export { type Retaken, type RetakeOptions, retake } from "./explore/retake.ts";
export type { LivenessResult } from "./liveness/result.ts";
export type { StaysAfter } from "./liveness/stays-after.ts";
export type { Declaration } from "./reduction/epochs/allowed.ts";
export { checkModel, configurationsOf } from "./semantics/check-model.ts";
export { boundsOf, checkScenario, mostNodes } from "./semantics/check-scenario.ts";
export {
  type Budgets,
  bothWays,
  type CutMessages,
  calmScenario,
  circumstances,
  hazards,
  type Link,
  type NetworkName,
  type Scenario,
  type StartName,
  type TimingName,
} from "./semantics/scenario.ts";
export type {
  Action,
  Failing,
  ProcessSnapshot,
  Snapshot,
  StepAction,
  Trace,
  TraceStep,
} from "./semantics/trace-types.ts";
export { type Walk, type WalkOptions, walk } from "./simulate/simulate.ts";
export { type StateGraph, type StateGraphOptions, stateGraph } from "./simulate/state-graph.ts";
export { type VerdictName, withWitnesses } from "./state-space/claims.ts";
export type { Growth } from "./state-space/growth.ts";
export type { Limits, Progress, Stopped, Violation } from "./state-space/limits.ts";
export { type Schedule, type ScheduledStep, scheduleOf } from "./trace/schedule.ts";
export { canonical, frozen } from "./util/canonical-json.ts";
export { InputError, ProtocolError } from "./util/errors.ts";
export { type Choose, choosingBy } from "./util/random.ts";
