/**
 * Decides how long a process counts as new. A new process gets only keys that no other process accepts.
 *
 * A process that crashes and restarts in a loop would otherwise take a share with each start, and those keys would
 * never work. Such a process finds the seat of its predecessor, which is no longer renewed or has just expired.
 *
 * A process that is too slow can renew its lease too late for itself, but soon enough for the others. It would keep
 * its keys without working on them. So it counts as new again until its renewals have been in time for a while.
 */
import { hostTime } from "../../portable/time.ts";
import type { Assignment, SeenSeat } from "./reducer/vocabulary.ts";
import { leaseTicks } from "./seats.ts";

/** The keys of a dead predecessor work again after about one lease. This leaves them two more. */
const mostTicks = 3 * leaseTicks;

/** A process is unsteady after so many late renewals, with no steady time of this length between them. */
export const mostLapses = 3;
const steadyTicks = 10 * leaseTicks;

export class Probation {
  readonly #tickMs: number;
  #lapses = 0;
  #epochOfLapse = 0;
  #steadyFromMs = 0;
  /** The versions of the seats that were held at the start and have not changed since; `null` before the first look. */
  #unchanged: Map<number, string | null> | null = null;
  #hasSeenDeath = false;
  #ticks = 0;

  constructor(tickMs: number) {
    this.#tickMs = tickMs;
  }

  get isUnsteady(): boolean {
    return this.#lapses >= mostLapses && hostTime.steadyMs() < this.#steadyFromMs;
  }

  get isOver(): boolean {
    if (this.isUnsteady) return false;
    return this.#ticks >= mostTicks || (this.#unchanged?.size === 0 && !this.#hasSeenDeath);
  }

  tick(): void {
    this.#ticks += 1;
  }

  /** A renewal has come too late. Returns how many have in a row. */
  noteLapse({ epoch, entries }: Assignment, seat: number | undefined): number {
    // If all keys of the others have started anew since the last time, the store had failed for them, too.
    const others = entries.filter(({ owner }) => owner !== null && owner !== seat);
    const wasShared = others.length > 0 && others.every((entry) => entry.epoch > this.#epochOfLapse);
    if (wasShared && !this.isUnsteady) this.#lapses = 0;
    this.#epochOfLapse = epoch;
    const nowMs = hostTime.steadyMs();
    this.#lapses = nowMs < this.#steadyFromMs ? this.#lapses + 1 : 1;
    this.#steadyFromMs = nowMs + steadyTicks * this.#tickMs;
    return this.#lapses;
  }

  note(seats: readonly SeenSeat[], hasSeenEviction: boolean): void {
    this.#hasSeenDeath ||= hasSeenEviction;
    this.#unchanged ??= new Map(
      seats.filter(({ lease }) => lease !== null).map(({ seat, version }) => [seat, version]),
    );
    for (const { seat, version, age } of seats) {
      if (this.#unchanged.get(seat) !== version) this.#unchanged.delete(seat);
      else if (age !== "fresh") this.#hasSeenDeath = true;
    }
  }
}
