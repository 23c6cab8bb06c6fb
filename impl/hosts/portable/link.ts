import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Connection } from "./connection.ts";

/** A message that waits for a connection. */
interface Waiting {
  readonly toIncarnation: number | null;
  readonly text: string;
  readonly since: number;
}

/** The limits of the queue for a connection. */
export interface Patience {
  /** The maximum number of messages. If there are more, the oldest is dropped. */
  readonly most: number;
  /** The longest time that a message may wait, in milliseconds. Older messages may be outdated. */
  readonly mostMs: number;
}

/**
 * The shortest and the longest time before a broken connection is replaced, in milliseconds. It
 * doubles after each attempt.
 */
export interface Retry {
  /** Whether the first attempt waits, too. */
  readonly waitsAtFirst: boolean;
  readonly leastMs: number;
  readonly mostMs: number;
}

/**
 * The only connection to another process. It is replaced when it breaks, and has a bounded queue
 * for messages that cannot be sent at once.
 */
export class Link {
  readonly other: ProcessId;
  /**
   * The number of messages that were dropped because the queue was full, or because they were for
   * an earlier incarnation.
   */
  dropped = 0;
  /** Whether an attempt to connect has succeeded or failed since `open`. */
  isTried = false;
  readonly #dial: () => void;
  readonly #retry: Retry;
  readonly #patience: Patience;
  #queue: Waiting[] = [];
  #connection: Connection | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #delayMs: number;
  #isOpen = false;
  #canWrite = true;

  /** @param dial - opens a connection, unless only the other process does this */
  constructor(other: ProcessId, dial: () => void, retry: Retry, patience: Patience) {
    this.other = other;
    this.#dial = dial;
    this.#retry = retry;
    this.#patience = patience;
    this.#delayMs = retry.leastMs;
  }

  /** The current connection; `null` if there is none. */
  get connection(): Connection | null {
    return this.#connection;
  }

  open(): void {
    this.#isOpen = true;
    this.#delayMs = this.#retry.leastMs;
    this.isTried = false;
    if (this.#retry.waitsAtFirst) this.#dialLater();
    else this.#dial();
  }

  /** Closes the connection, if any, and opens no other one until `open` is called. */
  close(): void {
    this.#isOpen = false;
    this.#queue = [];
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#connection?.close();
  }

  /** The other end of a new connection has identified itself. The connection replaces an older one. */
  adopt(connection: Connection, incarnation: number): void {
    const older = this.#connection;
    this.#connection = connection;
    this.isTried = true;
    this.#canWrite = true;
    older?.close();
    this.#delayMs = this.#retry.leastMs;
    const oldest = performance.now() - this.#patience.mostMs;
    const kept = this.#queue.filter(
      ({ toIncarnation, since }) => since >= oldest && (toIncarnation === null || toIncarnation === incarnation),
    );
    this.dropped += this.#queue.length - kept.length;
    this.#queue = kept;
    this.flush();
  }

  /** A connection has ended, or could not be opened. Tries another one, unless there is one. */
  lost(connection: Connection): void {
    if (this.#connection !== null && connection !== this.#connection) return;
    this.#connection = null;
    this.isTried = true;
    this.#dialLater();
  }

  #dialLater(): void {
    if (!this.#isOpen || this.#timer !== null) return;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      if (this.#isOpen && this.#connection === null) this.#dial();
    }, this.#delayMs);
    this.#delayMs = Math.min(this.#retry.mostMs, 2 * this.#delayMs);
  }

  send(toIncarnation: number | null, text: string): void {
    if (!this.#isOpen) return;
    if (this.#queue.length === this.#patience.most) {
      this.#queue.shift();
      this.dropped += 1;
    }
    this.#queue.push({ toIncarnation, text, since: performance.now() });
    this.flush();
  }

  /** Sends waiting messages as long as the connection accepts them. */
  flush(): void {
    while (this.#connection !== null && this.#canWrite) {
      const next = this.#queue.shift();
      if (next === undefined) return;
      this.#canWrite = this.#connection.write(next.text);
    }
  }

  /** The connection accepts data again. */
  drained(): void {
    this.#canWrite = true;
    this.flush();
  }
}
