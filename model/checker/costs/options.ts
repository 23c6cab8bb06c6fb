/** The options of `costs`, and what it returns. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { leads, type World } from "../../../spec/world.ts";
import type { Trace } from "../semantics/trace-types.ts";
import type { Limits, Stopped } from "../state-space/limits.ts";

/** Whether all processes have started and all that are up follow the same leader, which is one of them. */
export function allFollowOne({ processes }: World): boolean {
  const up = processes.filter(({ status }) => status === "up");
  const leader = up.find(leads);
  if (leader === undefined || processes.some(({ status }) => status === "waiting")) return false;
  return up.every(({ leadership }) => leadership.leader === leader.process);
}

/** Options for `costs`. */
export interface CostOptions<V extends Vocabulary = Vocabulary> extends Limits {
  /** The parameters of the configurations; those of the model by default. */
  readonly parameters?: unknown;
  /** Where counting begins: at the beginning of a run by default. */
  readonly from?: CountedFrom;
  /** The state in which counting ends: {@link allFollowOne} by default. `null`: it never ends. */
  readonly until?: ((world: World<V>) => boolean) | null;
  /** Stores states that differ only by a shift of all epochs once, if the model declares epochs: see `explore`. */
  readonly relativeEpochs?: boolean;
  /**
   * Uses partial-order reduction: far fewer states and the same worst case, but the least number of
   * messages is unknown.
   *
   * @remarks
   * It cannot be combined with `relativeEpochs`.
   */
  readonly reduction?: boolean;
  /** Which messages are counted: all by default. */
  readonly counts?: Counts<V>;
}

/**
 * The worst case and the least cost over all runs.
 *
 * @remarks
 * - `exact`: no run costs more than `most`, and the run of `trace` costs as much.
 * - `unbounded`: there is no worst case. The repeated part of `trace` costs something, and can be
 *   taken any number of times before the goal.
 * - `open`: a bound or a limit cut off runs that may cost more than `seen`.
 * - `never`: counting never begins.
 *
 * `countedFrom` is the number of steps of `trace` before counting begins.
 */
export type Cost =
  | {
      readonly kind: "exact";
      readonly most: number;
      readonly least: number | null;
      readonly trace: Trace;
      readonly countedFrom: number;
    }
  | { readonly kind: "unbounded"; readonly least: number | null; readonly trace: Trace; readonly countedFrom: number }
  | { readonly kind: "open"; readonly seen: number; readonly least: number | null }
  | { readonly kind: "never" };

/**
 * Whether every fair run reaches the goal: always, or with probability 1; `null` if counting never
 * begins.
 *
 * @remarks
 * With reduction it is "undecided" if a run can go on forever.
 */
export type Arrival = "always" | "almost surely" | "not always" | "undecided" | null;

/** The costs of an election in a scenario. */
export interface Costs {
  readonly states: number;
  readonly edges: number;
  /** The number of successors beyond a bound. */
  readonly cut: number;
  /** Why the computation stopped early, or `null`. */
  readonly stopped: Stopped;
  /** Whether every fair run reaches the goal. The costs of a run that does not are counted forever. */
  readonly arrives: Arrival;
  readonly messages: Cost;
  /** In ticks of the clock; `null` under asynchronous timing. */
  readonly ticks: Cost | null;
}

/**
 * Where counting begins.
 *
 * @remarks
 * - `beginning`: at the beginning of a run.
 * - `crash`: at a crash after which a goal that was reached must be reached again.
 * - `crash at rest`: at such a crash while no message is in flight.
 */
export type CountedFrom = "beginning" | "crash" | "crash at rest";

/** The unit of costs: messages that are sent, or ticks that pass. */
export type Currency = "messages" | "ticks";

/** Decides whether a message is counted. */
export type Counts<V extends Vocabulary> = (message: V["Message"]) => boolean;
