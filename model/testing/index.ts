/**
 * Tests for elections, in Vitest, Jest or `node:test`: async code under a scheduler, and reducers in random runs or in
 * all their states.
 *
 * @module interregnum/testing
 */

export { type FakeBrowser, type FakeLock, type FakeLockOptions, fakeBrowser } from "../scheduler/fakes/browser.ts";
export { fakePostgres } from "../scheduler/fakes/postgres.ts";
export type { FakePg, FakePgClient, FakePgPool, FakePgQuery, FakePgResult } from "../scheduler/fakes/postgres-types.ts";
export { type FakeRedis, loadFakeRedis } from "../scheduler/fakes/redis.ts";
export { type Caller, currentCaller } from "../scheduler/run/caller.ts";
export type { Contender, Election, Self } from "../scheduler/run/election.ts";
export {
  allFaults,
  type Deviation,
  type Fault,
  type PointName,
  type Schedule,
  usualFaults,
} from "../scheduler/run/schedule.ts";
export type { TraceEntry } from "../scheduler/run/trace.ts";
export { loadUnderControl } from "../scheduler/runtime/globals.ts";
export { checkElection, exploreElection } from "../scheduler/search/check.ts";
export type { ExpectedTable } from "../scheduler/search/expected.ts";
export type { SearchOptions } from "../scheduler/search/options.ts";
export type { Counterexample, ElectionReport } from "../scheduler/search/report.ts";
export type { Failure, Row } from "../scheduler/search/table.ts";
export type { Draw, Walk } from "../scheduler/search/walks.ts";
export { type AsJson, arbitraryRuns, type RunArbitrary, typedRuns } from "./arbitrary.ts";
export { type CheckPortOptions, checkPort } from "./check-port.ts";
export { type CheckRunsOptions, checkRuns } from "./check-runs.ts";
export { type CheckAllStatesOptions, type CheckFileOptions, checkAllStates } from "./check-states.ts";
export type { Faults, ModelOptions } from "./options.ts";
export type { Run, RunOptions } from "./run.ts";
export type { RunsReport } from "./tally.ts";
