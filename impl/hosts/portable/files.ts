/** What one process keeps in its storage: its durable state and its logs. */
import type { Cluster } from "../../../spec/vocabulary.ts";
import { type BootEntry, bootEntry, type LogEntry, type Resumption } from "../log.ts";
import { formatKept, type Owner, parseKept } from "../stored-text.ts";
import { HostError } from "./error.ts";
import type { Kept } from "./kept.ts";
import { mostCallMs, mostLoadMs, mostStartMs, waitAtMost } from "./limits.ts";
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

/** The events of the storage. */
export interface FilesReports {
  /** A call has not returned within its limit. No other one is made until it does. */
  stalled(error: HostError): void;
  /** That call has returned. */
  resumed(): void;
  /** A write has failed, so the content of the storage is unknown. */
  failed(error: unknown): void;
  warn(warning: HostError): void;
}

const calls = {
  load: { code: "disk-unreadable", verb: "read" },
  save: { code: "disk-unwritable", verb: "written" },
  close: { code: "disk-unwritable", verb: "closed" },
} as const;

export class Files {
  /** Whether a call is overdue. */
  isStalled = false;
  readonly #storage: Storage;
  readonly #owner: Owner;
  readonly #name: string;
  /** The name of the storage in errors. */
  readonly #place: string;
  readonly #log: Log | null;
  readonly #reports: FilesReports;
  #kept: Kept | null = null;
  /** What the storage has once all writes have ended. */
  #latest: Kept | null = null;
  #hasLoaded = false;
  #loaded: string | null = null;
  /** Is fulfilled when the last call has ended. */
  #idle: Promise<void> = Promise.resolve();
  /** The calls that have not ended, and when the first of them began. */
  #waiting = 0;
  #calledAtMs = 0;
  /** Ends the wait in `settle`. */
  #giveUp: () => void = () => {};
  #closing: Promise<void> | null = null;

  /** @param name - the name of the process */
  constructor(storage: Storage, log: Log | null, owner: Owner, name: string, reports: FilesReports) {
    this.#log = log;
    this.#storage = storage;
    this.#owner = owner;
    this.#name = name;
    this.#place = storage.name ?? `the storage of process ${name}`;
    this.#reports = reports;
  }

  /** The content of the disk; `null` if there is none. */
  get kept(): Kept | null {
    return this.#kept;
  }

