/**
 * A cluster in memory, for tests of your own code: deterministic, on a clock that
 * the test advances.
 *
 * @module interregnum/hosts/memory
 */

export { HostError } from "../error.ts";
export { joinMetrics } from "../metrics.ts";
export type { Observer } from "../observer.ts";
export type {
  CallOptions,
  ElectionEvents,
  FullParticipant,
  Leader,
  LossReason,
  Participant,
  Reign,
  Work,
} from "../participant.ts";
export type { WarningOptions } from "../warnings.ts";
export { createMemoryCluster, MemoryCluster, type MemoryOptions } from "./cluster.ts";
export { MemoryProcess } from "./process.ts";
