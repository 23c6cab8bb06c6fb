/** Runs the reducer of `reducer/seat.ts` on a store and a clock. */
import type { Clock } from "../../clock.ts";
import { noSeat, type Seat, type SeatEffect, type SeatEvent, stepSeat } from "./reducer/seat.ts";
import type { Member } from "./reducer/vocabulary.ts";
import { type Seats, tenureTicks } from "./seats.ts";

interface Listeners {
  seated(member: Member): void;
  unseated(): void;
  renewed(): void;
  /** A tenure was over before a write was answered. */
  late(): void;
  /** The seat has the lease, but the process has learned that too late to rely on it. */
  missed(): void;
  /** While this is true, the lease is not written. For the reducer, those writes are lost. */
  isAbsent(): boolean;
}

interface Tenure {
  isOver: boolean;
  cancel(): void;
}

export class SeatRunner {
  readonly #seats: Seats;
  readonly #clock: Clock;
  readonly #tenureMs: number;
  readonly #listeners: Listeners;
  #state: Seat = noSeat;
  #waiting = 0;
  /** The tenure that the lease rests on, and that of the last write with an answer. */
  #tenure: Tenure | null = null;
  #answered: Tenure | null = null;
  #hasLeft: () => void = () => {};

  constructor(seats: Seats, clock: Clock, tickMs: number, listeners: Listeners) {
    this.#seats = seats;
    this.#clock = clock;
    this.#tenureMs = tenureTicks * tickMs;
    this.#listeners = listeners;
  }

  feed(event: SeatEvent): void {
    const [state, ...effects] = stepSeat(this.#state, event);
    this.#state = state;
    for (const effect of effects) {
      if (effect.type === "write") void this.#write(effect);
      else if (effect.type === "extend") this.#extend();
      else if (effect.type === "seated") this.#listeners.seated(effect.member);
      else if (effect.type === "unseated") this.#listeners.unseated();
      else this.#hasLeft();
    }
  }

  /** Frees the seat. If the store does not answer, this ends after a tenure, and the lease runs out. */
  async leave(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#hasLeft = resolve;
      this.#clock.arm(this.#tenureMs, resolve);
      this.feed({ type: "leave" });
    });
    this.#state = noSeat;
  }

  #extend(): void {
    this.#tenure?.cancel();
    this.#tenure = this.#answered;
    this.#listeners.renewed();
  }

  /** Each write has its own timer, which runs from before it is sent. So no pause can make a tenure longer. */
  #beginTenure(): Tenure {
    const tenure: Tenure = {
      isOver: false,
      cancel: this.#clock.arm(this.#tenureMs, () => {
        tenure.isOver = true;
        if (this.#tenure === tenure) this.feed({ type: "tenure" });
        this.#listeners.late();
      }),
    };
    return tenure;
  }

  async #write({ attempt, frees }: SeatEffect & { readonly type: "write" }): Promise<void> {
    // A second request may get a better connection. More would only add to the load of a slow store.
    if (this.#waiting >= 2) return;
    if (!frees && this.#listeners.isAbsent()) return;
    const lease = frees ? null : attempt.lease;
    const tenure = this.#beginTenure();
    this.#waiting += 1;
    const version = await this.#seats.write(attempt, lease);
    // A write that was repeated is refused after the first one has succeeded. That needs no read.
    const isCurrent = this.#state.phase !== "none" && this.#state.attempt === attempt;
    const found = version === null && isCurrent ? await this.#seats.read(attempt.seat) : undefined;
    this.#waiting -= 1;
    // A late answer must not extend a tenure that has ended.
    this.#clock.catchUp();
    this.#answered = tenure;
    if (typeof version === "string") this.feed({ type: "answer", attempt, lease, version, isInTime: !tenure.isOver });
    // If a store refuses a write although the record has not changed, the next tick repeats it.
    else if (found !== undefined && found.version !== attempt.over) {
      this.feed({ type: "answer", attempt, lease: found.lease, version: found.version, isInTime: false });
    }
    if (this.#tenure !== tenure) tenure.cancel();
    const isWritten = typeof version === "string" || found?.lease === attempt.lease;
    if (isWritten && isCurrent && this.#state.phase === "taking") this.#listeners.missed();
  }
}
