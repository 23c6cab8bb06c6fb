import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/**
 * A ballot as one integer: its number times the number of processes, plus the rank of its process.
 *
 * @remarks
 * So ballots are ordered by number, then by priority, then by the name of the process, and no two
 * processes have the same ballot. Numbers begin with 1, ranks with 0.
 */
export type Ballot = number;

/** The content of a heartbeat, which a process sends to all others in each round. */
export interface Heartbeat {
  /** The ballot of the leader that it follows; its own if it stands for election or leads. */
  readonly ballot: Ballot;
  /** Whether the ballot is its own, and it wants to lead in it. */
  readonly stands: boolean;
  /** Whether it knows of a process that can lead. Unhappy processes want an election. */
  readonly happy: boolean;
}

/** The state of a process. */
export interface OmniPaxosState {
  /** A candidate stands for election in its own ballot. A leader was elected in its own ballot. */
  readonly role: "follower" | "candidate" | "leader";
  /** The ballot in its heartbeats. It never decreases. */
  readonly ballot: Ballot;
  /** Whether it knows of a process that can lead. This is decided at the end of each round. */
  readonly happy: boolean;
  /** The last heartbeat of each process that was heard in this round or in the one before, by name. */
  readonly heard: readonly Heard[];
}

/** A heartbeat that arrived. */
export interface Heard extends Heartbeat {
  readonly from: ProcessId;
  /** Whether it arrived in this round. */
  readonly isNew: boolean;
}

/** A heartbeat in flight. */
export interface OmniPaxosMessage extends Heartbeat {
  readonly type: "Heartbeat";
}

/** The parameters of a cluster. */
export interface OmniPaxosParameters {
  /**
   * Which process is preferred if several stand at once, by process: an integer, the highest wins.
   * The default is 0.
   */
  readonly priority: Readonly<Record<ProcessId, number>>;
}

/** The vocabulary of Omni-Paxos' ballot leader election. */
export interface OmniPaxos extends Vocabulary {
  readonly State: OmniPaxosState;
  readonly Message: OmniPaxosMessage;
  /** `heartbeat` runs to the middle of a round, `round` to its end. */
  readonly Timer: "heartbeat" | "round";
  readonly Request: never;
  /** The ballot, which is a promise to follow no lower one. */
  readonly Durable: Ballot;
  readonly Parameters: OmniPaxosParameters;
}
