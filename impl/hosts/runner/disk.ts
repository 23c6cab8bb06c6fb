/** The storage of one runner: what it holds, and how its failures are reported. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { formatKept, type Owner, parseKept } from "../stored-text.ts";
import { warn } from "../warnings.ts";
import type { Settings } from "./options.ts";

/** The content of the storage. */
export interface Stored {
  /** The incarnation that wrote it. */
  readonly incarnation: number;
  /** Absent if the process has only waited so far. */
  readonly durable?: unknown;
  /** The list with which the process took part last; in ascending order unless its protocol needs one order. */
  readonly order?: readonly ProcessId[];
  /** Present if the process has to meet a majority before it takes part again. */
  readonly isWaiting?: true;
  /** The highest epoch that has had a leader, if the algorithm needs it: see `HostNeed`. */
  readonly highestEpoch?: number;
}

/** A call that takes longer gives a warning. It is not given up: a write that ends later could overwrite a newer vote. */
const slowMs = 10_000;

/** So many saves in a row that each take more than a tick give a warning. A single one only delays the process. */
const mostLateSaves = 3;

export class Disk {
  readonly #settings: Settings;
  readonly #owner: Owner;
  readonly #place: string;
  /** `undefined` can mean an empty storage, or a `load` without `return`. Reading back the first save tells which. */
  #mustReadBack = false;
  #lateSaves = 0;

  constructor(settings: Settings) {
    const { protocol, cluster } = settings;
    this.#settings = settings;
    // The other hosts store more, so each must refuse the text of the other.
    this.#owner = { cluster: "(runner)", process: cluster.self, protocol: protocol.name };
    this.#place = `the storage of process ${cluster.self}`;
  }

  /**
   * Returns `null` if the storage is empty, and a promise only if the storage does.
   *
   * @throws HostError `disk-unreadable`, `disk-damaged` or `disk-foreign`
   */
  load(): Stored | null | Promise<Stored | null> {
    return continueWith(this.#read(), (text) => {
      this.#mustReadBack = text === undefined;
      return this.#parse(text);
    });
  }

  /**
   * Returns a promise only if the storage does, so that a simulator can run without awaiting.
   *
   * @throws HostError `disk-unwritable`
   */
  save(stored: Stored): unknown {
    const text = formatKept(stored, this.#owner);
    const write = (): unknown => this.#settings.storage.save(text);
    const startMs = this.#settings.clock.now();
    const saved = this.#call("save", write, (cause) => {
      const remedy = "The runner has stopped. Create a new one when the storage works again.";
      return new HostError("disk-unwritable", `${this.#place} cannot save: ${explain(cause)}\n${remedy}`, { cause });
    });
    return continueWith(saved, () => this.#noteDuration(this.#settings.clock.now() - startMs));
  }

  /** @throws HostError `disk-unreadable` if `load` has returned `undefined`, and returns nothing after the first save */
  readBack(): void | Promise<void> {
    if (!this.#mustReadBack) return;
    this.#mustReadBack = false;
    return continueWith(this.#read(), (text) => {
      if (text !== undefined && text !== null) return;
      throw this.#describeUnreadable(`it returns ${text} after a save, so a restart would lose the votes`);
    });
  }

  #read(): unknown {
    const read = (): unknown => this.#settings.storage.load();
    return this.#call("load", read, (cause) => this.#describeUnreadable(explain(cause), { cause }));
  }

  #noteDuration(ms: number): void {
    const { tickMs } = this.#settings;
    this.#lateSaves = ms > tickMs ? this.#lateSaves + 1 : 0;
    if (this.#lateSaves !== mostLateSaves) return;
    const what = `needs more than a tick (${tickMs} ms) for each save, so elections can time out again and again`;
    this.#warn(what, "Raise tickMs in all processes, to several times the duration of a save.");
  }

  #parse(text: unknown): Stored | null {
    if (text === null || text === undefined) return null;
    if (typeof text !== "string") throw this.#describeUnreadable(`it returns a value of type ${typeof text}`);
    if (text === "") {
      const remedy = "Let load return null if nothing was ever saved. Otherwise the storage has lost its text.";
      throw new HostError("disk-damaged", `${this.#place} returns an empty string\n${remedy}`);
    }
    return parseKept<Stored>(text, this.#owner, this.#place);
  }

  #describeUnreadable(why: string, options: ErrorOptions = {}): HostError {
    const remedy = "Let load return the string that save got last, or null if nothing was ever saved.";
    return new HostError("disk-unreadable", `${this.#place} cannot load: ${why}\n${remedy}`, options);
  }

  #call(name: string, call: () => unknown, describe: (cause: unknown) => HostError): unknown {
    let result: unknown;
    try {
      result = call();
    } catch (cause) {
      throw describe(cause);
    }
    if ("onsuccess" in Object(result))
      throw describe("it returns a request of IndexedDB, and not a promise for its transaction");
    if (typeof Object(result).then !== "function") return result;
    const cancel = this.#settings.clock.wait(slowMs, () => this.#warnOfSlow(name));
    return Promise.resolve(result)
      .catch((cause: unknown) => Promise.reject(describe(cause)))
      .finally(cancel);
  }

  #warnOfSlow(name: string): void {
    const what = `has not answered ${name} for ${slowMs / 1000} seconds`;
    this.#warn(what, "The process is paused until it does. Give your storage a time limit.");
  }

  #warn(what: string, remedy: string): void {
    warn(this.#settings.onWarning, new HostError("store", `${this.#place} ${what}\n${remedy}`));
  }
}

/** Calls `next` at once, unless the value is a promise. */
function continueWith<Result>(value: unknown, next: (value: unknown) => Result): Result | Promise<Result> {
  return value instanceof Promise ? value.then(next) : next(value);
}

/** IndexedDB reports a failure with an event, whose target has the error. */
function explain(cause: unknown): string {
  return String(Object(cause).target?.error ?? cause);
}
