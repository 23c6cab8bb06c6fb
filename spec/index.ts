/**
 * The types and helpers for writing a protocol, and the safety and liveness claims that apply to any election.
 *
 * Begin with {@link Protocol}. A {@link Model} adds the claims that the model checker tests. To elect a leader in your
 * application, use a host such as {@link "interregnum/hosts/store" | hosts/store} instead.
 *
 * @module interregnum
 */
export type { Measure } from "./answers.ts";
export {
  type About,
  type AboutRuns,
  always,
  alwaysEventually,
  type Claim,
  eventually,
  eventuallyAlways,
  everyStep,
  isClaimed,
  isLiveness,
  type LivenessClaim,
  leadsTo,
  livenessKinds,
  monotone,
  type Need,
  never,
  type OneOrSeveral,
  recoverable,
  type StateClaim,
  type StepClaim,
  sometimes,
} from "./claim.ts";
export {
  atMostOneLeads,
  epochsNeverGoBack,
  followersAgree,
  type LeadersOfEpochs,
  leadersOfEpochs,
  oneLeaderPerEpoch,
  somebodyLeads,
} from "./claims/election.ts";
export {
  epochOfStore,
  epochsTellLeadersApart,
  ledEpochsAreKnown,
  noOutdatedLeaderStays,
  noRefusedLeaderStays,
} from "./claims/fencing.ts";
export { logClaims } from "./claims/log/log-claims.ts";
export type { Replica, ReplicaEntry } from "./claims/log/replica.ts";
export { oneCanLeadAgain, oneLeadsAgainAndAgain, oneLeadsForGood } from "./claims/recovery.ts";
export {
  amnesia,
  type Circumstances,
  type Crisis,
  calm,
  covers,
  crashAndReturn,
  crises,
  duplicatedMessage,
  everythingBut,
  type FaultName,
  fastClock,
  type Hazard,
  hasHazard,
  include,
  lateMessages,
  leaderCrash,
  lostMessage,
  lostWrite,
  missingLink,
  partition,
  pausedProcess,
  reorderedMessages,
  slowNetwork,
  storeCrash,
  tornStep,
  transientFaults,
} from "./crisis.ts";
export {
  broadcast,
  type CancelTimer,
  cancelTimer,
  type Effect,
  type Send,
  type SetTimer,
  send,
  setTimer,
} from "./effect.ts";
export type { Epochs, Shift } from "./epochs.ts";
export type { Asked, Event, Receive, Start, Timeout } from "./event.ts";
export { type Fairness, fair, type Obligation, unfair } from "./fairness.ts";
export type { History } from "./history.ts";
export type { Capability, HostNeed, HostRequirements } from "./host-requirements.ts";
export {
  type Field,
  type MessageFields,
  type MessageTest,
  messageTest,
  natural,
  nullOr,
  oneOf,
  processName,
  record,
  truth,
} from "./messages.ts";
export type { Model } from "./model.ts";
export type { PlainState } from "./plain-state.ts";
export type { Leadership, NamePlace, PartialCluster, Protocol, ProtocolWithDefaults, Step } from "./protocol.ts";
export { isQuorum, majority, type Tally, tally } from "./quorum.ts";
export type { Rename, Symmetry } from "./symmetry.ts";
export { fromJson, toJson } from "./values.ts";
export type { Cluster, Configuration, ProcessId, Ticks, Vocabulary } from "./vocabulary.ts";
export {
  type DownView,
  type Envelope,
  type Faults,
  leads,
  type StepView,
  type UpView,
  type View,
  type WaitingView,
  type World,
} from "./world.ts";
