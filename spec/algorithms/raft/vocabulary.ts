import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The position of the last entry of a log. */
export interface LogPosition {
  /** The term in which the entry was made: an integer from 0. */
  readonly term: number;
  /** Its index in the log: an integer from 1, or 0 if there is no entry. */
  readonly index: number;
}

/** The position of an empty log. */
export const emptyLog: LogPosition = { term: 0, index: 0 };

/** The durable state of every process, in any role. */
export interface RaftDurable {
  /** The latest term that the process has seen: an integer from 0. */
  readonly term: number;
  /** The process that it voted for in that term, or `null`. */
  readonly votedFor: ProcessId | null;
  /** The end of its log. */
  readonly log: LogPosition;
}

/** The state of a process (figure 4). */
export type RaftState = RaftFollower | RaftCandidate | RaftLeader;

/** Answers candidates and leaders, and requests nothing itself. */
export interface RaftFollower extends RaftDurable {
  readonly role: "follower";
  /** The leader of its term, or `null` if it knows none. */
  readonly leader: ProcessId | null;
}

/** Stands for election in its term, and has voted for itself. */
export interface RaftCandidate extends RaftDurable {
  readonly role: "candidate";
  /** The processes that voted for it in this term, itself included, in ascending order. */
  readonly votes: readonly ProcessId[];
}

/** Was elected in its term, and has voted for itself. */
export interface RaftLeader extends RaftDurable {
  readonly role: "leader";
}

/** The two remote procedure calls of the paper (figure 2) and their results. */
export type RaftMessage = RequestVote | RequestVoteResponse | AppendEntries | AppendEntriesResponse;

/** Asks for a vote. */
export interface RequestVote {
  readonly type: "RequestVote";
  /** The candidate's term. */
  readonly term: number;
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

/** Answers RequestVote. */
export interface RequestVoteResponse {
  readonly type: "RequestVoteResponse";
  /** The voter's term. If it is later, the candidate is outdated. */
  readonly term: number;
  readonly voteGranted: boolean;
}

/** The heartbeat of a leader: an AppendEntries without entries. */
export interface AppendEntries {
  readonly type: "AppendEntries";
  /** The leader's term. */
  readonly term: number;
}

/** Answers AppendEntries. */
export interface AppendEntriesResponse {
  readonly type: "AppendEntriesResponse";
  /** The receiver's term. If it is later, the leader is outdated. */
  readonly term: number;
}

/** The host reports the new end of this process's log. */
export interface Appended {
  readonly type: "appended";
  /** The term of the last entry: an integer from 0 to the term of the process. */
  readonly lastLogTerm: number;
  /** The index of the last entry: an integer from 0. */
  readonly lastLogIndex: number;
}

/** The parameters of a cluster. */
export interface RaftParameters {
  /** The initial ends of the logs, by process. A log that is not named is empty. */
  readonly log: Readonly<Record<ProcessId, LogPosition>>;
}

/** The vocabulary of Raft's election. */
export interface Raft extends Vocabulary {
  readonly State: RaftState;
  readonly Message: RaftMessage;
  readonly Timer: "election" | "heartbeat";
  readonly Request: Appended;
  readonly Durable: RaftDurable;
  readonly Parameters: RaftParameters;
}

/**
 * Whether a log that ends at `log` is at least as up to date as one that ends at `other` (section
 * 5.4.1).
 *
 * @remarks
 * If the terms of the last entries differ, the log with the later term is more up to date.
 * Otherwise the longer log is.
 */
export function isUpToDate(log: LogPosition, other: LogPosition): boolean {
  return log.term === other.term ? log.index >= other.index : log.term > other.term;
}
