import type { Vocabulary } from "../../vocabulary.ts";
import type { Synod, SynodMessage, SynodParameters, SynodState } from "../synod/vocabulary.ts";

/**
 * The state of a process: its epoch, and its state in the synod that decides on this epoch.
 *
 * @remarks
 * The process leads its epoch if it has learned that it is the chosen value. It keeps nothing about
 * earlier epochs and no longer answers there. An acceptor may stop answering at any time.
 */
export interface PaxosState {
  /** The latest epoch that the process has seen: an integer from 1. */
  readonly epoch: number;
  readonly synod: SynodState;
}

/** The durable state of a process: its epoch, and the durable state of the synod that decides on it. */
export interface PaxosDurable {
  readonly epoch: number;
  readonly synod: Synod["Durable"];
}

/**
 * A message of the synod that decides on an epoch. If a process sends `chosen` with its own name,
 * it is a leader's heartbeat.
 */
export type PaxosMessage = SynodMessage & {
  readonly epoch: number;
};

/** The vocabulary of election by Paxos. */
export interface Paxos extends Vocabulary {
  readonly State: PaxosState;
  readonly Message: PaxosMessage;
  /** `proposal` as in the synod; `silence` in a follower, `heartbeat` in a leader. */
  readonly Timer: Synod["Timer"] | "silence" | "heartbeat";
  readonly Request: never;
  readonly Durable: PaxosDurable;
  readonly Parameters: SynodParameters;
}
