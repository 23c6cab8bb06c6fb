import type { Refusal } from "../interpreter.ts";
import type { ConnectionRefusal } from "./connection.ts";

/** The counters of a process since it was created. */
export interface Counters {
  /** Messages that were passed to the network. */
  readonly sent: number;
  /** Messages that reached the interpreter. */
  readonly received: number;
  /**
   * Messages that were dropped: a queue was full, or they had waited too long, or they were for an
   * earlier incarnation.
   */
  readonly dropped: number;
  readonly writes: number;
  /** Frames and messages that were refused without any effect, by reason. */
  readonly refused: Readonly<Partial<Record<ElectorRefusal, number>>>;
}

/** Why an incoming frame or message was refused. */
export type ElectorRefusal = ConnectionRefusal | Refusal | "not a message" | "too busy";

/** The counters of one process. */
export class Count {
  sent = 0;
  received = 0;
  writes = 0;
  readonly #refused: Partial<Record<ElectorRefusal, number>> = {};

  /** Counts a refusal. Returns whether it is the first for this reason. */
  refuse(why: ElectorRefusal): boolean {
    const count = (this.#refused[why] ?? 0) + 1;
    this.#refused[why] = count;
    return count === 1;
  }

  /** All counters, with the messages that the network has dropped. */
  all(dropped: number): Counters {
    const { sent, received, writes } = this;
    return { sent, received, dropped, writes, refused: { ...this.#refused } };
  }
}
