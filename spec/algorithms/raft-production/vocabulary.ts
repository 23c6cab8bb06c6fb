import type { ProcessId, Vocabulary } from "../../vocabulary.ts";
import type {
  AppendEntries,
  AppendEntriesResponse,
  Appended,
  RaftCandidate,
  RaftDurable,
  RaftParameters,
  RequestVote,
  RequestVoteResponse,
} from "../raft/vocabulary.ts";

/** The options of Raft in a cluster. All processes must have the same ones. */
export interface ProductionParameters extends RaftParameters {
  /** Whether a process asks whether it could win a term before it begins it (thesis, section 9.6). */
  readonly preVote: boolean;
  /**
   * Whether a leader that reaches no majority steps down, and voters stay with a leader that they
   * hear from (sections 6.2 and 4.2.3).
   */
  readonly checkQuorum: boolean;
  /**
   * Whether a leader has a lease, under which it may answer reads by itself (section 6.4.1). It
   * requires `checkQuorum`.
   */
  readonly leaderLease: boolean;
  /** Whether a leader accepts {@link Transfer} (section 3.10). */
  readonly transfer: boolean;
  /** Whether a leader accepts {@link Resign}. */
  readonly resign: boolean;
  /** Whether a process accepts {@link Campaign}. */
  readonly campaign: boolean;
  /**
   * The priority of a process as the leader: an integer of at least 0; 0 by default. For each
   * higher priority in the cluster, a process waits two ticks longer before it stands.
   */
  readonly priority: Readonly<Record<ProcessId, number>>;
  /** Processes that follow without a vote, and never lead (section 4.2.1). */
  readonly learners: readonly ProcessId[];
  /** Processes that vote but never stand, since they keep no data. */
  readonly witnesses: readonly ProcessId[];
}

/** The state of a process: as in figure 4, or a process that asks for pre-votes. */
export type ProductionState = ProductionFollower | PreCandidate | RaftCandidate | ProductionLeader;

/** Answers the others, and requests nothing itself. */
export interface ProductionFollower extends RaftDurable {
  readonly role: "follower";
  /** The leader of its term, or `null` if it knows none. */
  readonly leader: ProcessId | null;
  /**
   * Whether it heard from a leader within the minimum election timeout, or may have before it
   * crashed. Then it votes for no other process. This also applies if the leader is from an earlier
   * term, since the promise to it is still valid.
   */
  readonly heard: boolean;
}

/** Asks whether it could win the next term, but has not begun it. */
export interface PreCandidate extends RaftDurable {
  readonly role: "preCandidate";
  /** The processes that would vote for it in the next term, itself included, in ascending order. */
  readonly preVotes: readonly ProcessId[];
}

/** Was elected in its term, and has voted for itself. */
export interface ProductionLeader extends RaftDurable {
  readonly role: "leader";
  /** The voters that have answered since the last heartbeat, itself included, in ascending order, up to a majority. */
  readonly acknowledged: readonly ProcessId[];
  /**
   * Whether it may answer reads by itself. `held`: from the answers of a majority to the next
   * heartbeat. `given up`: for the rest of its term, after it has told another process to stand.
   */
  readonly lease: "held" | "lapsed" | "given up";
  /** The process that was told to take over, or `null`. The host accepts no new work in the meantime. */
  readonly transferee: ProcessId | null;
}

/** The messages between processes. `term` is always the sender's current term. */
export type ProductionMessage =
  | ProductionRequestVote
  | RequestVoteResponse
  | RequestPreVote
  | RequestPreVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | TimeoutNow;

/** Asks for a vote. */
export interface ProductionRequestVote extends RequestVote {
  /** Present if the leader itself told the candidate to stand. Then a vote for it breaks no promise (section 4.2.3). */
  readonly disruptsLeader?: true;
}

/** Asks whether the sender would get a vote in the term after its own. */
export interface RequestPreVote {
  readonly type: "RequestPreVote";
  /** The sender's term, which it has not left. */
  readonly term: number;
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

/** Answers RequestPreVote. It is not a promise. */
export interface RequestPreVoteResponse {
  readonly type: "RequestPreVoteResponse";
  readonly term: number;
  readonly voteGranted: boolean;
}

/** A leader tells a process to stand for election at once (section 3.10). */
export interface TimeoutNow {
  readonly type: "TimeoutNow";
  readonly term: number;
}

/** The operator wants `to` to lead. The host sends this request to the leader once the log of `to` has caught up. */
export interface Transfer {
  readonly type: "transfer";
  readonly to: ProcessId;
}

/** The operator wants the leader to stop leading. */
export interface Resign {
  readonly type: "resign";
}

/** The operator wants this process to stand for election at once. */
export interface Campaign {
  readonly type: "campaign";
}

/** The vocabulary of Raft's election with the options that production needs. */
export interface RaftProduction extends Vocabulary {
  readonly State: ProductionState;
  readonly Message: ProductionMessage;
  /** `lease` is never set: a lease ends with the next heartbeat. */
  readonly Timer: "election" | "heartbeat" | "silence" | "quorum" | "lease" | "transfer";
  readonly Request: Appended | Transfer | Resign | Campaign;
  readonly Durable: RaftDurable;
  readonly Parameters: ProductionParameters;
}
