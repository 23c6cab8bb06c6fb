/**
 * A leader of Paxos finds its lead on its disk when it restarts, even if it has a successor by then. The host does not
 * report that lead until enough processes have shown that they know no later epoch. The algorithm runs as always.
 */
import type { Leadership } from "../../spec/protocol.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import { meetsEveryQuorum, type Voting } from "./voting.ts";

export class Revival {
  readonly #self: ProcessId;
  readonly #voting: Voting;
  /** The epoch of each process that this boot has met. */
  readonly #met: Map<ProcessId, number> = new Map();
  /** The stored lead, until it is confirmed or over. */
  #doubted: Leadership | null = null;

  constructor(self: ProcessId, voting: Voting) {
    this.#self = self;
    this.#voting = voting;
  }

  get isInDoubt(): boolean {
    return this.#doubted !== null;
  }

  /** The process starts with this leader from its disk. */
  start(stored: Leadership): void {
    this.#doubted = stored.leader === this.#self ? stored : null;
  }

  meet(other: ProcessId, epoch: number): void {
    this.#met.set(other, epoch);
  }

  /** What the program is to know of the leader that the algorithm names. */
  judge(leadership: Leadership): Leadership {
    if (this.#doubted === null) return leadership;
    const { epoch = 0 } = leadership;
    const hasMetEnough = meetsEveryQuorum(this.#voting, (process) => process === this.#self || this.#met.has(process));
    const isConfirmed = hasMetEnough && Math.max(...this.#met.values()) <= epoch;
    if (epoch === this.#doubted.epoch && !isConfirmed) return { leader: null, epoch };
    this.#doubted = null;
    return leadership;
  }

  /** The lead that was held back, once the others have confirmed it; otherwise `null`. */
  confirm(told: Leadership): Leadership | null {
    const doubted = this.#doubted;
    if (doubted === null || told.epoch !== doubted.epoch) return null;
    return this.judge(doubted).leader === null ? null : doubted;
  }

  stop(): void {
    this.#met.clear();
    this.#doubted = null;
  }
}
