/** Finds the processes that have ended: their connection was closed, and their port refuses a new one. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { hostTime } from "./time.ts";

/** The pauses before further attempts, in milliseconds. A program that ends may close its port after its connections. */
const pausesMs = [5, 20, 100];

export class ClosedPorts {
  readonly #isRefused: (other: ProcessId) => Promise<boolean> | undefined;
  readonly #found: (refusing: readonly ProcessId[], roundTripMs: number) => void;
  readonly #refusing = new Set<ProcessId>();
  /** The functions that end the attempts for each process. */
  readonly #attempts = new Map<ProcessId, () => void>();

  constructor(
    isRefused: (other: ProcessId) => Promise<boolean> | undefined,
    found: (refusing: readonly ProcessId[], roundTripMs: number) => void,
  ) {
    [this.#isRefused, this.#found] = [isRefused, found];
  }

  /** The connection to a process has ended. */
  check(other: ProcessId, attempt = 0): void {
    this.forget(other);
    const [begunMs, own] = [hostTime.steadyMs(), (): void => {}];
    this.#attempts.set(other, own);
    const judge = (isRefused: boolean | undefined): void => {
      if (this.#attempts.get(other) !== own || isRefused === undefined) return;
      if (isRefused) this.#found([...this.#refusing.add(other)], hostTime.steadyMs() - begunMs);
      else if (attempt < pausesMs.length) {
        this.#attempts.set(
          other,
          hostTime.wait(pausesMs[attempt]!, () => this.check(other, attempt + 1)),
        );
      }
    };
    // The connection may have ended because this process stops. It then forgets all others before this runs.
    const ask = (): Promise<boolean> | undefined =>
      this.#attempts.get(other) === own ? this.#isRefused(other) : undefined;
    void Promise.resolve()
      .then(ask)
      .then(judge, () => {});
  }

  /** A process has connected again, or this one no longer cares. */
  forget(other: ProcessId): void {
    this.#attempts.get(other)?.();
    this.#attempts.delete(other);
    this.#refusing.delete(other);
  }
}
