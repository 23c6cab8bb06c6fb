/**
 * Measures whether the other end of a connection is alive, and the maximum age of its messages. No
 * shared clock is needed.
 *
 * Each end sends a pulse every beat. It contains its own time, and the last time that it received
 * from the other end. Frames arrive in order. So every frame after a pulse was sent later than the
 * moment, by our own clock, that the pulse returns.
 */
export interface Beat {
  /** The time of the sender, in milliseconds since its end of the connection began. */
  readonly at: number;
  /** The last time of the receiver that the sender has received; 0 if there is none. */
  readonly echo: number;
}

export class Pulse {
  readonly #begun = performance.now();
  #heardAt = 0;
  #echo = 0;
  #theirs = 0;
  #last = 0;

  /** The next pulse. No two pulses have the same time. */
  beat(): Beat {
    this.#last = Math.max(this.#now(), this.#last + 1);
    return { at: this.#last, echo: this.#theirs };
  }

  /** Any frame has arrived. */
  heard(): void {
    this.#heardAt = this.#now();
  }

  /** A pulse arrived. */
  take({ at, echo }: Beat): void {
    this.#theirs = at;
    // The first pulse of the other end has not heard ours yet.
    this.#echo = Math.max(this.#echo, echo);
  }

  /** Whether the other end has sent something after it received our time `at`. */
  hasAnswered(at: number): boolean {
    return this.#echo >= at;
  }

  /** How long no frame has arrived, in milliseconds. */
  get silenceMs(): number {
    return this.#now() - this.#heardAt;
  }

  /** The maximum age of a frame that arrives now, in milliseconds. */
  get ageMs(): number {
    return this.#now() - this.#echo;
  }

  #now(): number {
    return Math.ceil(performance.now() - this.#begun);
  }
}

/** Parses a pulse from the content of its frame; `null` if it is invalid. */
export function beatOf(content: unknown): Beat | null {
  if (!Array.isArray(content) || content.length !== 2) return null;
  const [at, echo] = content as readonly unknown[];
  const isTime = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;
  return isTime(at) && isTime(echo) ? { at, echo } : null;
}

/** What a process tells the others in each pulse. */
export interface News {
  /** Whether it has a reign. */
  readonly reigns: boolean;
  /** Whether its `mayLead` is false. It is sent as the highest epoch 1, which Raft ignores. */
  readonly abstains: boolean;
  /** See `highest epoch` in `HostNeed`, and `Skips`; 0 if the algorithm does not need it. */
  readonly highestEpoch: number;
}

/** The news as one number; `null` if there are none. */
export function formatNews({ reigns, abstains, highestEpoch }: News): number | null {
  if (abstains) return -1;
  // A frame only takes safe integers, so the sign carries the reign.
  return reigns ? highestEpoch || 1 : -highestEpoch || null;
}

export function parseNews(number: number | null): News {
  const size = Math.abs(number ?? 0);
  return { reigns: number !== null && number > 0, abstains: number === -1, highestEpoch: number === 1 ? 0 : size };
}
