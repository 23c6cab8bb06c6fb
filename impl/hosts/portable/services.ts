import type { Log } from "./files.ts";
import type { Storage } from "./storage.ts";
import type { Transport } from "./transport.ts";

/** What a process needs of its runtime. */
export interface Services {
  readonly transport: Transport;
  readonly storage: Storage;
  /** Whether a second `load` takes nothing more than the first. */
  readonly mayLoadAgain: boolean;
  /** @param report - gets errors of the log, after which the election continues */
  createLog(report: (error: unknown) => void): Log | null;
}
