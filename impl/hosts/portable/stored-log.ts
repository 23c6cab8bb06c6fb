/** The logs of a process in a `Storage`. */
import { type BootEntry, type LogEntry, LogWriter } from "../log.ts";
import { HostError } from "./error.ts";
import type { Log } from "./files.ts";
import type { Storage } from "./storage.ts";

export class StoredLog implements Log {
  readonly #storage: Storage;
  readonly #report: (error: unknown) => void;
  #current: { readonly name: string; readonly writer: LogWriter; isBroken: boolean } | null = null;

  constructor(storage: Storage, report: (error: unknown) => void) {
    this.#storage = storage;
    this.#report = report;
  }

  begin(boot: BootEntry): void {
    const name = `process-${boot.process}-${boot.incarnation}.ndjson`;
    this.#current = { name, writer: new LogWriter(), isBroken: false };
    this.write(boot);
  }

  write(entry: LogEntry): void {
    const log = this.#current;
    if (log === null || log.isBroken) return;
    const fail = (cause: unknown): void => {
      if (log.isBroken) return;
      log.isBroken = true;
      const why = cause instanceof Error ? cause.message : String(cause);
      const message = `the log ${log.name} cannot be written: ${why}\nThe election continues without it.`;
      // The user's code must not run in the middle of a step.
      queueMicrotask(() => this.#report(new HostError("log", message, { cause })));
    };
    try {
      Promise.resolve(this.#storage.appendLog?.(log.name, log.writer.line(entry))).catch(fail);
    } catch (error) {
      fail(error);
    }
  }

  end(): void {
    this.write({ type: "end", at: Date.now() });
    this.#current = null;
  }
}
