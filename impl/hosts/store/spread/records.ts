/** The requests of one process of `spread`, which has many records. */
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import { type Listeners, Requests } from "../requests.ts";
import type { ElectionRecord, Store } from "../store.ts";

export class Records extends Requests {
  /** The name of the assignment's record. The names of all other records begin with it. */
  readonly root: string;
  /** How many requests `map` sends at once. More would make renewals wait in the adapter's queue. */
  readonly width: number;
  /** The time between two writes of a record, and the records for which it runs. */
  readonly #gapMs: number;
  readonly #gaps: Map<string, { readonly over: Promise<void>; end(): void }> = new Map();
  #isClosed = false;

  constructor(store: Store, name: string, tickMs: number, listeners: Listeners) {
    super(store, tickMs, Number.POSITIVE_INFINITY, listeners);
    this.root = `${name}.spread`;
    this.width = store.gathersRequests === true ? 128 : 8;
    // Google Cloud Storage takes one write of an object in a second. Stores like it ask for a longer tick.
    this.#gapMs = store.defaultTickMs === undefined ? 0 : Math.min(1_000, tickMs / 3);
  }

  override async writeRecord(
    name: string,
    record: ElectionRecord,
    over: string | null,
  ): Promise<string | null | undefined> {
    if (this.#gaps.has(name)) await this.#gaps.get(name)!.over;
    const version = await super.writeRecord(name, record, over);
    if (typeof version === "string" && this.#gapMs > 0 && !this.#isClosed) this.#beginGap(name);
    return version;
  }

  override close(): void {
    this.#isClosed = true;
    for (const { end } of this.#gaps.values()) end();
    super.close();
  }

  #beginGap(name: string): void {
    this.#gaps.get(name)?.end();
    let end = (): void => {};
    const over = new Promise<void>((resolve) => {
      end = () => {
        cancel();
        this.#gaps.delete(name);
        resolve();
      };
    });
    const cancel = hostTime.wait(this.#gapMs, end);
    this.#gaps.set(name, { over, end });
  }

  /** Makes a request for each item, a limited number at a time. */
  async map<Item, Answer>(items: readonly Item[], ask: (item: Item, at: number) => Promise<Answer>): Promise<Answer[]> {
    const answers: Answer[] = [];
    const waiting = items.entries();
    const serve = async (): Promise<void> => {
      for (const [at, item] of waiting) answers[at] = await ask(item, at);
    };
    await Promise.all(Array.from({ length: Math.min(this.width, items.length) }, serve));
    return answers;
  }

  /** Reports other data in the place of a record. For the caller, that is a request without an answer. */
  reportForeign(name: string): undefined {
    const cause = `the record ${JSON.stringify(name)} was not written by this version of spread`;
    this.report(
      new HostError("record", `${cause}\nGive spread another name, or delete the record if nothing needs it.`),
    );
    return undefined;
  }
}

/** The longest name that a record can get. */
export function locateLongest(name: string): string {
  return `${name}.spread.report-255.0a9999`;
}
