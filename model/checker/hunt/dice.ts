/** The random choices of a run. */
import type { Choose } from "../util/random.ts";

const fineness = 2 ** 30;

/** Has a divisor for most numbers of durations, so that each is about equally likely. */
const draws = 720_720 * 1024;

export class Dice {
  readonly below: Choose;

  constructor(choose: Choose) {
    this.below = choose;
  }

  /** A number from 0 up to 1, without 1. */
  fraction(): number {
    return this.below(fineness) / fineness;
  }

  chance(probability: number): boolean {
    return this.fraction() < probability;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  /** The `draw` of a move. */
  drawDurations(): number {
    return this.below(draws);
  }
}
