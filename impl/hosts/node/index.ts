/**
 * Leader election between Node processes over TCP, without a database. Each process keeps its votes on disk.
 *
 * Begin with {@link createElector}. Use {@link createObserver} to find the leader without taking part.
 *
 * @module interregnum/hosts/node
 */

export type { Refusal } from "../interpreter.ts";
export { joinMetrics } from "../metrics.ts";
export type { Observer } from "../observer.ts";
export type { WithNames } from "../parameter-names.ts";
export type {
  CallOptions,
  ElectionEvents,
  FullParticipant,
  Leader,
  LossReason,
  Participant,
  Reign,
  ReignWithEpoch,
  Work,
} from "../participant.ts";
export type { ConnectionRefusal } from "../portable/connection.ts";
export type { Counters, ElectorRefusal } from "../portable/counters.ts";
export { Elector } from "../portable/elector.ts";
export { HostError } from "../portable/error.ts";
export type { FrameRefusal } from "../portable/frames.ts";
export { numberOf } from "../portable/names.ts";
export type { CommonOptions } from "../portable/options.ts";
export type { DefaultParameters } from "../portable/parameters.ts";
export type { WarningOptions } from "../warnings.ts";
export { createElector, type DefaultElectorOptions, type NamedElectorOptions } from "./create.ts";
export type { Credentials } from "./credentials.ts";
export { createObserver, type ObserverOptions } from "./observer.ts";
export type { ElectorOptions } from "./options.ts";
