import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/**
 * The number of an election: k·n + i for the k-th election of the process at position i of n (from
 * 0).
 *
 * @remarks
 * So two processes never use the same number, and a process never uses a number twice, as long as
 * its disk keeps `held`.
 */
export type ElectionNumber = number;

/** The state of a process. In each role it knows how many elections it has held: an integer of at least 0. */
export type StollerState = StollerElec1 | StollerElec2 | StollerWait | StollerFollower | StollerLeader;

/** First stage of its election: has asked all higher processes whether they are up. */
export interface StollerElec1 {
  readonly role: "elec1";
  readonly held: number;
}

/** Second stage of its election: halts the lower processes one after the other, from the highest to the lowest. */
export interface StollerElec2 {
  readonly role: "elec2";
  readonly held: number;
  /** The process whose answer to Halt it waits for. */
  readonly pending: ProcessId;
  /** The processes that have acknowledged, in the order of their answers. */
  readonly acks: readonly ProcessId[];
}

/** Leaves the election to another process. */
export interface StollerWait {
  readonly role: "wait";
  readonly held: number;
  readonly awaited: ProcessId;
  /** The election for which it was halted, or `null` if it knows only that a higher process is up. */
  readonly election: ElectionNumber | null;
}

/** Follows the winner of an election in which it was halted: the paper's Norm, with another process as ldr. */
export interface StollerFollower {
  readonly role: "follower";
  readonly held: number;
  readonly leader: ProcessId;
  readonly election: ElectionNumber;
}

/** Has won the last election that it held: the paper's Norm, with itself as ldr. */
export interface StollerLeader {
  readonly role: "leader";
  readonly held: number;
}

/**
 * The messages between processes.
 *
 * - AreYouUp and Up: the first stage.
 * - Halt, Ack and Rej: the second stage.
 * - Leader: "you have a leader".
 * - NormQ: "are you normal, and do you follow me?" It is also the leader's heartbeat.
 * - NotNorm: "no".
 */
export type StollerMessage =
  | { readonly type: "AreYouUp" }
  | { readonly type: "Up" }
  | {
      readonly type: "Halt" | "Ack" | "Rej" | "Leader" | "NormQ" | "NotNorm";
      readonly election: ElectionNumber;
    };

/** The vocabulary of Stoller's Bully. */
export interface Stoller extends Vocabulary {
  readonly State: StollerState;
  readonly Message: StollerMessage;
  readonly Timer: "answer" | "coordinator" | "silence" | "heartbeat";
  readonly Request: never;
  /** The number of elections that the process has held. */
  readonly Durable: number;
  readonly Parameters: null;
}
