/** What the host needs of a disk. */

/**
 * Keeps one short text for one process: its votes. Only that process may use it, and the program that replaces it.
 *
 * @remarks
 * If a call has not returned after 10 seconds, `onError` gets an error, and the process takes no part until it does.
 *
 * Give your client a time limit. The text has a checksum, and names its process and cluster: a damaged or foreign one
 * is refused. A storage with `close` may take a lock in `load`: it is read only after a look for a program with the
 * same id, which takes up to a second.
 */
export interface Storage {
  /** What error messages call it, such as the path of a file. */
  readonly name?: string;
  /**
   * The text that was saved last, also by another program; `null` if there is none. If it throws at the start, or takes
   * two minutes, `createElector` throws. It is called again if a program with the same id may have saved since; with a
   * `close`, only if this process has taken part and then met such a program. If it throws then, the process stops.
   * A `load` that has only ever worked once causes a warning instead, unless such a program was met.
   */
  load(): string | null | Promise<string | null>;
  /**
   * Replaces the text as a whole, and returns once it survives a crash. Calls do not overlap. If it throws, the process
   * gives up the lead, stops and calls `onError`.
   */
  save(text: string): void | Promise<void>;
  /** Releases what `load` has taken. It is called once, after the last `save`, also if `load` has thrown. */
  close?(): void | Promise<void>;
  /**
   * Appends a line, with its line break, to a log for `interregnum validate`. Each boot has a log with a new name. If
   * this fails, that log ends, and the election continues. Without this function, nothing is logged. You must limit the
   * size of the logs yourself.
   */
  appendLog?(name: string, line: string): unknown;
}
