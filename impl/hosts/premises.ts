/**
 * Stands between an algorithm and the lifecycle of one process, and keeps the premises of `HostNeed` that concern the
 * lead. The host between processes, the runner and the host in memory use it.
 */
import type { Leadership } from "../../spec/protocol.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import type { Requirements } from "./needs.ts";

/** What it needs from the host. */
export interface PremisesHost {
  /** Calls `then` when the others have had time to elect another leader. Returns a function that cancels this. */
  rest(then: () => void): () => void;
  /** The leader has changed, as far as the program is to know. */
  tell(leadership: Leadership): void;
  /** Stops the process, and boots it again at once. */
  reboot(): void;
  /** The highest epoch has risen. It should survive a restart. */
  remember(epoch: number): void;
}

export class Premises {
  readonly #self: ProcessId;
  readonly #requirements: Requirements;
  readonly #host: PremisesHost;
  /** What the algorithm has said last. */
  #leadership: Leadership = { leader: null };
  #highest = 0;
  /** The latest epoch of the processes that this boot has met. */
  #latestMet = 0;
  /** Ends the time for which this process stands aside; `null` if it does not. */
  #cancelRest: (() => void) | null = null;

  constructor(self: ProcessId, requirements: Requirements, host: PremisesHost) {
    this.#self = self;
    this.#requirements = requirements;
    this.#host = host;
  }

  /** The highest epoch that has had a leader, as far as this process knows; 0 if its algorithm does not need it. */
  get highestEpoch(): number {
    return this.#highest;
  }

  /** Whether the messages of this process are to be lost, so that the others replace it. */
  get isSilent(): boolean {
    return this.#cancelRest !== null && !this.#requirements.lacks.includes("failover");
  }

  /** The algorithm says who leads. */
  tell(leadership: Leadership): void {
    this.#leadership = leadership;
    if (leadership.leader === this.#self && this.#cancelRest !== null) return;
    this.#endRest();
    if (this.#isOutdated()) {
      this.#host.reboot();
      return;
    }
    if (leadership.leader !== null) this.hear(leadership.epoch ?? 0);
    this.#host.tell(leadership);
  }

  /** Another process, or the disk, knows that this epoch has had a leader. */
  hear(epoch: number): void {
    if (epoch <= this.#highest || !this.#requirements.needs.includes("highest epoch")) return;
    this.#highest = epoch;
    this.#host.remember(epoch);
    if (this.#isOutdated()) this.#host.reboot();
  }

  /** Another process has connected, and is in this epoch. */
  meet(epoch: number): void {
    if (!this.#requirements.needs.includes("no later epoch")) return;
    this.#latestMet = Math.max(this.#latestMet, epoch);
    if (this.#isOutdated()) this.#host.reboot();
  }

  /**
   * Gives up the lead without a restart. To the algorithm, messages of the leader are lost. If no other process takes
   * over, this one leads again.
   *
   * @returns false if the algorithm allows a restart, which the caller then makes
   */
  standAside(): boolean {
    if (!this.#requirements.needs.includes("no restarts")) return false;
    this.#cancelRest ??= this.#host.rest(() => {
      this.#cancelRest = null;
      this.tell(this.#leadership);
    });
    this.#host.tell({ leader: null });
    return true;
  }

  /** The process has stopped. */
  stop(): void {
    this.#leadership = { leader: null };
    this.#latestMet = 0;
    this.#endRest();
  }

  /** The disk is lost. */
  forget(): void {
    this.#highest = 0;
  }

  /** Whether fenced data or another process would refuse this one as the leader. */
  #isOutdated(): boolean {
    const { leader, epoch } = this.#leadership;
    const least = Math.max(this.#highest, this.#latestMet);
    return leader === this.#self && epoch !== undefined && least > 0 && epoch < least;
  }

  #endRest(): void {
    this.#cancelRest?.();
    this.#cancelRest = null;
  }
}
