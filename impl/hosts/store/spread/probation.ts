/**
 * Decides how long a process counts as new. A new process gets only keys that no other process accepts.
 *
 * A process that crashes and restarts in a loop would otherwise take a share with each start, and those keys would
 * never work. Such a process finds the seat of its predecessor, which is no longer renewed.
 */
import type { SeenSeat } from "./reducer/vocabulary.ts";
import { leaseTicks } from "./seats.ts";

/** The keys of a dead predecessor work again after about one lease. This leaves them two more. */
const mostTicks = 3 * leaseTicks;

export class Probation {
  /** The versions of the seats that were held at the start and have not changed since; `null` before the first look. */
  #unchanged: Map<number, string | null> | null = null;
  #hasSeenDeath = false;
  #ticks = 0;

  get isOver(): boolean {
    return this.#ticks >= mostTicks || (this.#unchanged?.size === 0 && !this.#hasSeenDeath);
  }

  tick(): void {
    this.#ticks += 1;
  }

  note(seats: readonly SeenSeat[]): void {
    this.#unchanged ??= new Map(
      seats.filter(({ lease }) => lease !== null).map(({ seat, version }) => [seat, version]),
    );
    for (const { seat, version, age } of seats) {
      if (this.#unchanged.get(seat) !== version) this.#unchanged.delete(seat);
      else if (age !== "fresh") this.#hasSeenDeath = true;
    }
  }
}
