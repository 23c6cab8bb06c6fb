import type { Claim } from "./claim.ts";
import type { Epochs } from "./epochs.ts";
import type { PlainState } from "./plain-state.ts";
import type { Protocol } from "./protocol.ts";
import type { Symmetry } from "./symmetry.ts";
import type { Cluster, Configuration, ProcessId, Vocabulary } from "./vocabulary.ts";

/** A protocol with its claims: the input of the model checker. */
export interface Model<V extends Vocabulary = Vocabulary> {
  readonly protocol: Protocol<V>;
  readonly claims: readonly Claim<V>[];
  /** The default parameters; `null` by default. */
  readonly parameters?: V["Parameters"];
  /**
   * The configurations that are explored together, each with its own initial state. By default
   * there is one: the processes 1, 2, ... `size`, with `parameters`.
   */
  configurations?(size: number, parameters: V["Parameters"]): readonly Configuration<V>[];
  /**
   * The initial states of a configuration. Each contains the local state of every process, in order, before its first
   * step. By default there is one, from the protocol's `init`. After a crash, `init` is always used.
   */
  initialStates?(configuration: Configuration<V>): readonly (readonly V["State"][])[];
  /** Measures of a local state, by name. A scenario can set a bound for each; states beyond it are not explored. */
  readonly bounds?: Readonly<Record<string, (state: V["State"]) => number>>;
  /** The requests that `process` can get from outside, if the scenario allows requests. */
  requests?(process: ProcessId, configuration: Configuration<V>): readonly V["Request"][];
  /**
   * The name of `process` in traces, such as "coordinator" or "client 2". By default, and for
   * `null`, it is "process" and the number.
   */
  processName?(process: ProcessId, configuration: Configuration<V>): string | null;
  /**
   * The process that stands for a store, such as a database, and never leads. The crisis *leader crash* spares it, and
   * *store crash* stops only it.
   */
  readonly store?: ProcessId;
  /** Where names of processes occur in values. Declare it only if the processes are interchangeable. */
  readonly symmetry?: Symmetry<V>;
  /** Where epochs occur in values. Declare it only if nothing but the differences between epochs matters. */
  readonly epochs?: Epochs<V>;
  /**
   * Where epochs occur in the durable value. With it, a host lets epochs begin with the clock, so that they rise even if
   * all disks are lost. It takes the place of `epochs` in a host, and promises nothing: the model checker never reads it.
   */
  readonly hostEpochs?: Epochs<V>;
  /** Whether a value from the network is a message of the protocol. `createElector` uses it unless you pass another test. */
  isMessage?(cluster: Cluster<V>, value: unknown): boolean;
  /** How a state becomes plain data and back. Declare it only if states are not plain data, such as instances of a class. */
  readonly plainState?: PlainState<V>;
}
