/**
 * Leader election over your own transport and storage, in any JavaScript runtime.
 *
 * Begin with {@link createElector}. {@link overMessages} and {@link overPorts} make a transport for it.
 *
 * @module interregnum/hosts/portable
 */

export { joinMetrics } from "../metrics.ts";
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
export type { WarningOptions } from "../warnings.ts";
export type { Counters } from "./counters.ts";
export { createElector, type DefaultPortableOptions, type PortableOptions } from "./create.ts";
export { Elector } from "./elector.ts";
export { HostError } from "./error.ts";
export { numberOf } from "./names.ts";
export type { CommonOptions } from "./options.ts";
export { type Messages, overMessages } from "./over-messages.ts";
export type { DefaultParameters } from "./parameters.ts";
export { overPorts, type Port } from "./ports.ts";
export type { Storage } from "./storage.ts";
export type { Channel, ChannelListener, Transport, TransportHost } from "./transport.ts";
