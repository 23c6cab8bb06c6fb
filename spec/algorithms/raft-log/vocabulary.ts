import type { ProcessId, Vocabulary } from "../../vocabulary.ts";
import type {
  AppendEntries as Heartbeat,
  AppendEntriesResponse as HeartbeatResponse,
  LogPosition,
  RequestVote,
  RequestVoteResponse,
} from "../raft/vocabulary.ts";

/** An entry of the log. Its index is its position in the log, and not a field. */
export type Entry = CommandEntry | EmptyEntry | ConfigurationEntry;

/** A command for the state machine, from a client. */
export interface CommandEntry {
  readonly type: "command";
  /** The term in which a leader created the entry: an integer from 1. */
  readonly term: number;
  readonly command: string;
}

/** Does nothing. A leader begins its term with an empty entry, so that earlier entries are committed (section 8). */
export interface EmptyEntry {
  readonly type: "empty";
  readonly term: number;
}

/** Changes the voters. It applies as soon as it is in a log, committed or not (section 6). */
export interface ConfigurationEntry {
  readonly type: "configuration";
  readonly term: number;
  readonly voters: Voters;
}

/** The processes that vote in elections and on entries: the configuration of the paper's section 6. */
export interface Voters {
  /**
   * A majority of these processes decides: at least one process, in ascending order. During a joint
   * consensus this is C-old.
   */
  readonly current: readonly ProcessId[];
  /** During a joint consensus, a majority of these processes must decide, too: C-new. Otherwise `null`. */
  readonly next: readonly ProcessId[] | null;
}

/** A snapshot, which replaces the entries that were compacted (section 7). */
export interface Snapshot {
  /** The index of the last entry that it replaces: an integer from 1, or 0 if it replaces none. */
  readonly lastIncludedIndex: number;
  /** The term of that entry, or 0. */
  readonly lastIncludedTerm: number;
  /** The voters after that entry. */
  readonly voters: Voters;
  /** The state of the state machine after that entry, in the host's own format. */
  readonly data: string;
}

/** A log: a snapshot of its beginning, and the entries after it. */
export interface Log {
  readonly snapshot: Snapshot;
  readonly entries: readonly Entry[];
}

/** The durable state of every process, in any role (figure 2). */
export interface RaftLogDurable {
  /** The latest term that the process has seen: an integer from 0. */
  readonly term: number;
  /** The process that it voted for in that term, or `null`. */
  readonly votedFor: ProcessId | null;
  readonly log: Log;
}

/** The common state of every process, in any role. */
export interface RaftLogCommon extends RaftLogDurable {
  /**
   * The index of the last entry that it knows to be committed: an integer from 0. A host applies
   * entries to its state machine up to this index. After a restart, it begins again at the
   * snapshot.
   */
  readonly commitIndex: number;
}

/** The state of a process (figure 4). */
export type RaftLogState = LogFollower | LogCandidate | LogLeader;

/** Answers candidates and leaders, and requests nothing itself. */
export interface LogFollower extends RaftLogCommon {
  readonly role: "follower";
  /** The leader of its term, or `null` if it knows none. */
  readonly leader: ProcessId | null;
}

/** Stands for election in its term, and has voted for itself. */
export interface LogCandidate extends RaftLogCommon {
  readonly role: "candidate";
  /** The processes that voted for it in this term, itself included, in ascending order. */
  readonly votes: readonly ProcessId[];
}

/** Was elected in its term. */
export interface LogLeader extends RaftLogCommon {
  readonly role: "leader";
  /** The index of the next entry to send to each of the others: an integer from 1. */
  readonly nextIndex: Readonly<Record<ProcessId, number>>;
  /** The index up to which the log of each of the others is known to match the leader's: an integer from 0. */
  readonly matchIndex: Readonly<Record<ProcessId, number>>;
  /** The change that waits until its new voters have the log; absent if there is none. */
  readonly catchingUp?: CatchingUp;
}

/**
 * A change whose new voters receive the log before they vote, in rounds (Ongaro's thesis, section
 * 4.2.1).
 *
 * @remarks
 * A round ends when they have the entries that the leader had at its beginning. If this took less
 * than an election timeout, they have nearly all entries, and the change begins. Otherwise another
 * round begins.
 */
