import type { Budgets, Scenario } from "../../semantics/scenario.ts";

/** The settings for slow messages. A scenario without these fields has none. */
export interface SlowMessages {
  /** How many ticks may pass while a message is in flight: an integer of at least 0; 0 by default. */
  readonly lateTicks: number;
  /**
   * `"lost"`: a message on a cut link is dropped before time passes. `"wait"`: it may wait until the
   * partition heals. The default is `"lost"`.
   */
  readonly cutMessages: "lost" | "wait";
}

/** A scenario as the naive explorer reads it. */
export type NaiveScenario = Scenario & Partial<SlowMessages>;

/** What is left of each budget, late ticks included. */
export type NaiveBudgets = Budgets & Pick<SlowMessages, "lateTicks">;
