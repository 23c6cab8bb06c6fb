/**
 * Decides in which epoch a process with a fixed list boots, for `createElector` and `createRunner`.
 *
 * A stored state does not show that it comes from a backup. But all processes stop for such a restore. So after each stop
 * of all, they skip to the epoch of the clock. To skip at every start would let a follower depose its leader.
 *
 * Each program has a *floor*: the clock's epoch at its start, or the lowest floor of a program that it has met. So a
 * floor is never older than the last moment at which no process ran.
 *
 * | the process | boots in at least |
 * |---|---|
 * | has stored nothing, or has another list | the clock's epoch. It may have forgotten a vote in any earlier one |
 * | has stored an epoch below its floor | its floor, after it has asked the others for a lower one |
 * | was given `firstEpoch` | that epoch, and neither of the above |
 *
 * Invariant: no process runs in an epoch below the clock's at the last stop of all. Epochs advance more slowly than the
 * clock, so that is above each epoch from before the stop, whatever is stored.
 *
 * Example: three processes start with the floor 1000, and elect in epoch 1001. Process 3 restarts when the clock gives
 * 5000. Process 1 tells it the floor 1000, so it skips nothing. Later all restart at 9000. Nobody knows a lower floor, and
 * the next leader has epoch 9001.
 *
 * A process that skips later than the others is ahead of their leader. With Omni-Paxos and ZooKeeper, it then neither
 * follows nor deposes that leader. So it tells the others its epoch, and such a leader boots again.
 */
import type { Leadership } from "../../spec/protocol.ts";
import { isQuorum } from "../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../spec/vocabulary.ts";
import { findTraits } from "../algorithms/requirements.ts";
import { HostError } from "./error.ts";
import { raised, type Skipping } from "./first-epoch.ts";
import type { Requirements } from "./needs.ts";

/** What the decision depends on. */
interface Setup {
  readonly algorithm: Skipping & { readonly hostEpochs?: unknown };
  readonly cluster: Cluster;
  readonly requirements: Requirements;
  readonly firstEpoch: number | undefined;
  /** The epoch of the clock; 0 if it does not show the date. */
  readClock(): number;
}

/** What a process says about itself when it meets another. */
export interface Standing {
  /** `null` if neither it nor a program that it has met has a clock. Absent if it does not skip after a stop of all. */
  readonly floor?: number | null;
  /** The latest epoch that it knows. */
  readonly epoch?: number | null;
}

export class Skips {
  /** The latest epoch in which this process, or one that it follows, has booted; 0 if the others need not know any. */
  own = 0;
  readonly #setup: Setup;
  readonly #hasRounds: boolean;
  readonly #joinsNoEarlier: boolean;
  /** The processes whose floor is known, including this one. */
  readonly #met: Set<ProcessId>;
  #floor: number | null;
  /** The epoch to which another process has skipped, if this one has to follow. */
  #least = 0;
  /** Whether another process has shown that the stored state is not the last that this one wrote. */
  #isRestored = false;

  constructor(setup: Setup) {
    const { algorithm, cluster, requirements, firstEpoch } = setup;
    const { needs, lacks } = requirements;
    const traits = findTraits(requirements);
    this.#setup = setup;
    this.#hasRounds = traits.hasRounds === true;
    this.#joinsNoEarlier = needs.includes("no later epoch");
    this.#met = new Set([cluster.self]);
    // `epochs` alone allows only a shift of all processes by the same distance.
    const maySkip = traits.epochs !== undefined || algorithm.hostEpochs !== undefined;
    const isOfUse = !lacks.includes("rising epochs") && !lacks.includes("restart of all");
    this.#floor = firstEpoch === undefined && maySkip && isOfUse ? setup.readClock() || null : 0;
  }

  get terms(): Pick<Standing, "floor"> {
    return this.#floor === 0 ? {} : { floor: this.#floor };
  }

  /** The processes whose floor is not known. */
  get unmet(): readonly ProcessId[] {
    return this.#setup.cluster.processes.filter((process) => !this.#met.has(process));
  }

