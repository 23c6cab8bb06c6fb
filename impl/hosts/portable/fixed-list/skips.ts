/**
 * After a change of the list, each process skips to the epoch of its clock. So one that starts late is ahead of the
 * leader that the others have elected. With Omni-Paxos and ZooKeeper, it then neither follows nor deposes that leader.
 * So its pulses name the epoch to which it has skipped, and such a leader boots again.
 */
import type { Leadership } from "../../../../spec/protocol.ts";
import type { Cluster } from "../../../../spec/vocabulary.ts";
import { findTraits } from "../../../algorithms/requirements.ts";
import type { Requirements } from "../../needs.ts";

export class Skips {
  /** The epoch to which this process has skipped; 0 if the others need not know any. */
  own = 0;
  /** The lowest epoch for the next boot. */
  least = 0;
  readonly #hasRounds: boolean;
  readonly #isNeeded: boolean;

  constructor(requirements: Requirements) {
    this.#hasRounds = findTraits(requirements).hasRounds === true;
    this.#isNeeded = this.#hasRounds || requirements.needs.includes("no later epoch");
  }

  /** This process starts in this epoch after a change, or after it has followed the skip of another. */
  note(epoch: number): void {
    if (this.#isNeeded) this.own = epoch;
  }

  /** Another process has skipped to `theirs`. Returns whether this one must boot again. */
  hear(theirs: number, { leader, epoch = theirs }: Leadership, { self, processes }: Cluster): boolean {
    if (!this.#isNeeded || epoch >= theirs) return false;
    // Followers of Omni-Paxos also skip to the round of that ballot, or they would elect another leader below it.
    const round = this.#hasRounds ? theirs - (theirs % processes.length) : 0;
    const isBehind = round > Math.max(epoch, this.least);
    if (isBehind) this.least = round;
    return isBehind || leader === self;
  }
}
