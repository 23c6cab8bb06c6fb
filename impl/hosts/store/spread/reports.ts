/** Keeps the report of this process in the store, and reads the reports of others. */
import type { Document, Documents } from "./documents.ts";
import { formatReport, parseReport } from "./formats.ts";
import type { Records } from "./records.ts";
import { composeReport, type Share } from "./reducer/share.ts";
import type { Member, Report } from "./reducer/vocabulary.ts";
import { leaseTicks } from "./seats.ts";

export class Reports {
  readonly #records: Records;
  readonly #documents: Documents;
  readonly #getShare: () => Share;
  readonly #changed: () => void;
  readonly #parsed: WeakMap<Document, Report | undefined> = new WeakMap();
  /** The share whose report is in the store, as far as this process knows. */
  #published: Share | null = null;
  #isBusy = false;
  #ticks = 0;
  #writes = 0;
  /** The attempts in a row that have failed. */
  failures = 0;

  /** @param changed - is called when a new report is in the store */
  constructor(records: Records, documents: Documents, getShare: () => Share, changed: () => void) {
    this.#records = records;
    this.#documents = documents;
    this.#getShare = getShare;
    this.#changed = changed;
  }

  /** A former holder of the seat may write its report late. So the record is compared once in each lease. */
  tick(): void {
    this.#ticks += 1;
    this.#writes = 0;
    if (this.#ticks % leaseTicks === 0) this.#published = null;
    void this.publish();
  }

  /** Writes the report if it has changed, up to four times in a tick. After a failure it waits for the next tick. */
  async publish(): Promise<void> {
    const { member } = this.#getShare();
    if (member === null || this.#isBusy || this.#published === this.#getShare()) return;
    if (this.#writes >= (this.failures === 0 ? 4 : 1)) return;
    this.#writes += 1;
    this.#isBusy = true;
    const name = this.#locate(member);
    const before = await this.#documents.read(name);
    const share = this.#getShare();
    const report = share.member === member ? composeReport(share) : null;
    const after = before && report && (await this.#documents.write(name, formatReport(report, before.values), before));
    this.#isBusy = false;
    this.failures = after === undefined ? this.failures + 1 : 0;
    this.#published = after ? share : null;
    if (after && after.version !== before!.version) this.#changed();
    void this.publish();
  }

  /** The reports on the seats of these members, as far as they can be read. */
  async gather(members: readonly Member[]): Promise<readonly Report[]> {
    const documents = await this.#records.map(members, (member) => this.#documents.read(this.#locate(member)));
    return documents.flatMap((document) => (document && this.#parse(document)) ?? []);
  }

  #parse(document: Document): Report | undefined {
    if (!this.#parsed.has(document)) this.#parsed.set(document, parseReport(document.values));
    return this.#parsed.get(document);
  }

  #locate({ seat }: Member): string {
    return `${this.#records.root}.report-${seat}`;
  }
}
