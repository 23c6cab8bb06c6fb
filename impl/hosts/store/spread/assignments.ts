/** Reads and writes the assignment, and notices if the store has lost it. */
import { HostError } from "../../portable/error.ts";
import type { Document, Documents } from "./documents.ts";
import { formatAssignment, parseAssignment } from "./formats.ts";
import type { Records } from "./records.ts";
import type { Basis } from "./reducer/round.ts";
import { type Assignment, emptyAssignment } from "./reducer/vocabulary.ts";

export class Assignments {
  readonly #records: Records;
  readonly #documents: Documents;
  readonly #findLeastEpoch: () => number;
  #document: Document | undefined;
  /** The highest epoch that was seen. */
  #highest = 0;
  /** The assignment that was read or written last. */
  last: Assignment = emptyAssignment;

  constructor(records: Records, documents: Documents, findLeastEpoch: () => number) {
    this.#records = records;
    this.#documents = documents;
    this.#findLeastEpoch = findLeastEpoch;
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
    const firstEpoch = Math.max(this.#highest + 1, this.#findLeastEpoch());
    if (!isLost) return { assignment, version: document.version, firstEpoch, name: root };
    const cause = `the record ${JSON.stringify(root)} is gone or has gone back, so this process stops its work for a lease. A process that has not seen the record may start too early`;
    const remedy =
      "Do not delete or restore it while processes run, and let the store keep each write that it confirms.";
    this.#records.report(new HostError("record", `${cause}\n${remedy}`));
    return "lost";
  }

  /** Writes over the assignment that was read last, if that has the version `over`. Returns whether it has succeeded. */
  async write(assignment: Assignment, over: string | null): Promise<boolean> {
    const before = { ...this.#document!, version: over };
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
