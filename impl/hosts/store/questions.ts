/** The requests of one process for the record of one election. They notice if that record is lost. */
import { HostError } from "../portable/error.ts";
import { hostTime } from "../portable/time.ts";
import { type Listeners, Requests } from "./requests.ts";
import type { ElectionRecord, Store, StoredRecord } from "./store.ts";

/**
 * The most requests of an election that wait at a time. It asks once in a tick, so it has one request in flight, and
 * repeats that if a tick passes without an answer. Without the repetition, one silent connection would end a reign.
 */
const mostWaiting = 2;

/** The milliseconds until the next tick begins. All elections of a process with this tick agree on it. */
export function measureToBeat(tickMs: number): number {
  return tickMs - (hostTime.steadyMs() % tickMs);
}

/** The likely reason why nobody leads, and the remedy. */
export function explainVacancy(failure: string | null): string {
  return failure === null
    ? "the store answers reads, but writes fail or come too late\nCheck that this process may write, and that the store is no replica; or raise tickMs."
    : `the store fails with ${failure}\nCheck that the store runs, and that this process can reach it and may write.`;
}

export class Questions extends Requests {
  readonly #election: string;
  /** The epoch of the record in the last answer, and the highest one before it went back; `null` if there is none. */
  #epoch: number | null = null;
  #lostEpoch: number | null = null;

  constructor(store: Store, election: string, tickMs: number, listeners: Listeners) {
    super(store, tickMs, mostWaiting, listeners);
    this.#election = election;
  }

  /** Whether the record was deleted or has gone back, and has not yet passed the epoch that it had. */
  get hasGoneBack(): boolean {
    return this.#lostEpoch !== null;
  }

  /** Reads the record. Returns `undefined` if there was no answer. */
  async read(): Promise<StoredRecord | null | undefined> {
    // Answers may overtake each other, so only what was known before the request counts.
    const before = this.#epoch;
    const record = await this.readRecord(this.#election);
    if (record === undefined) return undefined;
    if (before !== null && (record === null || record.epoch < before)) this.#noteLoss(before, record?.epoch ?? null);
    else if (record !== null) this.#noteEpoch(record.epoch);
    return record;
  }

  /**
   * Writes the record over a version. Returns the new version, `null` if it had changed, and
   * `undefined` if there was no answer.
   */
  write(record: ElectionRecord, over: string | null): Promise<string | null | undefined> {
    return this.writeRecord(this.#election, record, over, () => this.#noteEpoch(record.epoch));
  }

  #noteEpoch(epoch: number): void {
    this.#epoch = Math.max(epoch, this.#epoch ?? 0);
    if (this.#lostEpoch !== null && epoch > this.#lostEpoch) this.#lostEpoch = null;
  }

  #noteLoss(before: number, epoch: number | null): void {
    [this.#epoch, this.#lostEpoch] = [epoch, Math.max(before, this.#lostEpoch ?? 0)];
    const what = epoch === null ? "is gone" : `has gone back to the epoch ${epoch}`;
    const cause = `the record of the election ${JSON.stringify(this.#election)} ${what} after the epoch ${before}, so a process that has not seen it may lead too early`;
    const remedy =
      "Do not delete or restore it while processes run, and let the store keep each write that it confirms.";
    this.report(new HostError("record", `${cause}\n${remedy}`));
  }
}
