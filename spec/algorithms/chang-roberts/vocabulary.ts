import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The vocabulary of Chang and Roberts' algorithm. */
export interface ChangRoberts extends Vocabulary {
  readonly State: ChangRobertsState;
  readonly Message: ChangRobertsMessage;
  readonly Timer: never;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: ChangRobertsParameters;
}

/** The state of a process. */
export type ChangRobertsState =
  | {
      /** It takes part, and has not seen a higher id. */
      readonly role: "candidate";
    }
  | {
      /** It has seen a higher id, or never took part, and does not know who is elected. */
      readonly role: "lost";
    }
  | {
      /** It knows which process is elected. */
      readonly role: "following";
      readonly leader: ProcessId;
    }
  | {
      /** Its own id has returned. */
      readonly role: "elected";
    };

/** The messages along the ring. */
export type ChangRobertsMessage =
  | {
      /** The id of a candidate, on its way round the ring. */
      readonly type: "id";
      readonly id: ProcessId;
    }
  | {
      /** The announcement of the elected process. */
      readonly type: "elected";
      readonly leader: ProcessId;
    };

/** The parameters of an election. */
export interface ChangRobertsParameters {
  /** The processes that start the election independently: the candidates. `null` means all of them. */
  readonly initiators: readonly ProcessId[] | null;
  /** Whether the elected process announces itself. Otherwise the others know only that they have lost. */
  readonly announce: boolean;
}
