/**
 * A removal of half of the voters or more must happen while they still run: the others cannot elect without them. A
 * leader with the shorter list removes them by itself. A leader that is to be removed never gets that list, so it hands
 * the lead to a process that has it. Until the voters have changed, the rollout must not go on to stop anybody.
 *
 * Both rules wait until all voters that stay have the shorter list. Before that, the same lists could be those of a
 * growth, and the rollout still has restarts to do.
 *
 * Example: the voters are 1 to 5, and 5 leads. Process 1 restarts with the list of 1 and 2. It is ready, since 2 still
 * lists all five. Process 2 restarts with that list, too, and is not ready. Process 5 hands over to one of the two, which
 * removes the three others. Now 2 is ready.
 */
import type { Cluster, ProcessId } from "../../../../spec/vocabulary.ts";
import { isMajority, isSameList } from "../../voters/roster.ts";

export class Removal {
  readonly #self: ProcessId;
  /** The list of this process, and the last one that each other process has introduced itself with. */
  readonly #lists = new Map<ProcessId, readonly ProcessId[]>();

  constructor({ self, processes }: Cluster) {
    this.#self = self;
    this.noteList(self, processes);
  }

  noteList(process: ProcessId, list: readonly ProcessId[]): void {
    this.#lists.set(process, list);
  }

  /** Whether this process needs voters that it does not list, and knows of no restart that has to come first. */
  isAwaited(voters: readonly ProcessId[]): boolean {
    return this.#isDue(this.#self, voters);
  }

  /** Whether this process, which leads, must hand over to another one, so that it can be removed. */
  needsHandover(heir: ProcessId, voters: readonly ProcessId[]): boolean {
    const staying = this.#listStaying(heir, voters);
    const areAllKnown = staying.every((voter) => this.#lists.has(voter));
    // Otherwise, two processes that omit each other would pass the lead back and forth.
    const listsHeir = this.#listStaying(this.#self, voters).includes(heir);
    return !staying.includes(this.#self) && listsHeir && areAllKnown && this.#isDue(heir, voters);
  }

  /** Whether a voter lists no majority, and none of the voters that it lists is known to want others. */
  #isDue(process: ProcessId, voters: readonly ProcessId[]): boolean {
    const staying = this.#listStaying(process, voters);
    if (!staying.includes(process) || isMajority(voters, staying)) return false;
    const known = staying.filter((voter) => this.#lists.has(voter));
    return known.every((voter) => isSameList(this.#listStaying(voter, voters), staying));
  }

  #listStaying(process: ProcessId, voters: readonly ProcessId[]): readonly ProcessId[] {
    return voters.filter((voter) => this.#lists.get(process)?.includes(voter));
  }
}
