import type { Log } from "./files.ts";
import type { Storage } from "./storage.ts";
import type { Transport } from "./transport.ts";

/** Where the processes are, for a transport that needs more than their names. */
export interface AddressBook {
  find(name: string): string | null;
  /** Notes the address of a process that is not listed. Returns `false` if it is invalid, or must not be called. */
  learn(name: string, address: string | null): boolean;
}

/** What a process needs of its runtime. */
export interface Services {
  readonly transport: Transport;
  readonly addresses?: AddressBook;
  readonly storage: Storage;
  /** Whether a second `load` takes nothing more than the first. */
  readonly mayLoadAgain: boolean;
  /** @param report - gets errors of the log, after which the election continues */
  createLog(report: (error: unknown) => void): Log | null;
}
