/**
 * Runs a reducer on your own network, storage and clock, in any JavaScript engine.
 *
 * Use {@link createRunner} in a program that stays alive. Use {@link boot} and {@link feed} in a runtime that sleeps, or
 * that owns the state.
 *
 * @module interregnum/hosts/runner
 */
export { HostError } from "../error.ts";
export type {
  Arrival,
  Ask,
  Command,
  Hosted,
  Input,
  LeadershipWith,
  Meeting,
  Occurrence,
  Ring,
  Turn,
  Written,
} from "../interpreter.ts";
export type { WithNames } from "../parameter-names.ts";
export { createRunner, type NamedRunner, type Runner } from "./create.ts";
export type {
  NamedCluster,
  NamedCommand,
  NamedHosted,
  NamedInput,
  NamedLeadership,
  NamedRequest,
  NamedRunnerOptions,
  NamedTurn,
} from "./named.ts";
export type { RunnerClock, RunnerOptions, RunnerStorage } from "./options.ts";
export { boot, feed } from "./pure.ts";
