import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/**
 * The state of a process.
 *
 * @remarks
 * Each role has exactly one timer: `answer` for a candidate, `coordinator` for a deferring process,
 * `silence` for a follower, and `heartbeat` for a leader.
 */
export type BullyState = BullyCandidate | BullyDeferring | BullyFollower | BullyLeader;

/** Holds an election: has asked all higher processes, and waits for an Answer. */
export interface BullyCandidate {
  readonly role: "candidate";
}

/** Got an answer from a higher process, and waits for the result of that one's election. */
export interface BullyDeferring {
  readonly role: "deferring";
}

/** Has accepted a coordinator, and monitors it. */
export interface BullyFollower {
  readonly role: "follower";
  readonly leader: ProcessId;
}

/** Is the coordinator. */
export interface BullyLeader {
  readonly role: "leader";
}

/** Election: "I hold an election." Answer: "I am up, and outrank you." Coordinator: "I lead." */
export type BullyMessage =
  | { readonly type: "Election" }
  | { readonly type: "Answer" }
  | { readonly type: "Coordinator" };

/** The vocabulary of the Bully algorithm. */
export interface Bully extends Vocabulary {
  readonly State: BullyState;
  readonly Message: BullyMessage;
  readonly Timer: "answer" | "coordinator" | "silence" | "heartbeat";
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}
