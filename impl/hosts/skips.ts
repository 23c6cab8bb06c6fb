/**
 * Decides in which epoch a process with a fixed list boots, for `createElector` and `createRunner`.
 *
 * A stored state does not show that it comes from a backup. But all processes stop for such a restore. So after each stop
 * of all, they skip to the epoch of the clock. To skip at every start would let a follower depose its leader.
 *
 * A program's *floor* is the epoch of the first election that it has seen, or the lowest floor of a program that it has
 * met. After a stop of all, nobody has one. So each voter of the first election has skipped by its own clock, and one
 * right clock among them is enough.
 *
 * | the process | boots in at least |
 * |---|---|
 * | has stored nothing, or has another list | the clock's epoch. It may have forgotten a vote in any earlier one |
 * | has a floor | that floor |
 * | has asked the others for a floor in vain | the clock's epoch at its start |
 * | was given `firstEpoch` | that epoch, and none of the above |
 *
 * Invariant: no leader has an epoch below the clock's at the last stop of all. Epochs advance more slowly than the clock,
 * so that is above each epoch from before the stop, whatever is stored.
 *
 * Example: three processes start when the clock gives 1000, and elect in epoch 1001. Process 3 restarts at 5000. Process 1
 * tells it the floor 1001, so it skips nothing. Later all restart at 9000. Nobody has a floor, and the next leader has
 * epoch 9001.
 *
 * A process that skips later than the others is ahead of their leader. With Omni-Paxos, ZooKeeper and Stoller's algorithm,
 * it does not depose that leader. So it tells the others its epoch, and such a leader boots again.
 */
import type { Leadership } from "../../spec/protocol.ts";
import { isQuorum } from "../../spec/quorum.ts";
import type { Cluster, ProcessId } from "../../spec/vocabulary.ts";
import { findTraits } from "../algorithms/requirements.ts";
import type { ReadClock } from "./clock-epochs.ts";
import { HostError } from "./error.ts";
import { listEpochs, raised, type Skipping } from "./first-epoch.ts";
import type { Requirements } from "./needs.ts";

/** What the decision depends on. */
interface Setup {
  readonly algorithm: Skipping & { readonly hostEpochs?: unknown };
  readonly cluster: Cluster;
  readonly requirements: Requirements;
  readonly firstEpoch: number | undefined;
  readonly readClock: ReadClock;
}

/** What a process says about itself when it meets another. */
export interface Standing {
  /** `null` if it has none, and 0 if it does not skip after a stop of all. Absent if it does not know of floors. */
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
  /** The epoch of the clock at the start; `null` until it is needed. */
  #start: number | null = null;
  #floor: number | null;
  /** The leader that the last boot has found in its storage. */
  #stored: Leadership = { leader: null };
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
    const followsClock = firstEpoch === undefined && maySkip && isOfUse;
    this.#floor = followsClock ? null : 0;
  }

  get terms(): Pick<Standing, "floor"> {
    return { floor: this.#floor };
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
  meet(other: ProcessId, { floor, epoch }: Standing, stored: unknown): void {
    const { cluster, requirements } = this.#setup;
    this.#met.add(other);
    if (floor !== null) this.#lowerFloor(floor ?? 0);
    // The first process of a lease stores each epoch before any other learns of it. Only its storage counts.
    const keepsAll = requirements.needs.includes("first process") && cluster.self === cluster.processes[0];
    if (!keepsAll || stored === undefined) return;
    if ((epoch ?? 0) > (this.#findLeadership(stored).epoch ?? 0)) this.#isRestored = true;
  }

  /** The algorithm says who leads. A leader from the storage may be from before a stop of all. */
  noteLeader({ leader, epoch }: Leadership): void {
    if (leader === null || epoch === undefined) return;
    // Such an algorithm lets a process elect itself, whatever its clock shows.
    if (this.#setup.requirements.needs.includes("answers in time") && !this.#hasMetMajority) return;
    if (leader !== this.#stored.leader || epoch !== this.#stored.epoch) this.#lowerFloor(epoch);
  }

  /** Whether a boot would skip, and more answers could prevent that. For the floor, they seldom do after a majority. */
  mustAsk(stored: unknown): boolean {
    const { algorithm, cluster } = this.#setup;
    if (stored === undefined || this.#hasMetMajority) return false;
    return raised(algorithm, cluster, stored, this.#findFloorOrStart(stored)) !== stored;
  }

  /**
   * The durable value from which the process boots.
   *
   * @param hasChanged - whether it has stored this value with another list
   * @param highest - the highest epoch that has had a leader, if the algorithm needs it
   * @throws HostError `option` if the list has changed, and `firstEpoch` is not even above the stored epoch
   */
  boot(stored: unknown, hasChanged: boolean, highest: number): unknown {
    const { algorithm, cluster, requirements, firstEpoch } = this.#setup;
    const least = hasChanged ? this.#findEpochAfterChange(stored) : (firstEpoch ?? this.#findUsualEpoch(stored));
    const durable = raised(algorithm, cluster, stored, Math.max(least, highest, this.#least));
    this.#isRestored = false;
    this.#stored = this.#findLeadership(durable);
    // It may have skipped in an earlier boot.
    if (this.#joinsNoEarlier || this.#hasRounds) this.own = this.#stored.epoch ?? 0;
    else if (requirements.needs.includes("highest epoch")) this.own = least;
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

  get #hasMetMajority(): boolean {
    return isQuorum(this.#setup.cluster.processes, [...this.#met]);
  }

  #lowerFloor(epoch: number): void {
    this.#floor = Math.min(this.#floor ?? epoch, epoch);
  }

  /** The leader and the epoch with which a process would boot from this value. */
  #findLeadership(durable: unknown): Leadership {
    const { algorithm, cluster } = this.#setup;
    return algorithm.protocol.leadership(cluster, algorithm.protocol.init(cluster, durable));
  }

  #findUsualEpoch(stored: unknown): number {
    const mayHaveForgotten = stored === undefined || this.#isRestored;
    return Math.max(mayHaveForgotten ? this.#readClock(stored) : 0, this.#findFloorOrStart(stored));
  }

  #findFloorOrStart(stored: unknown): number {
    if (this.#floor !== null) return this.#floor;
    this.#start ??= this.#readClock(stored);
    return this.#start;
  }

  #readClock(stored: unknown): number {
    const { algorithm, cluster, readClock } = this.#setup;
    const known = stored === undefined || !algorithm.epochs ? [] : listEpochs(algorithm.epochs, cluster, stored);
    return readClock(Math.max(0, ...known));
  }

  /** Only the clock or the user knows how far the processes of the old list have come. */
  #findEpochAfterChange(durable: unknown): number {
    const { algorithm, firstEpoch } = this.#setup;
    const stored = algorithm.epochs?.durable === undefined ? undefined : this.#findLeadership(durable).epoch;
    if (stored === undefined) return firstEpoch ?? this.#readClock(durable);
    if (firstEpoch === undefined) return Math.max(this.#readClock(durable), stored + 1);
    if (firstEpoch > stored) return firstEpoch;
    throw new HostError(
      "option",
      `the list of processes or voters has changed, and firstEpoch is ${firstEpoch}, although this process has reached epoch ${stored}\nEpochs would repeat. Start all processes with a firstEpoch above the latest epoch, or leave it out.`,
    );
  }
}
