/** Reads and writes the assignment, and notices if the store has lost it. */
import { type ReadClock, watchClock } from "../../clock-epochs.ts";
import { msPerEpoch } from "../../first-epoch.ts";
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import type { Settings } from "../options.ts";
import type { Document, Documents } from "./documents.ts";
import { formatAssignment, parseAssignment } from "./formats.ts";
import type { Records } from "./records.ts";
import type { Basis } from "./reducer/round.ts";
import { type Assignment, emptyAssignment } from "./reducer/vocabulary.ts";

/** The steps of one move follow each other quickly, and should not wait. */
const mostEpochsAhead = 4;

export class Assignments {
  readonly #records: Records;
  readonly #documents: Documents;
  readonly #findLeastEpoch: ReadClock;
  readonly #followsClock: boolean;
  #document: Document | undefined;
  /** When this process has last written an assignment, by the clock that cannot be set. */
  #writtenMs = Number.NEGATIVE_INFINITY;
  /** The highest epoch that was seen. */
  #highest = 0;
  /** The assignment that was read or written last. */
  last: Assignment = emptyAssignment;

  constructor(records: Records, documents: Documents, { store, firstEpoch, onWarning }: Settings) {
    this.#records = records;
    this.#documents = documents;
    this.#followsClock = firstEpoch === undefined;
    this.#findLeastEpoch =
      firstEpoch === undefined ? watchClock(hostTime, onWarning, store.mostEpoch) : () => firstEpoch;
  }

  /** Returns `undefined` if the read has failed, and `lost`, once, if the assignment is gone or has gone back. */
  async read(): Promise<Basis | "lost" | undefined> {
    const { root } = this.#records;
    const document = await this.#documents.read(root);
    if (document === undefined) return undefined;
    const assignment = document === this.#document ? this.last : parseAssignment(document.values);
    if (assignment === undefined) return this.#records.reportForeign(root);
    const isLost = assignment.epoch < this.last.epoch;
    this.#note(document, assignment);
    const firstEpoch = Math.max(this.#highest + 1, this.#findLeastEpoch(this.#highest));
    if (!isLost) return { assignment, version: document.version, firstEpoch, name: root };
    const cause = `the record ${JSON.stringify(root)} is gone or has gone back, so this process stops its work for a lease. A process that has not seen the record may start too early`;
    const remedy =
      "Do not delete or restore it while processes run, and let the store keep each write that it confirms.";
    this.#records.report(new HostError("record", `${cause}\n${remedy}`));
    return "lost";
  }

  /**
   * Whether an assignment must wait for a later round. Work that keeps failing moves keys all the time. If the epochs
   * rose faster than the clock, they would go back after the loss of the record.
   */
  isTooEarly({ epoch }: Assignment): boolean {
    const isAhead = this.#followsClock && epoch > this.#findLeastEpoch(this.#highest) + mostEpochsAhead;
    return isAhead && hostTime.steadyMs() - this.#writtenMs < msPerEpoch;
  }

  /** Writes over the assignment that was read last, if that has the version `over`. Returns whether it has succeeded. */
  async write(assignment: Assignment, over: string | null): Promise<boolean> {
    const before = { ...this.#document!, version: over };
    this.#writtenMs = hostTime.steadyMs();
    const document = await this.#documents.write(this.#records.root, formatAssignment(assignment), before);
    if (document !== undefined) this.#note(document, assignment);
    return document !== undefined;
  }

  #note(document: Document, assignment: Assignment): void {
    this.#document = document;
    this.last = assignment;
    this.#highest = Math.max(this.#highest, assignment.epoch);
  }
}
