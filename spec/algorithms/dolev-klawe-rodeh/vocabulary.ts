import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The vocabulary of the algorithm of Dolev, Klawe and Rodeh. */
export interface DolevKlaweRodeh extends Vocabulary {
  readonly State: DolevKlaweRodehState;
  readonly Message: DolevKlaweRodehMessage;
  readonly Timer: never;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** The state of a process. */
export type DolevKlaweRodehState =
  | {
      /** It has the value `maximum`. `left` is the value of the previous active process, once it is known. */
      readonly role: "active";
      readonly maximum: ProcessId;
      readonly left: ProcessId | null;
    }
  | {
      /** It has no value, and forwards all messages. */
      readonly role: "passive";
    }
  | {
      /** It knows which process is elected. */
      readonly role: "following";
      readonly leader: ProcessId;
    }
  | {
      /** It knows that its own id is the highest. */
      readonly role: "elected";
    };

/** The messages along the ring. */
export type DolevKlaweRodehMessage =
  | {
      /** The paper's M1: the value of an active process, for the next active one. */
      readonly type: "M1";
      readonly value: ProcessId;
    }
  | {
      /** The paper's M2: the value of the active process before the sender. */
      readonly type: "M2";
      readonly value: ProcessId;
    }
  | {
      /** The announcement of the highest id. */
      readonly type: "elected";
      readonly leader: ProcessId;
    };
