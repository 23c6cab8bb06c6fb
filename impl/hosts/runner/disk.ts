/** The storage of one runner: what it holds, and how its failures are reported. */
import { HostError } from "../error.ts";
import { formatKept, type Owner, parseKept } from "../stored-text.ts";
import { warn } from "../warnings.ts";
import type { Settings } from "./options.ts";

/** The content of the storage. */
export interface Stored {
  /** The incarnation that wrote it. */
  readonly incarnation: number;
  readonly durable: unknown;
}

/** A call that takes longer gives a warning. It is not given up: a write that ends later could overwrite a newer vote. */
const slowMs = 10_000;

export class Disk {
  readonly #settings: Settings;
  readonly #owner: Owner;
  readonly #place: string;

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
    const read = (): unknown => this.#settings.storage.load();
    const text = this.#call("load", read, (cause) => this.#describeUnreadable(String(cause), { cause }));
    return text instanceof Promise ? text.then((awaited) => this.#parse(awaited)) : this.#parse(text);
  }

  /**
   * Returns a promise only if the storage does, so that a simulator can run without awaiting.
   *
   * @throws HostError `disk-unwritable`
   */
  save(stored: Stored): unknown {
    const text = formatKept(stored, this.#owner);
    const write = (): unknown => this.#settings.storage.save(text);
    return this.#call("save", write, (cause) => {
      const remedy = "The runner has stopped. Create a new one when the storage works again.";
      return new HostError("disk-unwritable", `${this.#place} cannot save: ${String(cause)}\n${remedy}`, { cause });
    });
  }

  #parse(text: unknown): Stored | null {
    if (text === null || text === undefined) return null;
    if (typeof text !== "string") throw this.#describeUnreadable(`it returns a value of type ${typeof text}`);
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
    const what = `${this.#place} has not answered ${name} for ${slowMs / 1000} seconds`;
    const remedy = "The process is paused until it does. Give your storage a time limit.";
    warn(this.#settings.onWarning, new HostError("store", `${what}\n${remedy}`));
  }
}
