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
   *
   * @remarks
   * The premise `leaderCrash` covers a crash of the store for a safety claim, but not for a liveness claim. To promise
   * liveness without the store, add `storeCrash`. That premise does not cover the crash of a client.
   *
   * A scenario such as `--crashes 1` lets the store stop, too. If the counterexample of a liveness claim stops it, the
   * checker searches the promised runs separately. `check --claimed` gives the verdict on those runs. Without that
   * option, the violation fails the check, and is marked as not promised.
   *
   * Under a restart, a plain `check` and `matrix` assume for liveness that the crashed process does restart. Under
   * amnesia it may then also keep its disk. A single scenario assumes that a client restarts only with
   * `--fairness returns=weak`.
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
