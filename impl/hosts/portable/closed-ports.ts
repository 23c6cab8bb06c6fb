/**
 * Finds the processes that seem to have ended: their connection was closed, and their port refuses a new one. A proxy or
 * a firewall looks the same, so only `allowTwoLeadersOnDisconnect` turns this on.
 */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { hostTime } from "./time.ts";

/** The pauses before further attempts, in milliseconds. A program that ends may close its port after its connections. */
const pausesMs = [5, 20, 100];

export class ClosedPorts {
  readonly #self: ProcessId;
  readonly #isRefused: (other: ProcessId) => Promise<boolean> | undefined;
  readonly #found: (refusing: readonly ProcessId[], roundTripMs: number) => void;
  readonly #refusing = new Set<ProcessId>();
  /** The functions that end the attempts for each process. */
  readonly #attempts = new Map<ProcessId, () => void>();
  /** Whether the own address was open when another process last connected. Behind a NAT it may never be. */
  #reachesItself = false;

  constructor(
    self: ProcessId,
    isRefused: (other: ProcessId) => Promise<boolean> | undefined,
    found: (refusing: readonly ProcessId[], roundTripMs: number) => void,
  ) {
    this.#self = self;
    this.#isRefused = isRefused;
    this.#found = found;
  }

  /** The connection to a process has ended. Those that have refused earlier may be back, so they are tried again. */
  check(other: ProcessId): void {
    for (const each of new Set([...this.#refusing, other])) this.#attempt(each, 0);
  }

  /** A leader has lost a connection. The others may find that its port refuses them, as when its proxy has stopped. */
  checkOwn(): void {
    if (this.#reachesItself) this.#attempt(this.#self, 0);
  }

  /** A process has connected. */
  noteConnected(other: ProcessId): void {
    this.forget(other);
    this.forget(this.#self);
    this.#ask(this.#self, (isRefused) => {
      this.#reachesItself = !isRefused;
    });
  }

  /** Drops what is known of a port, and ends the attempts. */
  forget(other: ProcessId): void {
    this.#attempts.get(other)?.();
    this.#attempts.delete(other);
    this.#refusing.delete(other);
  }

  #attempt(other: ProcessId, attempt: number): void {
    this.forget(other);
    const begunMs = hostTime.steadyMs();
    this.#ask(other, (isRefused) => {
      if (isRefused) this.#found([...this.#refusing.add(other)], hostTime.steadyMs() - begunMs);
      else if (attempt < pausesMs.length) {
        const again = (): void => this.#attempt(other, attempt + 1);
        this.#attempts.set(other, hostTime.wait(pausesMs[attempt]!, again));
      }
    });
  }

  /** Tries a port, and calls `judge` unless the port is forgotten before that. */
  #ask(other: ProcessId, judge: (isRefused: boolean) => void): void {
    const own = (): void => {};
    this.#attempts.set(other, own);
    const isWanted = (): boolean => this.#attempts.get(other) === own;
    // The connection may have ended because this process stops. It then forgets all others before this runs.
    void Promise.resolve()
      .then(() => (isWanted() ? this.#isRefused(other) : undefined))
      .then(
        (isRefused) => isRefused !== undefined && isWanted() && judge(isRefused),
        () => {},
      );
  }
}
