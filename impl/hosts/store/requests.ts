/**
 * The requests of one process to its store. A store may fail or never answer. For the algorithm
 * this is a lost message, and it asks again.
 */
import { abortWith } from "../abort.ts";
import { shareWithCopies } from "../copies.ts";
import { HostError } from "../portable/error.ts";
import { hostTime } from "../portable/time.ts";
import {
  checkedRecord,
  type ElectionRecord,
  isRefusal,
  type Store,
  type StoredRecord,
  ticksOfRequests,
} from "./store.ts";

/** How often a controller is used again. Node warns of ten listeners, if an adapter leaves its own behind. */
const mostUses = 7;

/** The number of ticks after which an answer is too late: a lease. */
const patienceTicks = 6;

/** The most different errors that are reported in one outage. */
const mostReported = 10;

/** The warnings of stores that an `onWarning` has got. */
const passedWarnings = shareWithCopies("passedWarnings", new WeakSet<Error>());

export interface Listeners {
  /** Gets errors of the store. Each kind is reported once, until all has worked for ten leases. */
  onError(error: unknown): void;
  onWarning(warning: HostError): void;
  /** Is called for each error that is not reported again. */
  onRepeat?(): void;
}

export class Requests {
  readonly #store: Store;
  readonly #tickMs: number;
  readonly #patienceMs: number;
  readonly #mostWaiting: number;
  readonly #listeners: Listeners;
  /** The functions that cancel waiting requests. */
  readonly #waiting: Set<() => void> = new Set();
  /** The controller of a request that was answered. With many elections, new ones would cost much time. */
  #spare: { readonly controller: AbortController; readonly uses: number } | null = null;
  /** The last reported failure, until there is an answer again. */
  #failure: string | null = null;
  /** The kinds of errors that were reported in this outage, and the time of the last error. */
  readonly #reported: Set<string> = new Set();
  #failedAtMs = 0;
  /** How long the last three answers took, in milliseconds. */
  #answersMs: readonly number[] = [];
  #refusal: HostError | null = null;
  #onRefusal: (refusal: HostError) => void = (refusal) => this.report(refusal);
  #isClosed = false;

  /** @param mostWaiting - a further request is not sent, and gets no answer */
  constructor(store: Store, tickMs: number, mostWaiting: number, listeners: Listeners) {
    this.#store = store;
    this.#tickMs = tickMs;
    this.#patienceMs = patienceTicks * tickMs;
    this.#mostWaiting = mostWaiting;
    this.#listeners = listeners;
    store.retain?.();
  }

  /** The last error of the store as text; `null` if there was an answer after it. */
  get failure(): string | null {
    return this.#failure;
  }

  /** The error with which the store has refused the program's set-up; `null` if it has not. To ask again is no use. */
  get refusal(): HostError | null {
    return this.#refusal;
  }

  /** Passes the first refusal to `listener`, instead of `onError`. */
  onRefusal(listener: (refusal: HostError) => void): void {
    this.#onRefusal = listener;
  }

