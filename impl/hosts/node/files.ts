/** All files of one process: its durable state and its logs. */
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { bootEntry, type LogEntry } from "../log.ts";
import { Disk, type Kept } from "./disk.ts";
import { locked } from "./lock.ts";
import { LogFile } from "./log-file.ts";

/** The location and the owner of the files. */
export interface Place {
  readonly dataDir: string;
  /** `null` if there are no logs. */
  readonly logDir: string | null;
  /** The most bytes of all logs of this process. */
  readonly logBytesMost?: number | undefined;
  /** The name of the cluster. */
  readonly cluster: string;
  readonly protocol: string;
}

/** An entry of a log without its time. */
type Untimed<Entry> = Entry extends LogEntry ? Omit<Entry, "at"> : never;

export class Files {
  readonly #place: Place;
  readonly #id: ProcessId;
  readonly #disk: Disk;
  #kept: Kept | null = null;
  #writing: Promise<void> = Promise.resolve();
  readonly #log: LogFile | null;
  #unlock: () => Promise<void> = async () => {};

  /** @param report - gets errors of the log, after which the election continues */
  constructor(place: Place, id: ProcessId, report: (error: unknown) => void) {
    this.#log = place.logDir === null ? null : new LogFile(place.logDir, id, report);
    this.#place = place;
    this.#id = id;
    this.#disk = new Disk(place.dataDir, { cluster: place.cluster, process: id, protocol: place.protocol });
  }

  /** The content of the disk; `null` if there is none. */
  get kept(): Kept | null {
    return this.#kept;
  }

  /**
   * Locks the files, and reads them.
   *
   * @throws HostError
   */
  async open(): Promise<void> {
    // `load` reports the problem if the directory cannot be used.
    const isThere = await this.#disk.make().then(
      () => true,
      () => false,
    );
    if (isThere) this.#unlock = await locked(this.#place.dataDir, this.#id);
    try {
      this.#kept = await this.#disk.load();
    } catch (error) {
      await this.#unlock();
      throw error;
    }
  }

  /** Writes to the disk, then calls `done`, or `fail` if this is impossible. */
  save(kept: Kept, done: () => void, fail: (error: unknown) => void): void {
    this.#writing = this.#disk.save(kept).then(() => {
      this.#kept = kept;
      done();
    }, fail);
  }

  /** Is fulfilled once no write is in progress. */
  get settled(): Promise<void> {
    return this.#writing;
  }

  /** Begins the log of an incarnation that boots with `durable`. */
  beginLog(cell: Cluster, incarnation: number, durable: unknown): void {
    const { cluster, protocol } = this.#place;
    const boot = bootEntry({ protocol, cluster }, cell, incarnation, { durable, held: this.#kept?.durable });
    this.#log?.begin({ ...boot, at: Date.now() });
  }

  note(entry: Untimed<LogEntry>): void {
    this.#log?.write({ ...entry, at: Date.now() });
  }

  endLog(): void {
    this.#log?.end();
  }

  /** Waits for the last write, and unlocks the files. */
  async close(): Promise<void> {
    await this.#writing;
    await this.#unlock();
  }
}
