/**
 * A change of the list of processes while the election continues.
 *
 * Processes are restarted one after the other with the new list. Those with the old list and those
 * with the new one exchange no messages. If both groups could elect, there would be two leaders. So
 * a process with a new list takes no part until a majority of the old list has moved to the new
 * one. From then on the old list has no majority any more. A process that is not in the new list
 * counts as one that has left.
 *
 * The new list must not use any epoch of the old one. So each process begins above all epochs that
 * it knows.
 *
 * The same holds for parameters that change whose votes count: see `Voting`.
 */

import { isQuorum } from "../../../../spec/quorum.ts";
import { writeSorted } from "../../../../spec/values.ts";
import type { ProcessId } from "../../../../spec/vocabulary.ts";
import type { Kept } from "../kept.ts";
import { meetsEveryQuorum, type Voting } from "../voting.ts";

export class Change {
  /** The earlier lists with which processes may still take part. */
  readonly former: readonly (readonly ProcessId[])[];
  readonly formerVotings: readonly Voting[];
  readonly #members: readonly ProcessId[];
  readonly #moved: Set<ProcessId>;
  #epoch = 0;
  /** The earlier votings whose latest epoch must be heard from their own voters. */
  #asked: readonly Voting[] = [];

  private constructor(
    self: ProcessId,
    former: readonly (readonly ProcessId[])[],
    members: readonly ProcessId[],
    formerVotings: readonly Voting[] = [],
  ) {
    this.formerVotings = formerVotings;
    this.former = former;
    this.#members = members;
    this.#moved = new Set([self]);
  }

  /** The change that a process is in when it boots with these members; `null` if there is none. */
  static of(self: ProcessId, kept: Kept | null, members: readonly ProcessId[], voting?: Voting): Change | null {
    if (kept?.members === undefined) return null;
    const lists = [...(kept.former ?? []), kept.members];
    const former = lists.filter((list) => list.join() !== members.join());
    const votings = [...(kept.formerVotings ?? []), ...(kept.voting === undefined ? [] : [kept.voting])];
    const formerVotings = votings.filter((each) => writeSorted(each) !== writeSorted(voting));
    return former.length + formerVotings.length === 0 ? null : new Change(self, former, members, formerVotings);
  }

  /** Waits for a majority that lists the same members in the same order. */
  static ofOrder(self: ProcessId, members: readonly ProcessId[]): Change {
    return new Change(self, [members], members);
  }

  /** Another process also has the new list. `epoch` is the latest that it knows. */
  heard(other: ProcessId, epoch: number | null): void {
    this.#moved.add(other);
    this.#epoch = Math.max(this.#epoch, epoch ?? 0);
  }

  /**
   * Also waits for a voter of every earlier election. Without the clock, only those know which epochs were used.
   *
   * @returns false if too few voters remain for that
   */
  awaitLatestEpoch(): boolean {
    const ofLists = this.former.map((voters): Voting => ({ voters, quorums: "majorities" }));
    const votings = this.formerVotings.length > 0 ? this.formerVotings : ofLists;
    this.#asked = votings.filter((voting) => meetsEveryQuorum(voting, (process) => this.#members.includes(process)));
    return this.#asked.length === votings.length;
  }

  /** Whether no earlier list or voting can elect any more. */
  get isSafe(): boolean {
    const hasLeft = (process: ProcessId): boolean => this.#moved.has(process) || !this.#members.includes(process);
    return (
      this.former.every((list) => isQuorum(list, list.filter(hasLeft))) &&
      this.formerVotings.every((voting) => meetsEveryQuorum(voting, hasLeft)) &&
      this.#asked.every((voting) => meetsEveryQuorum(voting, (process) => this.#moved.has(process)))
    );
  }

  /** The remaining processes of earlier lists and votings that have not shown the new setting. */
  get missing(): readonly ProcessId[] {
    const earlier = [...this.former, ...this.formerVotings.map(({ voters }) => voters)].flat();
    return this.#members.filter((process) => earlier.includes(process) && !this.#moved.has(process));
  }

  /** The latest epoch that is known. */
  get epoch(): number {
    return this.#epoch;
  }
}

/**
 * The time before a change to a shorter list. The removed processes are stopped, so the others may need this one for a
 * majority of the old list. It keeps the old list until a majority of the new list can change together.
 *
 * This adds nothing to what can happen: it is as if the process had been restarted with the new list later.
 */
export class Shrink {
  /** The list that the process keeps for now, in ascending order. */
  readonly former: readonly ProcessId[];
  readonly #members: readonly ProcessId[];
  readonly #ready: Set<ProcessId>;

  private constructor(self: ProcessId, former: readonly ProcessId[], members: readonly ProcessId[]) {
    this.former = former;
    this.#members = members;
    this.#ready = new Set([self]);
  }

  /** `null` unless the list on the disk was in use, and `members` only lacks some of its processes. */
  static of(self: ProcessId, kept: Kept | null, members: readonly ProcessId[]): Shrink | null {
    const former = kept?.former === undefined ? (kept?.members ?? []) : [];
    const isShorter = members.length < former.length && members.every((process) => former.includes(process));
    return isShorter ? new Shrink(self, former, members) : null;
  }

  /** Another process has this list, or wants to change to it. */
  heard(other: ProcessId, members: readonly ProcessId[]): void {
    if (members.join() === this.#members.join()) this.#ready.add(other);
  }

  /** Whether a majority of the new list is ready. */
  get isOver(): boolean {
    return isQuorum(this.#members, [...this.#ready]);
  }
}
