import type { ProcessId, Vocabulary } from "../../vocabulary.ts";

/** The vocabulary of Hirschberg and Sinclair's algorithm. */
export interface HirschbergSinclair extends Vocabulary {
  readonly State: HirschbergSinclairState;
  readonly Message: HirschbergSinclairMessage;
  readonly Timer: never;
  readonly Request: never;
  readonly Durable: null;
  readonly Parameters: null;
}

/** The direction of a message: `forward` from each process to its successor, `backward` to its predecessor. */
export type Direction = "forward" | "backward";

/** The state of a process. */
export type HirschbergSinclairState =
  | {
      /**
       * It has sent its value `maxnum` places in both directions. `replied` is the direction in which
       * the first reply travelled. `maxnum` is a power of two.
       */
      readonly role: "candidate";
      readonly maxnum: number;
      readonly replied: Direction | null;
    }
  | {
      /** It has received a higher value, and does not know which process is elected. */
      readonly role: "lost";
    }
  | {
      /** It knows which process is elected. */
      readonly role: "following";
      readonly leader: ProcessId;
    }
  | {
      /** Its own value has returned from all the way round. */
      readonly role: "won";
    };

/** The messages along the ring. */
export type HirschbergSinclairMessage =
  | {
      /** The value of a candidate, which has travelled `num` places and turns back after `maxnum`. */
      readonly type: "from";
      readonly value: ProcessId;
      readonly num: number;
      readonly maxnum: number;
      readonly direction: Direction;
    }
  | {
      /** A reply to the process with this value: no process within `maxnum` places is higher. */
      readonly type: "ok";
      readonly value: ProcessId;
      readonly maxnum: number;
      readonly direction: Direction;
    }
  | {
      /** A reply to the process with this value: another process is higher. */
      readonly type: "no";
      readonly value: ProcessId;
      readonly direction: Direction;
    }
  | {
      /** The announcement of the elected process. */
      readonly type: "elected";
      readonly leader: ProcessId;
    };