  /**
   * Another program that runs now has answered.
   *
   * @param stored - the durable value of this process; it matters only before a boot
   */
  meet(other: ProcessId, { floor = 0, epoch }: Standing, stored: unknown): void {
    const { cluster, requirements } = this.#setup;
    this.#met.add(other);
    if (floor !== null) this.#floor = Math.min(this.#floor ?? floor, floor);
    // The first process of a lease stores each epoch before any other learns of it. Only its storage counts.
    const keepsAll = requirements.needs.includes("first process") && cluster.self === cluster.processes[0];
    if (keepsAll && stored !== undefined && (epoch ?? 0) > (this.#findEpoch(stored) ?? 0)) this.#isRestored = true;
  }

  /** Whether a boot would skip to the floor, and more answers could prevent that. After a majority, they seldom do. */
  mustAsk(stored: unknown): boolean {
    const { algorithm, cluster } = this.#setup;
    if (stored === undefined || isQuorum(cluster.processes, [...this.#met])) return false;
    return raised(algorithm, cluster, stored, this.#floor ?? 0) !== stored;
  }

  /**
   * The durable value from which the process boots.
   *
   * @param hasChanged - whether it has stored this value with another list
   * @param highest - the highest epoch that has had a leader, if the algorithm needs it
   * @throws HostError `option` if the list has changed, and `firstEpoch` is not even above the stored epoch
   */
  boot(stored: unknown, hasChanged: boolean, highest: number): unknown {
    const { algorithm, cluster, firstEpoch, readClock } = this.#setup;
    const usual = stored === undefined || this.#isRestored ? readClock() : 0;
    const least = hasChanged ? this.#findEpochAfterChange(stored) : (firstEpoch ?? Math.max(usual, this.#floor ?? 0));
    const durable = raised(algorithm, cluster, stored, Math.max(least, highest, this.#least));
    this.#isRestored = false;
    // It may have skipped in an earlier boot.
    if (this.#joinsNoEarlier || this.#hasRounds) this.own = this.#findEpoch(durable) ?? 0;
    return durable;
  }

  /** Another process has skipped to `theirs`. Returns whether this one must boot again. */
  hear(theirs: number, { leader, epoch }: Leadership): boolean {
    const { self, processes } = this.#setup.cluster;
    if (epoch === undefined) return false;
    // A process that was down may meet only this one. Far behind, it would stand in vain, and keep this one from standing.
    if (this.#hasRounds && epoch >= theirs) this.own = Math.max(this.own, theirs);
    if (!(this.#hasRounds || this.#joinsNoEarlier) || epoch >= theirs) return false;
    if (this.#joinsNoEarlier) {
      this.#least = Math.max(this.#least, theirs);
      return leader === self;
    }
    // Followers of Omni-Paxos also skip to the round of that ballot, or they would elect another leader below it.
    const round = theirs - (theirs % processes.length);
    const isBehind = round > Math.max(epoch, this.#least);
    if (isBehind) this.#least = round;
    return isBehind || leader === self;
  }

  /** The epoch in which a process would boot from this value, if its algorithm shows one. */
  #findEpoch(durable: unknown): number | undefined {
    const { algorithm, cluster } = this.#setup;
    return algorithm.protocol.leadership(cluster, algorithm.protocol.init(cluster, durable)).epoch;
  }

  /** Only the clock or the user knows how far the processes of the old list have come. */
  #findEpochAfterChange(durable: unknown): number {
    const { algorithm, firstEpoch, readClock } = this.#setup;
    const stored = algorithm.epochs?.durable === undefined ? undefined : this.#findEpoch(durable);
    if (stored === undefined) return firstEpoch ?? readClock();
    if (firstEpoch === undefined) return Math.max(readClock(), stored + 1);
    if (firstEpoch > stored) return firstEpoch;
    throw new HostError(
      "option",
      `the list of processes or voters has changed, and firstEpoch is ${firstEpoch}, although this process has reached epoch ${stored}\nEpochs would repeat. Start all processes with a firstEpoch above the latest epoch, or leave it out.`,
    );
  }
}
