/** What a process tells its user besides the leader: counters, lines for `log`, and why others refuse it. */
import type { Leadership } from "../../../spec/protocol.ts";
import { Count, type ElectorRefusal } from "./counters.ts";
import { skipRepeats } from "./error.ts";
import type { Names } from "./names.ts";

export class Reporter {
  readonly count: Count = new Count();
  /** The last error between this process and another one; empty if there was none. */
  lastRefusal = "";
  readonly #names: Names;
  readonly #log: ((message: string) => void) | undefined;
  readonly #report: (error: unknown) => void;
  readonly #reportNew: (error: Error) => void;

  constructor(names: Names, log: ((message: string) => void) | undefined, report: (error: unknown) => void) {
    this.#names = names;
    this.#log = log;
    this.#report = report;
    this.#reportNew = skipRepeats(report);
  }

  log(message: string): void {
    try {
      this.#log?.(this.#names.showInText(message));
    } catch (error) {
      this.#report(error);
    }
  }

  logLeader({ leader, epoch }: Leadership): void {
    const who = leader === null ? "nobody" : `process ${this.#names.of(leader)}`;
    this.log(`${who} leads${epoch === undefined ? "" : `, epoch ${epoch}`}`);
  }

  /** Counts something that this process has refused. */
  refuse(why: ElectorRefusal): void {
    if (this.count.refuse(why)) this.log(`refused for the first time: ${why}`);
  }

  /** Reports why this process cannot talk to another one. It keeps trying, so each reason is reported once. */
  reportOnce(error: Error): void {
    this.lastRefusal = error.message;
    this.#reportNew(error);
  }
}