  /** The reason why nobody leads, and the remedy, if the call in progress has taken a second; otherwise `null`. */
  get slowness(): string | null {
    const ms = Math.round(performance.now() - this.#calledAtMs);
    if (this.#waiting === 0 || ms < 1_000) return null;
    return `${this.#place} has not answered for ${ms} ms\nCheck that it can be reached. This process takes no part until it answers.`;
  }

  /** Is fulfilled once no call is in progress. */
  get idle(): Promise<void> {
    return this.#idle;
  }

  /**
   * Reads the storage for `createElector`, which must not wait forever.
   *
   * @throws HostError
   */
  async open(): Promise<void> {
    const reading = this.#read();
    await waitAtMost(mostStartMs, reading, () => {
      this.#reports.warn(this.#describeStall("load", mostStartMs, `createElector waits for up to ${mostLoadMs} ms.`));
    });
    await waitAtMost(mostLoadMs - mostStartMs, reading, () => {
      throw this.#describeStall("load", mostLoadMs, "Check that it can be reached, and start again.");
    });
  }

  /**
   * Reads the storage, which another program may have changed.
   *
   * @throws HostError
   */
  read(): Promise<void> {
    return this.#inTurn("load", () => this.#read());
  }

  /** Writes to the disk, and then calls `done`. */
  save(kept: Kept, done: () => void): void {
    this.#latest = kept;
    const write = async (): Promise<void> => {
      await this.#call("save", () => this.#storage.save(formatKept(kept, this.#owner)));
      this.#kept = kept;
    };
    this.#inTurn("save", write).then(done, this.#reports.failed);
  }

  /** Adds the highest epoch to what was saved last. */
  saveEpoch(highestEpoch: number): void {
    const latest = this.#latest;
    if (latest !== null && highestEpoch > (latest.highestEpoch ?? 0)) this.save({ ...latest, highestEpoch }, () => {});
  }

  /** Begins the log of an incarnation that boots with `durable`. */
  beginLog(
    cell: Cluster,
    incarnation: number,
    { durable, voters }: Pick<BootEntry, "durable" | "voters">,
    resume: () => Resumption | null,
  ): void {
    const { cluster, protocol } = this.#owner;
    // The reducer of agreed voters chooses its epochs itself, so the host has raised nothing.
    const held = voters === undefined ? this.#kept?.durable : durable;
    const boot = bootEntry({ protocol, cluster }, cell, incarnation, { durable, held });
    const named = this.#name === String(cell.self) ? boot : { ...boot, processName: this.#name };
    this.#log?.begin({ ...named, ...(voters && { voters }), at: Date.now() }, resume);
  }

  note(entry: Untimed<LogEntry>): void {
    this.#log?.write({ ...entry, at: Date.now() });
  }

  endLog(): void {
    this.#log?.end();
  }

  /** Waits until no call is in progress, or one is overdue. */
  settle(): Promise<void> {
    return this.#unlessStalled(this.#idle);
  }

  /** Releases the storage after the last call. If one is overdue, this does not wait for it. */
  close(): Promise<void> {
    const close = async (): Promise<void> => {
      if (this.#hasLoaded) await this.#call("close", () => this.#storage.close?.());
    };
    this.#closing ??= this.#unlessStalled(this.#inTurn("close", close));
    return this.#closing;
  }

  #unlessStalled(call: Promise<void>): Promise<void> {
    return new Promise((resolve, reject) => {
      call.then(resolve, reject);
      this.#giveUp = resolve;
      if (this.isStalled) resolve();
    });
  }

  async #read(): Promise<void> {
    this.#hasLoaded = true;
    const text: unknown = (await this.#call("load", () => this.#storage.load())) ?? null;
    if (text !== null && typeof text !== "string") {
      const remedy = "Let load return the text that save got, or null.";
      throw new HostError("disk-unreadable", `${this.#place} cannot be read: it returns no string\n${remedy}`);
    }
    // This process knows better if the text is lost, or if `load` repeats one that it has read before.
    if (text !== null && text !== this.#loaded)
      this.#kept = this.#latest = parseKept<Kept>(text, this.#owner, this.#place);
    this.#loaded = text;
  }

  /** Makes a call after all earlier ones. A write that is overdue may still arrive, so no later one may overtake it. */
  #inTurn(name: keyof typeof calls, call: () => Promise<void>): Promise<void> {
    const watch = async (): Promise<void> => {
      this.#calledAtMs = performance.now();
      const called = call();
      try {
        await waitAtMost(mostCallMs, called, () => this.#noteStall(name));
        await called;
      } finally {
        this.#waiting -= 1;
        const wasStalled = this.isStalled;
        this.isStalled = false;
        if (wasStalled) this.#reports.resumed();
      }
    };
    const result = this.#waiting++ === 0 ? watch() : this.#idle.then(watch);
    this.#idle = result.catch(() => {});
    return result;
  }

  #noteStall(name: keyof typeof calls): void {
    const remedy =
      name === "close"
        ? "The process has left the election without waiting for it."
        : `This process takes no part until it returns. Give ${name} a time limit, or restart the process.`;
    this.isStalled = true;
    this.#giveUp();
    this.#reports.stalled(this.#describeStall(name, mostCallMs, remedy));
  }

  #describeStall(name: keyof typeof calls, ms: number, remedy: string): HostError {
    const { code, verb } = calls[name];
    return new HostError(code, `${this.#place} cannot be ${verb}: ${name} has not returned after ${ms} ms\n${remedy}`);
  }

  /** Calls the storage, and gives its errors a code and a place. */
  async #call(name: keyof typeof calls, call: () => unknown): Promise<unknown> {
    try {
      return await call();
    } catch (cause) {
      if (cause instanceof HostError) throw cause;
      const why = cause instanceof Error ? cause.message : String(cause);
      throw new HostError(calls[name].code, `${this.#place} cannot be ${calls[name].verb}: ${why}`, { cause });
    }
  }
}
