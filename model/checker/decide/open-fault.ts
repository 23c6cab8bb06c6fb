/** The faults that last some ticks, and the other lengths that are tried if the user has not set one. */

/** The fields of a scenario that say how long a fault lasts. */
export const tickBudgets = ["missedTicks", "extraTicks", "lateTicks"] as const;

export type TickBudget = (typeof tickBudgets)[number];

/** A pause, a fast clock or late messages, whose ticks the user has not set. */
export interface OpenFault {
  readonly budget: TickBudget;
  readonly longer: readonly number[];
  /** Whether a timeout may be a count in the state, which no timer shows. */
  readonly mayBeCounted?: boolean;
}

/** A fault with its two longer forms. These outlast several timers in a row, or a small count of them. */
export function openFault(budget: TickBudget, ticks: number): OpenFault {
  const lengthen = (from: number): number => 12 + 3 * from;
  return { budget, longer: [lengthen(ticks), lengthen(lengthen(ticks))] };
}
