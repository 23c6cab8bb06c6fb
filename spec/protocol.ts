import type { Effect } from "./effect.ts";
import type { Event } from "./event.ts";
import type { HostRequirements } from "./host-requirements.ts";
import type { Cluster, ProcessId, Ticks, Vocabulary } from "./vocabulary.ts";

/** The result of a step: the next state, followed by the effects in the order in which they apply. */
export type Step<V extends Vocabulary = Vocabulary> = readonly [V["State"], ...Effect<V>[]];

/** The leader as a process knows it, and its epoch. */
export interface Leadership {
  /** The leader: the process itself if it leads, `null` if it knows none. */
  readonly leader: ProcessId | null;
  /**
   * The number of the election, an integer that grows: a term in Raft, a ballot in Paxos, a
   * generation in a token ring. Leave it out if the protocol has no epochs; claims about epochs
   * then do not apply.
   */
  readonly epoch?: number;
}

/**
 * A protocol: how a process starts, how it reacts to each event, which part of its state is
 * durable, and which leader it knows.
 *
 * @remarks
 * All its functions are pure: they use no clock, no randomness and no I/O, keep nothing between
 * calls, and do not change their input. `step` must accept every event in every state. If an
 * event changes nothing, it returns the same state and no effects.
 *
 * @typeParam V - the types of the protocol's states, messages, timers and so on
 *
 * @example
 * ```ts
 * import { type Protocol, send, type Vocabulary } from "interregnum";
 *
 * interface Appointment extends Vocabulary {
 *   readonly State: { readonly leader: number | null };
 *   readonly Message: "I lead";
 *   readonly Timer: never;
 *   readonly Durable: null;
 * }
 *
 * // Process 1 leads and tells the others. Nobody replaces it if it crashes.
 * const appointment: Protocol<Appointment> = {
 *   name: "appointment",
 *   init: () => ({ leader: null }),
 *   step: ({ self, processes }, state, event) => {
 *     if (event.type === "receive") return [{ leader: event.from }];
 *     if (event.type !== "start" || self !== 1) return [state];
 *     const others = processes.filter((process) => process !== self);
 *     return [{ leader: self }, ...others.map((to) => send(to, "I lead" as const))];
 *   },
 *   durable: () => null,
 *   leadership: (_cluster, { leader }) => ({ leader }),
 *   timers: () => ({}),
 * };
 *
 * const cluster = { self: 1, processes: [1, 2, 3], parameters: null };
 * const [next, ...effects] = appointment.step(cluster, appointment.init(cluster), { type: "start" });
 *
 * next.leader; // 1
 * effects.map(({ type }) => type); // ["send", "send"]
 * ```
 */
export interface Protocol<V extends Vocabulary = Vocabulary> {
  readonly name: string;
  /** The state in which a process starts, or restarts with its durable value. */
  init(cluster: Cluster<V>, durable?: V["Durable"]): V["State"];
  /** Handles one event in an atomic step. Returns the next state, followed by any number of effects. */
  step(cluster: Cluster<V>, state: V["State"], event: Event<V>): Step<V>;
  /**
   * The part of the state that survives a crash. A host writes it to the disk before it sends the
   * messages of the step.
   */
  durable(state: V["State"]): V["Durable"];
  /** The leader as this process knows it. */
  leadership(cluster: Cluster<V>, state: V["State"]): Leadership;
  /** The duration of each timer in ticks, at least 1. Only these timers may be set. */
  timers(cluster: Cluster<V>): Readonly<Record<V["Timer"], Ticks>>;
  /**
   * What the protocol needs from a host. Without this function, a host assumes that it relies on
   * time and on the order of the processes. The model checker does not read it.
   */
  hostRequirements?(cluster: Cluster<V>): HostRequirements;
  /**
   * Where each parameter names processes, as in `{ priority: "keys" }`. A reducer knows a process by its number, so
   * `createElector` replaces the names in these places by their numbers. The model checker does not read it.
   *
   * @remarks
   * An empty list says that the parameter names no process. `createElector` refuses a name in any place that is not
   * declared. If the protocol has defaults, a host refuses a parameter that is neither here nor among them.
   */
  readonly namesInParameters?: Readonly<Record<string, NamePlace | readonly NamePlace[]>>;
  /**
   * Adds the defaults to some of the parameters, or to `null`. Hosts and the model checker call it before they give the
   * parameters to any other function. `defineAlgorithm` writes it for you.
   */
  completeParameters?(given: unknown): unknown;
}

/**
 * A place in a parameter that names processes.
 *
 * - `keys`: the keys of the object, as in `{ "web-0": 5 }`.
 * - `values`: the parameter itself, or the items of each list in it, as in `"web-0"` or `{ phase1: [["web-0"]] }`.
 * - `text`: none. The reducer wants each text as it is, even if a process has that name.
 */
export type NamePlace = "keys" | "values" | "text";

/** A cluster that may leave out its parameters, or some of them. */
export interface PartialCluster<V extends Vocabulary = Vocabulary> extends Omit<Cluster<V>, "parameters"> {
  readonly parameters?: Partial<V["Parameters"]> | null | undefined;
}

/**
 * A protocol whose parameters have defaults, as those of all algorithms of this package do.
 *
 * @remarks
 * Its `init` throws a RangeError if the algorithm cannot work with the cluster,
 * for example if `self` is `"1"` and `processes` is `[1, 2, 3]`.
 */
export interface ProtocolWithDefaults<V extends Vocabulary = Vocabulary> extends Protocol<V> {
  /** The state in which a process starts, or restarts with its durable value. */
  init<const C extends object>(cluster: GivenCluster<C, V>, durable?: V["Durable"]): V["State"];
  /** Handles one event in an atomic step. Returns the next state, followed by any number of effects. */
  step<const C extends object>(cluster: GivenCluster<C, V>, state: V["State"], event: Event<V>): Step<V>;
  /** The leader as this process knows it. */
  leadership<const C extends object>(cluster: GivenCluster<C, V>, state: V["State"]): Leadership;
  /** The duration of each timer in ticks. */
  timers<const C extends object>(cluster: GivenCluster<C, V>): Readonly<Record<V["Timer"], Ticks>>;
}

/**
 * A caller may give a partial cluster, while a function that replaces the method still sees a whole one. So a wrapper
 * with the type `typeof raft` can read `cluster.parameters`, which a plain union or an overload would forbid.
 *
 * In such a function, TypeScript evaluates this with `object` for `C`.
 *
 * @inline
 */
type GivenCluster<C, V extends Vocabulary> = Cluster<V> | (C & (C extends object ? Demanded<C, V> : never));

/**
 * Without the second places, TypeScript would take both branches for `object`, since some objects are clusters.
 *
 * @inline
 */
type Demanded<C, V extends Vocabulary> = [C, null] extends [PartialCluster<V>, unknown]
  ? WithoutOtherKeys<C, V>
  : Cluster<V>;

/**
 * A default must not take the place of something that is misspelt.
 *
 * @inline
 */
type WithoutOtherKeys<C, V extends Vocabulary> = { readonly [Key in Exclude<keyof C, keyof Cluster>]: never } & {
  readonly parameters?: C extends { readonly parameters: infer Given extends object }
    ? { readonly [Key in Exclude<keyof Given, keyof V["Parameters"]>]: never }
    : unknown;
};
