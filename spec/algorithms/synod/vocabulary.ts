import type { QuorumSystem } from "../../quorum-system.ts";
import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** A proposal: a number and a value. The value is the process that should lead. */
export interface Proposal {
  /** The number of the proposal: an integer from 1. */
  readonly ballot: number;
  readonly value: ProcessId;
}

/** The durable state of an acceptor. */
export interface SynodNotes {
  /** The highest ballot that it has promised, accepted or begun: an integer from 1, or 0 if there is none. */
  readonly promised: number;
  /** The proposal that it accepted last, or `null`. */
  readonly accepted: Proposal | null;
}

/** The durable state of a process that knows the chosen proposal. It needs nothing else. */
export interface SynodLedger {
  readonly chosen: Proposal;
}

/**
 * The state of a process.
 *
 * @remarks
 * Every process is an acceptor. A process that has begun a ballot is also a proposer, as long as it
 * knows of no higher ballot. In the end, every process is a learner.
 */
export type SynodState = SynodAcceptor | SynodPreparing | SynodProposing | SynodLearner;

/** Answers proposers, and has no ballot of its own at the moment. */
export interface SynodAcceptor extends SynodNotes {
  readonly role: "acceptor";
}

/** Has begun the ballot `promised`, and waits for the promises of a quorum: phase 1. */
export interface SynodPreparing extends SynodNotes {
  readonly role: "preparing";
  /** The processes that have promised, itself included, in ascending order. */
  readonly promises: readonly ProcessId[];
  /** The proposal with the highest number that any of them has accepted. */
  readonly highest: Proposal | null;
}

/** Has made the proposal `accepted`, and waits until a quorum has accepted it: phase 2. */
export interface SynodProposing extends SynodNotes {
  readonly role: "proposing";
  readonly accepted: Proposal;
  /** The processes that have accepted it, itself included, in ascending order. */
  readonly votes: readonly ProcessId[];
}

/** Knows the chosen proposal, and so the value. */
export interface SynodLearner extends SynodLedger {
  readonly role: "learner";
}

/** The messages between processes. */
export type SynodMessage = Prepare | Promised | Accept | Accepted | Chosen;

/** Phase 1a: asks for the promise to accept nothing below `ballot`, and for the proposal that was accepted last. */
export interface Prepare {
  readonly type: "prepare";
  readonly ballot: number;
}

/** Phase 1b: promises, and reports the proposal that it accepted last. */
export interface Promised {
  readonly type: "promise";
  readonly ballot: number;
  readonly accepted: Proposal | null;
}

/** Phase 2a: asks to accept a proposal. */
export interface Accept extends Proposal {
  readonly type: "accept";
}

/** Phase 2b: has accepted the proposal numbered `ballot`. */
export interface Accepted {
  readonly type: "accepted";
  readonly ballot: number;
}

/** Announces the chosen proposal: the message Success of "The Part-Time Parliament". */
export interface Chosen extends Proposal {
  readonly type: "chosen";
}

/** The parameters of a synod. */
export interface SynodParameters {
  /** The quorums of each phase. */
  readonly quorums: QuorumSystem;
  /**
   * Whether an outdated proposer waits before it tries again. Otherwise it begins a higher ballot
   * at once, and two proposers can outbid each other forever.
   */
  readonly backOff: boolean;
}

/** The vocabulary of the synod. */
export interface Synod extends Vocabulary {
  readonly State: SynodState;
  readonly Message: SynodMessage;
  readonly Timer: "proposal";
  readonly Request: never;
  readonly Durable: SynodNotes | SynodLedger;
  readonly Parameters: SynodParameters;
}

/**
 * The only process that may begin a ballot.
 *
 * @remarks
 * Ballots belong to the processes in turn, so each process always has a higher one. With three
 * processes, 1, 4, 7, ... belong to the first.
 *
 * @param ballot - an integer from 1
 */
export function ownerOf(processes: readonly ProcessId[], ballot: number): ProcessId {
  return processes.at((ballot - 1) % processes.length)!;
}

/**
 * The lowest ballot of process `self` that is higher than `ballot`.
 *
 * @param ballot - an integer from 0
 */
export function ballotAfter(processes: readonly ProcessId[], ballot: number, self: ProcessId): number {
  const size = processes.length;
  const distance = (processes.indexOf(self) - (ballot % size) + size) % size;
  return ballot + 1 + distance;
}