  /** Reads a record. Returns `undefined` if there was no answer. */
  readRecord(name: string): Promise<StoredRecord | null | undefined> {
    return this.ask(async (signal) => checkedRecord(name, await this.#store.read(name, signal)));
  }

  /**
   * Writes a record over a version. Returns the new version, `null` if it had changed, and
   * `undefined` if there was no answer.
   *
   * @param written - is called if the write has succeeded, however late
   */
  writeRecord(
    name: string,
    record: ElectionRecord,
    over: string | null,
    written?: () => void,
  ): Promise<string | null | undefined> {
    return this.ask(async (signal) => {
      const version: unknown = await this.#store.write(name, record, over, signal);
      if (version === null) return null;
      if (version === over) {
        throw new HostError(
          "record",
          "the store kept the version of the record in a write, so others cannot see that the leader is alive\nGive each write a new version. If it is a hash, add a random value to the content.",
        );
      }
      if (typeof version === "string" && version !== "") {
        written?.();
        return version;
      }
      throw new HostError(
        "record",
        `the store answered ${JSON.stringify(version)} to a write\nA store must return the new version, or null.`,
      );
    });
  }

  /** A tenure has run out. Reports this if slow answers are the reason, since nothing else would. */
  reportSlowness(): void {
    const tickMs = this.#tickMs;
    const ms = this.#answersMs.length < 3 ? 0 : Math.min(...this.#answersMs);
    if (ms < tickMs || this.#isClosed) return;
    const remedy = `Raise tickMs to ${Math.ceil(ms / 100) * 300} or more, or use a store that is nearer.`;
    const cause = `the store takes ${Math.round(ms)} ms to answer, so the lease runs out at a tick of ${tickMs} ms`;
    this.report(new HostError("store", `${cause}\n${remedy}`));
  }

  /** Cancels all waiting requests. */
  close(): void {
    this.#isClosed = true;
    for (const end of this.#waiting) end();
    this.#store.close?.();
  }

  /** Returns the answer, or `undefined` if there was none. */
  protected async ask<T>(question: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    if (this.#isClosed || this.#waiting.size >= this.#mostWaiting) return undefined;
    const { controller, uses } = this.#spare ?? { controller: new AbortController(), uses: 0 };
    const [{ signal }, begunMs] = [controller, hostTime.steadyMs()];
    this.#spare = null;
    if (uses === 0) ticksOfRequests.set(signal, this.#tickMs);
    let end: (reason?: unknown) => void = () => {};
    const timeout = setTimeout(() => {
      const remedy = "Check that it runs, and that this process can reach it; or raise tickMs.";
      end(new HostError("store", `the store did not answer within ${this.#patienceMs} ms\n${remedy}`));
    }, this.#patienceMs);
    try {
      const answer = await new Promise<T>((resolve, reject) => {
        end = (reason) => {
          abortWith(controller, reason);
          reject(reason);
        };
        this.#waiting.add(end);
        question(signal).then(resolve, reject);
      });
      if (this.#store.gathersRequests === true && uses < mostUses) this.#spare = { controller, uses: uses + 1 };
      this.#failure = null;
      this.#answersMs = [...this.#answersMs.slice(-2), hostTime.steadyMs() - begunMs];
      if (begunMs - this.#failedAtMs > 10 * this.#patienceMs) this.#reported.clear();
      return answer;
    } catch (thrown) {
      const error: unknown = signal.aborted ? signal.reason : thrown;
      this.#failure = String(error).split("\n")[0]!.slice(0, 400);
      if (!this.#isClosed) this.#noteFailure(error);
      return undefined;
    } finally {
      clearTimeout(timeout);
      this.#waiting.delete(end);
      this.#passWarnings();
    }
  }

  #noteFailure(error: unknown): void {
    if (!isRefusal(error)) {
      this.report(error);
    } else if (this.#refusal === null) {
      this.#refusal = error;
      this.#onRefusal(error);
    }
  }

  #passWarnings(): void {
    const { warnings } = this.#store;
    if (this.#isClosed || !Array.isArray(warnings)) return;
    for (const warning of warnings) {
      if (!(warning instanceof Error) || passedWarnings.has(warning)) continue;
      passedWarnings.add(warning);
      this.#listeners.onWarning(
        warning instanceof HostError ? warning : new HostError("store", warning.message, { cause: warning }),
      );
    }
  }

  /** Errors are of one kind if they differ only in numbers, such as times, ports and ids of requests. */
  report(error: unknown): void {
    const [line] = String(error).slice(0, 400).split("\n");
    const kind = line!.replace(/\b[\da-f]{8}(-[\da-f]+)+|\w*\d\w*/gi, "#");
    this.#failedAtMs = hostTime.steadyMs();
    if (this.#reported.has(kind) || this.#reported.size >= mostReported) {
      this.#listeners.onRepeat?.();
      return;
    }
    this.#reported.add(kind);
    this.#listeners.onError(error);
  }
}
