import { closeSync, ftruncateSync, mkdirSync, openSync, rmSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { type BootEntry, type LogEntry, LogWriter, type Resumption } from "../log.ts";
import { LogQuota } from "./log-quota.ts";

/** An open file, and the number of bytes in it. */
interface Part {
  readonly path: string;
  readonly file: number;
  readonly writer: LogWriter;
  /** Begins the next part, if the process is between two steps. */
  rotate(): void;
  bytes: number;
}

/**
 * The logs of one process. Each incarnation has its own files, of a tenth of the limit each. Each line is passed to the operating system
 * before its step has any consequences. So the log of a process that was killed contains everything
 * that it has done. If a line cannot be written, the log ends there, and the election continues.
 */
export class LogFile {
  readonly #directory: string;
  readonly #process: ProcessId;
  readonly #report: (error: unknown) => void;
  readonly #mostBytes: number;
  #quota: LogQuota | null = null;
  #part: Part | null = null;
  #hasBegun = false;
  /** Whether the last write has failed. */
  #isBroken = false;

  constructor(directory: string, process: ProcessId, report: (error: unknown) => void, mostBytes = 100_000_000) {
    this.#mostBytes = mostBytes;
    this.#directory = directory;
    this.#process = process;
    this.#report = report;
  }

  /**
   * Begins the log of an incarnation.
   *
   * @param resume - returns the state from which a further part can continue; `null` if there is none now
   * @throws HostError `log` if the directory cannot be used from the start, for another reason than a full disk
   */
  begin(boot: BootEntry, resume: () => Resumption | null): void {
    const { part = 1, cluster, incarnation } = boot;
    const path = join(this.#directory, `process-${this.#process}-${incarnation}${part === 1 ? "" : `-${part}`}.ndjson`);
    const rotate = (): void => {
      const resumed = this.#part?.path === path ? resume() : null;
      if (resumed === null) return;
      const { isRaised: _, held: __, ...about } = boot;
      this.write({ type: "end", isContinued: true, at: Date.now() });
      this.#closePart();
      this.begin({ ...about, durable: resumed.durable, part: part + 1, resumed, at: Date.now() }, resume);
    };
    const isFirst = !this.#hasBegun;
    this.#hasBegun = true;
    try {
      mkdirSync(this.#directory, { recursive: true });
      this.#quota ??= new LogQuota(this.#directory, boot);
      // A part may end a little after its size.
      const isAfterGap = this.#quota.shrinkTo(0.85 * this.#mostBytes) || this.#isBroken;
      this.#part = { path, file: openSync(path, "ax"), writer: new LogWriter(), rotate, bytes: 0 };
      // `LogQuota` knows a file by its first two fields.
      this.write({ ...{ part, cluster }, ...boot, ...(isAfterGap ? { isAfterGap } : {}) });
    } catch (error) {
      const { code = "", message } = error as NodeJS.ErrnoException;
      if (isFirst && !["ENOSPC", "EDQUOT"].includes(code))
        throw new HostError("log", `${path} cannot be written: ${message}`, { cause: error });
      this.#fail(path, error);
    }
  }

  write(entry: LogEntry): void {
    const part = this.#part;
    if (part === null) return;
    try {
      const line = Buffer.from(part.writer.line(entry));
      // A disk that is almost full takes a part of a line.
      for (let done = 0; done < line.length; ) done += writeSync(part.file, line, done);
      part.bytes += line.length;
      this.#isBroken = false;
      if (entry.type !== "boot" && part.bytes >= this.#mostBytes / 10) queueMicrotask(part.rotate);
    } catch (error) {
      attempt(() => ftruncateSync(part.file, part.bytes));
      this.#closePart();
      this.#fail(part.path, error);
    }
  }

  /** Ends the log of an incarnation. */
  end(): void {
    this.write({ type: "end", at: Date.now() });
    this.#closePart();
  }

  #closePart(): void {
    const part = this.#part;
    this.#part = null;
    if (part === null) return;
    attempt(() => closeSync(part.file));
    if (part.bytes > 0) this.#quota?.add(part.path, part.bytes);
    else attempt(() => rmSync(part.path));
  }

  #fail(path: string, cause: unknown): void {
    if (this.#isBroken) return;
    this.#isBroken = true;
    const remedy = "The election continues without a log. Free space in logDir, or lower logBytesMost.";
    const error = new HostError("log", `${path} cannot be written: ${(cause as Error).message}\n${remedy}`, { cause });
    // The user's code must not run in the middle of a step.
    queueMicrotask(() => this.#report(error));
  }
}

/** Cleans up after a file. If that fails too, nothing more can be done. */
function attempt(action: () => void): void {
  try {
    action();
  } catch {}
}
