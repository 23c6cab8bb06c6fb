import type { Vocabulary } from "../../vocabulary.ts";

/**
 * The vocabulary of Itai and Rodeh's algorithm.
 *
 * @remarks
 * The ring is anonymous: no state and no message contains the name of a process. Processes are
 * distinguished only by the identities that they have drawn, and by the number of hops of a
 * message.
 */
export interface ItaiRodeh extends Vocabulary {
  readonly State: ItaiRodehState;
  readonly Message: ItaiRodehMessage;
  readonly Timer: `identity ${number}`;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: ItaiRodehParameters;
}

/** The state of a process. */
export type ItaiRodehState =
  | {
      /** It is drawing an identity. `kept` are messages of this round that arrived too early. */
      readonly role: "drawing";
      readonly round: number;
      readonly kept: readonly IdentityMessage[];
    }
  | {
      /** Its identity is travelling round the ring. */
      readonly role: "active";
      readonly round: number;
      readonly identity: number;
    }
  | {
      /** It has received a later round or a higher identity, and does not know which process is elected. */
      readonly role: "passive";
    }
  | {
      /** It knows how many places before it in the ring the elected process is. */
      readonly role: "following";
      readonly distance: number;
    }
  | {
      /** Its identity has returned, and was unique. */
      readonly role: "elected";
    };

/** The messages along the ring. */
export type ItaiRodehMessage =
  | IdentityMessage
  | {
      /** A process is elected. It is `hops` places before the receiver. */
      readonly type: "elected";
      readonly hops: number;
    };

/** The identity of an active process. */
export interface IdentityMessage {
  readonly type: "identity";
  readonly identity: number;
  readonly round: number;
  /** The number of places that it has travelled. If this is the size of the ring, it is back at its process. */
  readonly hops: number;
  /** Whether it has passed no other process with the same round and identity. */
  readonly unique: boolean;
}

/** The parameters of an election. */
export interface ItaiRodehParameters {
  /** The number of identities to draw from, 1, 2, ...: an integer of at least 2. */
  readonly identities: number;
  /** Whether rounds are numbered, so that identities of earlier rounds can be recognized. */
  readonly rounds: boolean;
  /** The number of processes that are missing from the size that all processes know. The algorithm requires 0. */
  readonly uncounted: number;
}
