/**
 * A rollout takes its next step as soon as a process is ready, or has ended. So both wait for the change of the voters
 * that the step allows. Both waits also end when the leader changes nothing, unless the next step would leave no majority.
 */
import type { ProcessId } from "../../../../spec/vocabulary.ts";
import { isSameList } from "../../voters/roster.ts";

/** A leader that has changed no voter for this long has nothing more to change. */
export const quietTicks = 4;

export class Settling {
  /** Whether the changes after the start of the process are over. */
  isOver = false;
  readonly #self: ProcessId;
  readonly #wish: readonly ProcessId[];
  readonly #wait: (then: () => void) => () => void;
  readonly #awaitsRemoval: () => boolean;
  #cancel: () => void = () => {};
  #release: () => void = () => {};

  /**
   * @param wait - calls a function after `quietTicks`, unless the returned function is called or the process stops
   * @param awaitsRemoval - whether the process still needs voters that the rollout would stop next
   */
  constructor(
    self: ProcessId,
    wish: readonly ProcessId[],
    wait: (then: () => void) => () => void,
    awaitsRemoval: () => boolean,
  ) {
    this.#self = self;
    this.#wish = wish;
    this.#wait = wait;
    this.#awaitsRemoval = awaitsRemoval;
  }

  /** The leader or the voters have changed. */
  note(leader: ProcessId | null, voters: readonly ProcessId[]): void {
    if (!voters.includes(this.#self)) this.#release();
    this.#cancel();
    if (this.isOver || leader === null) return;
    const end = (): void => {
      if (this.#awaitsRemoval()) this.#cancel = this.#wait(end);
      else this.isOver = true;
    };
    if (isSameList(voters, this.#wish)) end();
    else this.#cancel = this.#wait(end);
  }

  whenRemoved(): Promise<void> {
    return new Promise((resolve) => {
      this.#release = resolve;
      this.#wait(resolve);
    });
  }

  stop(): void {
    this.#release();
  }
}
