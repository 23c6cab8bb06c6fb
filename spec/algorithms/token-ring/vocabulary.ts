import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The vocabulary of the token ring. */
export interface TokenRing extends Vocabulary {
  readonly State: TokenRingState;
  readonly Message: TokenRingMessage;
  readonly Timer: TokenRingTimer;
  readonly Request: never;
  /** The highest generation that the process has seen. */
  readonly Durable: number;
  readonly Parameters: TokenRingParameters;
}

/** The state of a process. `generation` is the highest that it has seen, from 0. Without generations it is always 0. */
export type TokenRingState =
  | {
      /** It has started, and does not know a leader yet. */
      readonly role: "waiting";
      readonly generation: number;
    }
  | {
      /** It has made the token of `generation` and sent it to the process `to`, and waits until that process leads. */
      readonly role: "passing";
      readonly generation: number;
      readonly to: ProcessId;
    }
  | {
      /** It has heard from the leader of `generation`. */
      readonly role: "following";
      readonly generation: number;
      readonly leader: ProcessId;
    }
  | {
      /** It has received the token of `generation` first, so it leads. */
      readonly role: "leading";
      readonly generation: number;
    };

/** The messages between processes. */
export type TokenRingMessage =
  | {
      /** The token: a process that receives it leads. */
      readonly type: "token";
      readonly generation: number;
    }
  | {
      /** The sender leads. It repeats this as long as it leads. */
      readonly type: "heartbeat";
      readonly generation: number;
    };

/**
 * The timers. A process has at most one at a time.
 *
 * | timer | meaning |
 * |---|---|
 * | `heartbeat` | Leader: until its next heartbeat. |
 * | `acknowledgement` | Maker of a token: how long it waits for the receiver to lead. |
 * | `silence ${number}` | All others: how long they wait for the leader, which is this number of places before them in the ring. |
 */
export type TokenRingTimer = "heartbeat" | "acknowledgement" | `silence ${number}`;

/** The mechanisms of the ring against lost tokens and crashed processes. */
export interface TokenRingParameters {
  /** Tokens have numbers that belong to their makers, and older tokens are ignored. */
  readonly generations: boolean;
  /** The maker of a token skips a process that does not take it. */
  readonly skip: boolean;
  /** All processes watch the leader and can replace the token, not only the leader's successor. */
  readonly regenerate: boolean;
}
