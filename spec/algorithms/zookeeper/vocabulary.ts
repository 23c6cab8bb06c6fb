import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** A transaction id: the epoch in which the transaction was created, and its number in this epoch. */
export interface Zxid {
  /** An integer from 0. */
  readonly epoch: number;
  /** An integer from 1, or 0 if there is no transaction. */
  readonly counter: number;
}

/** The position of an empty log. */
export const noTransaction: Zxid = { epoch: 0, counter: 0 };

/** The durable state of a process. */
export interface ZookeeperDurable {
  /** The latest epoch that it promised to a leader: an integer from 0. */
  readonly acceptedEpoch: number;
  /** The latest epoch whose leader's log it has: an integer from 0 to `acceptedEpoch`. */
  readonly currentEpoch: number;
  /** The last transaction of its log. */
  readonly zxid: Zxid;
}

/** A vote: the proposed leader, and how recent its log is. */
export interface ZookeeperVote {
  readonly leader: ProcessId;
  readonly zxid: Zxid;
  /** The current epoch of the proposed leader. Once a quorum has accepted its own epoch, that epoch. */
  readonly peerEpoch: number;
}

/** The common state of every process, in any role. */
interface Elector extends ZookeeperDurable {
  /** The election's number, which ZooKeeper calls the election epoch: an integer from 0. It is not durable. */
  readonly round: number;
  readonly vote: ZookeeperVote;
}

/** The answer of a process that follows or leads to one that looks for a leader. */
export interface Settled {
  readonly process: ProcessId;
  readonly leader: ProcessId;
  readonly peerEpoch: number;
}

/** The state of a process. */
export type ZookeeperState = ZookeeperLooking | ZookeeperFollowing | ZookeeperLeading;

/** Looks for a leader. */
export interface ZookeeperLooking extends Elector {
  readonly role: "looking";
  /** The processes that have the same vote in this round, itself included, in ascending order. */
  readonly supporters: readonly ProcessId[];
  /** Processes that follow or lead, in ascending order. */
  readonly settled: readonly Settled[];
}

/** Follows the process that it voted for. */
export interface ZookeeperFollowing extends Elector {
  readonly role: "following";
  /** Whether the leader has said that a quorum accepted its epoch, which is then the accepted epoch of this process. */
  readonly joined: boolean;
}

/** Was elected, and leads as soon as a quorum has its epoch and its log. */
export interface ZookeeperLeading extends Elector {
  readonly role: "leading";
  /**
   * - `connecting`: it waits for a quorum of followers
   * - `proposing`: it has asked them to accept its epoch
   * - `synchronizing`: a quorum has accepted the epoch, and it waits until a quorum has its log
   * - `established`: it leads
   */
  readonly phase: "connecting" | "proposing" | "synchronizing" | "established";
  /** An integer from 1, later than any that the quorum accepted before. */
  readonly epoch: number;
  /**
   * The processes that connected, accepted the epoch, or answered the last heartbeat, depending on
   * the phase. Itself included, in ascending order.
   */
  readonly followers: readonly ProcessId[];
}

/** The messages between processes. */
export type ZookeeperMessage = Notification | FollowerInfo | LeaderInfo | AckEpoch | NewLeader | Ack;

/** A vote. Processes that look for a leader send it, and others send theirs as an answer. */
export interface Notification {
  readonly type: "notification";
  /** The sender's role. */
  readonly state: ZookeeperState["role"];
  readonly round: number;
  readonly vote: ZookeeperVote;
}

/** A follower connects to its leader. */
export interface FollowerInfo {
  readonly type: "followerInfo";
  readonly acceptedEpoch: number;
}

/** An elected leader proposes its epoch. */
export interface LeaderInfo {
  readonly type: "leaderInfo";
  readonly epoch: number;
}

/** A follower accepts an epoch. It accepts each epoch only once. */
export interface AckEpoch {
  readonly type: "ackEpoch";
  readonly epoch: number;
  readonly currentEpoch: number;
  readonly zxid: Zxid;
}

/** A quorum has accepted the epoch; repeated as a heartbeat. */
export interface NewLeader {
  readonly type: "newLeader";
  readonly epoch: number;
  /** The last transaction of the leader's log when a quorum had accepted the epoch. */
  readonly zxid: Zxid;
}

/** Answers NewLeader: the follower has the leader's log. */
export interface Ack {
  readonly type: "ack";
  readonly epoch: number;
}

/**
 * The host reports the last transaction of this process's log.
 *
 * @remarks
 * A follower makes its log equal to the leader's: it appends missing transactions, and removes
 * those that the leader lacks. Once it has all transactions that the leader began with, the
 * leader's epoch becomes its current epoch. A leader does not lead until a quorum has reached this
 * point.
 */
export interface Logged {
  readonly type: "logged";
  readonly zxid: Zxid;
}

/** The parameters of a cluster. */
export interface ZookeeperParameters {
  /** The last transaction of each initial log, by process. A log that is not named is empty. */
  readonly log: Readonly<Record<ProcessId, Zxid>>;
}

/** The vocabulary of ZooKeeper's fast leader election. */
export interface Zookeeper extends Vocabulary {
  readonly State: ZookeeperState;
  readonly Message: ZookeeperMessage;
  /**
   * - `repeat`: when notifications, FollowerInfo or heartbeats are sent again
   * - `finalize`: how long a quorum's vote must stay unchallenged
   * - `patience`: how long a follower waits for its leader, and a leader for a quorum
   */
  readonly Timer: "notification" | "finalize" | "heartbeat" | "patience";
  readonly Request: Logged;
  readonly Durable: ZookeeperDurable;
  readonly Parameters: ZookeeperParameters;
}
