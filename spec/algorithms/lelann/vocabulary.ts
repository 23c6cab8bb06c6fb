import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The vocabulary of Le Lann's algorithm. */
export interface LeLann extends Vocabulary {
  readonly State: LeLannState;
  readonly Message: LeLannMessage;
  readonly Timer: never;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** The state of a process. */
export type LeLannState =
  | {
      /** Its own id has not returned yet. `highest` is the highest id that it knows, its own included. */
      readonly role: "collecting";
      readonly highest: ProcessId;
    }
  | {
      /** It knows all ids, and another one is the highest. */
      readonly role: "following";
      readonly leader: ProcessId;
    }
  | {
      /** It knows all ids, and its own is the highest. */
      readonly role: "elected";
    };

/** The message along the ring: the id of a process, which travels all the way round. */
export interface LeLannMessage {
  readonly type: "id";
  readonly id: ProcessId;
}
