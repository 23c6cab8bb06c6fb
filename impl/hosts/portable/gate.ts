/** Boots one process once it is alone with its id, has read its storage, and has rested. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { Files } from "./files.ts";
import type { Network } from "./network.ts";
import type { Ticks } from "./ticks.ts";

/** The other parts of the process. */
interface Parts {
  /** Whether `load` may be called more than once without a reason. */
  readonly mayLoadAgain: boolean;
  readonly files: Files;
  readonly network: Network;
  readonly ticks: Ticks;
}

/** What the gate asks of the process. */
interface Running {
  /** @param isOutdated - says whether the process has closed, paused or booted again since */
  boot(isOutdated: () => boolean): void;
  stop(): void;
  /** The process cannot continue. */
  end(error: unknown): void;
  /** Three times the longest timer, in milliseconds. */
  restMs(): number;
}

export class Gate {
  /** The processes that were connected just before this boot; `null` after a start or a rest. */
  wereConnected: readonly ProcessId[] | null = null;
  /** The number of this boot. */
  incarnation = 0;
  /** Whether the storage may have something that this process has not read. */
  mustRead = true;
  readonly #parts: Parts;
  readonly #process: Running;
  #isClosed = false;
  #rest: ReturnType<typeof setTimeout> | null = null;
  /** How often a boot was begun. Only the latest one continues after a wait. */
  #boots = 0;
  #hasOutwaitedTick = false;

  constructor(parts: Parts, process: Running) {
    this.#parts = parts;
    this.#process = process;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isResting(): boolean {
    return this.#rest !== null;
  }

  /**
   * Listens, and reads the storage if that is safe.
   *
   * @throws HostError, after it has released both
   */
  async open(): Promise<void> {
    const { mayLoadAgain, files, network } = this.#parts;
    await network.listen();
    try {
      // A storage that is read once must be read after the last write of the program that this one replaces.
      if (mayLoadAgain || (await network.isAloneAtFirst())) {
        this.mustRead = false;
        await files.open();
      }
    } catch (error) {
      this.close();
      await network.close();
      await files.close();
      throw error;
    }
  }

  /** The process never boots again. */
  close(): void {
    this.#isClosed = true;
    if (this.#rest !== null) clearTimeout(this.#rest);
  }

  boot(wereConnected: readonly ProcessId[] | null = null): void {
    this.wereConnected = wereConnected;
    this.#boot().catch((error: unknown) => this.#process.end(error));
  }

  /** Stays silent until the others have elected another leader, and boots again. */
  pause(): void {
    if (this.#isClosed || this.#rest !== null) return;
    // A listener of `lost` may close the process, which cancels this timer.
    this.restFor(1, () => this.boot());
    this.#process.stop();
  }

  /** Stops the process, and boots it again at once. */
  reboot(): void {
    const { connected } = this.#parts.network;
    this.#process.stop();
    this.boot(connected);
  }

  /** Calls `then` after this part of a rest, unless the process is closed before. */
  restFor(part: number, then: () => void): void {
    this.#rest = setTimeout(() => {
      this.#rest = null;
      then();
    }, part * this.#process.restMs());
  }

  async #boot(): Promise<void> {
    const { mayLoadAgain, files, network, ticks } = this.#parts;
    const boot = ++this.#boots;
    // It may pause in the meantime.
    const isOutdated = (): boolean => this.#isClosed || this.#rest !== null || boot !== this.#boots;
    await files.idle;
    if (isOutdated()) return;
    await network.whenAlone();
    if (isOutdated()) return;
    // Even if no other program has answered, one may have saved and left since the last read.
    if (this.mustRead || (mayLoadAgain && network.mayHaveTwin)) {
      this.mustRead = false;
      await files.read();
    }
    if (isOutdated()) return;
    const { kept } = files;
    const rest = this.#hasOutwaitedTick ? 0 : ticks.restAfter(kept?.tickMs);
    this.#hasOutwaitedTick = true;
    if (rest > 0) return this.restFor(rest, () => this.boot());
    // A process that lost its disk does not know its last incarnation. The clock gives a later one, unless it was set
    // back.
    this.incarnation = Math.max((kept?.incarnation ?? 0) + 1, Date.now());
    this.#process.boot(isOutdated);
  }
}
