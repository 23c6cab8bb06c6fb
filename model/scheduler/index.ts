/** Runs unmodified async code as several processes, under schedules with faults. */
export type { Contender, Election, Self } from "./run/election.ts";
export { allFaults, type Schedule, usualFaults } from "./run/schedule.ts";
export { loadUnderControl } from "./runtime/globals.ts";
export { checkElection, type ElectionReport, exploreElection } from "./search/check.ts";
export type { SearchOptions } from "./search/options.ts";
export type { Walk } from "./search/walks.ts";
