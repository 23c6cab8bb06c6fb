/** How a state of the explorer is read as the relations of a proof. */

import type { Model } from "../model.ts";
import type { Scenario } from "../scenario.ts";
import type { Configuration, Vocabulary } from "../vocabulary.ts";
import type { Specification } from "./specification.ts";

/** A process in a state of the explorer, with the messages that were ever sent to it. */
export interface Seen<V extends Vocabulary> {
  /** Its number in the proof, where the first process is 0. It is one less than in the cluster. */
  readonly process: number;
  readonly status: "up" | "down" | "waiting";
  /** Its local state; if it crashed, the one in which it would return. */
  readonly state: V["State"];
  /** The timers that are armed, by name: how many ticks remain, or `null` if they may run out at any time. */
  readonly timers: Readonly<Record<string, number | null>>;
  /** Its inbox. `from` is the number of the sender. */
  readonly inbox: readonly { readonly from: number; readonly message: V["Message"] }[];
}

/** A relation, and the numbers of the things that it holds for. */
export type Fact = readonly [relation: string, ...things: number[]];

/** Joins a proof to the reducer that it is about. */
export interface Link<V extends Vocabulary> {
  readonly specification: Specification;
  readonly model: Model<V>;
  /** The network and the timing, if they must not be unrestricted. */
  readonly network?: Pick<Scenario, "network" | "timing">;
  /** The numbers of things other than processes and quorums, by the name of their sort. */
  sizes(scenario: Scenario): Readonly<Record<string, number>>;
  /**
   * What one process and the messages to it say. The facts of all processes together are the state of the
   * proof.
   *
   * @param sizes - how many things there are, by the name of their sort
   */
  facts(seen: Seen<V>, sizes: Readonly<Record<string, number>>): Iterable<Fact>;
  /** The fixed relations that depend on the configuration, if the usual ones are wrong. */
  given?(configuration: Configuration<V>, scenario: Scenario): Iterable<Fact>;
}

/** How many processes take part, and which faults are possible besides those of the network. */
export type Conditions = Pick<Scenario, "nodes" | "bounds"> &
  Partial<Pick<Scenario, "crashes" | "restarts" | "lateTicks" | "losses" | "network" | "timing">>;