export interface CatchingUp {
  /** The voters after the change, in ascending order. */
  readonly voters: readonly ProcessId[];
  /** The index of the last entry in the leader's log when this round began: an integer from 0. */
  readonly upTo: number;
  /** The number of heartbeats that the leader has sent in this round, at most the number in an election timeout. */
  readonly heartbeats: number;
}

/** The remote procedure calls of the paper (figures 2 and 13) and their results. */
export type RaftLogMessage =
  | RequestVote
  | RequestVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | InstallSnapshot
  | InstallSnapshotResponse;

/** Sends entries of the leader's log. A heartbeat without new entries has none. */
export interface AppendEntries extends Heartbeat {
  /** The index and the term of the entry before the first of `entries`. */
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  /** The leader's commit index. */
  readonly leaderCommit: number;
}

/** Answers AppendEntries. */
export interface AppendEntriesResponse extends HeartbeatResponse {
  /** Whether the log had the entry before the first new one. */
  readonly success: boolean;
  /** If successful, the index up to which the receiver's log now matches the leader's. Otherwise 0. */
  readonly matchIndex: number;
  /**
   * In a refusal: the last entry of the receiver's log that may match the leader's, so that the leader can skip all
   * after it. It is absent if the refused entry is one of the first 64, and in the first batch.
   */
  readonly lastPossible?: LogPosition;
}

/**
 * Sends a snapshot to a process that lacks entries which the leader has compacted. It is one
 * message: the host splits it if necessary.
 */
export interface InstallSnapshot {
  readonly type: "InstallSnapshot";
  readonly term: number;
  readonly snapshot: Snapshot;
}

/** Answers InstallSnapshot. */
export interface InstallSnapshotResponse {
  readonly type: "InstallSnapshotResponse";
  readonly term: number;
  /** The index up to which the receiver's log now matches the leader's. */
  readonly matchIndex: number;
}

/** The requests from outside. A process that does not lead ignores requests that only a leader handles. */
export type RaftLogRequest = Propose | Reconfigure | Compact;

/** A client asks the leader to append a command. */
export interface Propose {
  readonly type: "propose";
  readonly command: string;
}

/**
 * An operator asks the leader to make these processes the only voters.
 *
 * @remarks
 * The request is ignored if the last change is not committed yet, if it would change nothing, if it
 * names no process or one outside the cluster, or if `membership` does not allow it. New voters
 * receive the log first (see `catchingUp` of the leader), and the configuration does not change
 * until they have it. Another request replaces one that is waiting. A request for the current
 * voters cancels it.
 */
export interface Reconfigure {
  readonly type: "reconfigure";
  readonly voters: readonly ProcessId[];
}

/**
 * The host has written a snapshot of the state machine after the entry `lastIncludedIndex`, and
 * asks for compaction.
 *
 * @remarks
 * The request is ignored if the process does not know that entry to be committed, or has already
 * compacted it.
 */
export interface Compact {
  readonly type: "compact";
  readonly lastIncludedIndex: number;
  readonly data: string;
}

/** The parameters of a cluster. */
export interface RaftLogParameters {
  /** The initial voters: processes of the cluster, each once. `null` means all of them. */
  readonly voters: readonly ProcessId[] | null;
  /**
   * How the voters may change: not at all (`fixed`), to any others by joint consensus (`joint`,
   * section 6), or by one process at a time (`single`, Ongaro's thesis, section 4.1).
   */
  readonly membership: "fixed" | "joint" | "single";
  /** Whether a leader begins its term with an empty entry (section 8). Otherwise it waits for a client. */
  readonly emptyEntry: boolean;
  /**
   * The initial logs, by process. A log that is not named is empty. All processes have seen the
   * last term in any of them.
   */
  readonly logs: Readonly<Record<ProcessId, readonly Entry[]>>;
  /** The most entries in one message: an integer from 1, and 64 by default. */
  readonly maxEntries?: number;
}

/** The vocabulary of Raft with its log. */
export interface RaftLog extends Vocabulary {
  readonly State: RaftLogState;
  readonly Message: RaftLogMessage;
  readonly Timer: "election" | "heartbeat";
  readonly Request: RaftLogRequest;
  readonly Durable: RaftLogDurable;
  readonly Parameters: RaftLogParameters;
}
