/** What one process keeps in its storage: its durable state and its logs. */
import type { Cluster } from "../../../spec/vocabulary.ts";
import { type BootEntry, bootEntry, type LogEntry, type Resumption } from "../log.ts";
import { HostError } from "./error.ts";
import { formatKept, type Kept, type Owner, parseKept } from "./kept.ts";
import type { Storage } from "./storage.ts";

/** An entry of a log without its time. */
type Untimed<Entry> = Entry extends LogEntry ? Omit<Entry, "at"> : never;

/** The logs of one process. */
export interface Log {
  /** Begins the log of an incarnation. `resume` returns the state from which a further file can continue. */
  begin(boot: BootEntry, resume: () => Resumption | null): void;
  write(entry: LogEntry): void;
  /** Ends the log of an incarnation, if one has begun. */
  end(): void;
}

export class Files {
  readonly #storage: Storage;
  readonly #owner: Owner;
  /** The name of the storage in errors. */
  readonly #place: string;
  #kept: Kept | null = null;
  #writing: Promise<void> = Promise.resolve();
  readonly #log: Log | null;
  #closing: Promise<void> | null = null;

  /** @param name - the name of the process */
  constructor(storage: Storage, log: Log | null, owner: Owner, name: string) {
    this.#log = log;
    this.#storage = storage;
    this.#owner = owner;
    this.#place = storage.name ?? `the storage of process ${name}`;
  }

  /** The content of the disk; `null` if there is none. */
  get kept(): Kept | null {
    return this.#kept;
  }

  /**
   * Reads the storage.
   *
   * @throws HostError
   */
  async open(): Promise<void> {
    const text: unknown = await this.#call("disk-unreadable", "read", () => this.#storage.load());
    if (text === null || text === undefined) return;
    if (typeof text !== "string") {
      const remedy = "Let load return the text that save got, or null.";
      throw new HostError("disk-unreadable", `${this.#place} cannot be read: it returns no string\n${remedy}`);
    }
    this.#kept = parseKept(text, this.#owner, this.#place);
  }

  /** Writes to the disk, then calls `done`, or `fail` if this is impossible. */
  save(kept: Kept, done: () => void, fail: (error: unknown) => void): void {
    const write = (): unknown => this.#storage.save(formatKept(kept, this.#owner));
    this.#writing = this.#call("disk-unwritable", "written", write).then(() => {
      this.#kept = kept;
      done();
    }, fail);
  }

  /** Is fulfilled once no write is in progress. */
  get settled(): Promise<void> {
    return this.#writing;
  }

  /** Begins the log of an incarnation that boots with `durable`. */
  beginLog(cell: Cluster, incarnation: number, durable: unknown, resume: () => Resumption | null): void {
    const { cluster, protocol } = this.#owner;
    const boot = bootEntry({ protocol, cluster }, cell, incarnation, { durable, held: this.#kept?.durable });
    this.#log?.begin({ ...boot, at: Date.now() }, resume);
  }

  note(entry: Untimed<LogEntry>): void {
    this.#log?.write({ ...entry, at: Date.now() });
  }

  endLog(): void {
    this.#log?.end();
  }

  /** Waits for the last write, and releases the storage. */
  close(): Promise<void> {
    this.#closing ??= this.#writing.then(async () => {
      await this.#call("disk-unwritable", "closed", () => this.#storage.close?.());
    });
    return this.#closing;
  }

  /** Calls the storage, and gives its errors a code and a place. */
  async #call(code: string, verb: string, call: () => unknown): Promise<unknown> {
    try {
      return await call();
    } catch (cause) {
      if (cause instanceof HostError) throw cause;
      const why = cause instanceof Error ? cause.message : String(cause);
      throw new HostError(code, `${this.#place} cannot be ${verb}: ${why}`, { cause });
    }
  }
}
