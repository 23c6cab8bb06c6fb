import { closeSync, ftruncateSync, mkdirSync, openSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { type BootEntry, type LogEntry, LogWriter } from "../log.ts";

/** An open file, and the number of bytes in it. */
interface Part {
  readonly path: string;
  readonly file: number;
  readonly writer: LogWriter;
  bytes: number;
}

/**
 * The logs of one process, a file for each incarnation. Each line is passed to the operating system
 * before its step has any consequences. So the log of a process that was killed contains everything
 * that it has done. If a line cannot be written, the log ends there, and the election continues.
 */
export class LogFile {
  readonly #directory: string;
  readonly #process: ProcessId;
  readonly #report: (error: unknown) => void;
  #part: Part | null = null;
  #hasBegun = false;
  /** Whether the last write has failed. */
  #isBroken = false;

  constructor(directory: string, process: ProcessId, report: (error: unknown) => void) {
    this.#directory = directory;
    this.#process = process;
    this.#report = report;
  }

  /**
   * Begins the log of an incarnation.
   *
   * @throws HostError `log` if the directory cannot be used from the start, for another reason than a full disk
   */
  begin(boot: BootEntry): void {
    const path = join(this.#directory, `process-${this.#process}-${boot.incarnation}.ndjson`);
    const isFirst = !this.#hasBegun;
    this.#hasBegun = true;
    try {
      mkdirSync(this.#directory, { recursive: true });
      this.#part = { path, file: openSync(path, "ax"), writer: new LogWriter(), bytes: 0 };
    } catch (error) {
      const { code = "", message } = error as NodeJS.ErrnoException;
      if (isFirst && !["ENOSPC", "EDQUOT"].includes(code))
        throw new HostError("log", `${path} cannot be written: ${message}`, { cause: error });
      this.#fail(path, error);
    }
    this.write(boot);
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
    if (part !== null) attempt(() => closeSync(part.file));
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
