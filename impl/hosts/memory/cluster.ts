import type { Model } from "../../../spec/model.ts";
import { fillFromModel } from "../../../spec/parameters.ts";
import type { Configuration, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { Announcer } from "../announcer.ts";
import { hostAlgorithm } from "../as-checked.ts";
import { recogniseCopies } from "../copies.ts";
import type { HostError } from "../error.ts";
import type { Skipping } from "../first-epoch.ts";
import { findModelMistake } from "../given-algorithm.ts";
import { findIgnoredValue, findUnknownParameter } from "../ignored-parameters.ts";
import { type Caller, type Kind, readOptions } from "../known-options.ts";
import { checkCopy } from "../likeness.ts";
import { describeLacks, findRequirements } from "../needs.ts";
import { latest, Observer } from "../observer.ts";
import { findFirstEpochMistake, findStoredEpochs } from "../stored-epochs.ts";
import { type WarningOptions, warn } from "../warnings.ts";
import { Agenda, chances } from "./agenda.ts";
import type { Mail } from "./mail.ts";
import { MemoryProcess } from "./process.ts";

/** The options of a cluster in memory. */
export interface MemoryOptions<V extends Vocabulary> extends WarningOptions {
  /** The algorithm: a model of this package, or your own. */
  readonly algorithm: Pick<
    Model<V>,
    "protocol" | "parameters" | "configurations" | "epochs" | "hostEpochs" | "plainState"
  >;
  /** The number of processes: an integer of at least 1. */
  readonly size: number;
  /** The seed: an integer of at least 0, 0 by default. The same seed gives the same run. */
  readonly seed?: number;
  /** The parameters; those of the model by default. Our algorithms and their copies also take only some of them. */
  readonly parameters?: NoInfer<V["Parameters"] | Partial<V["Parameters"]>>;
  /**
   * The shortest and the longest time that a message takes, in ticks: more than 0, and no more than
   * the algorithm's timers allow; from 0.05 to 0.25 by default.
   */
  readonly latencyTicks?: readonly [least: number, most: number];
  /** The percentage of messages that are lost: from 0 to 100, 0 by default. */
  readonly lossPercent?: number;
  /** The time that a write to the disk takes, in ticks: at least 0, 0.01 by default. */
  readonly diskTicks?: number;
  /** The name of the cluster, for its logs; "memory" by default. */
  readonly name?: string;
  /** The lowest epoch: a whole number of at least 0, 0 by default. It is refused if the algorithm cannot begin there. */
  readonly firstEpoch?: number;
  /**
   * How long the work in `lead` may take to stop after its signal has aborted, in ticks: at least 0,
   * 20 by default. `resign` and `close` keep the lead for this long.
   */
  readonly graceTicks?: number;
  /** The first value of `mayLead`: whether each process competes for the lead. `true` by default. */
  readonly mayLead?: boolean;
  /**
   * Gets errors of listeners and of the leader's work, and also `no-leader` and `work-stuck`. By default
   * the first two are thrown by `advance`, `work-stuck` is printed, and `no-leader` is ignored.
   */
  readonly onError?: (error: unknown) => void;
}

const kinds: Readonly<Record<keyof MemoryOptions<Vocabulary>, Kind>> = {
  algorithm: "unknown",
  size: "number",
  seed: "number",
  parameters: "unknown",
  latencyTicks: "object",
  lossPercent: "number",
  diskTicks: "number",
  name: "string",
  firstEpoch: "number",
  graceTicks: "number",
  mayLead: "boolean",
  onError: "function",
  onWarning: "function",
};

/** The number of an observer, which no process has. */
const nobody: ProcessId = 0;

/** A cluster in memory. Time passes only while `advance` runs. */
export class MemoryCluster {
  /** In the order of the configuration. */
  readonly processes: readonly MemoryProcess[];
  readonly #agenda = new Agenda();
  readonly #latency: readonly [least: number, most: number];
  readonly #loss: number;
  readonly #chance: () => number;
  readonly #fail: (error: unknown) => void;
  readonly #observers: Set<Observer<AbortSignal>> = new Set();
  /** The groups that cannot reach each other. */
  #sides: readonly (readonly ProcessId[])[] = [];
  /** When the last message on each link arrives. Messages on a link do not overtake each other. */
  readonly #latest: Map<string, number> = new Map();
  #messages = 0;

  /** @internal */
  constructor(algorithm: Skipping, configuration: Configuration, options: MemoryOptions<Vocabulary>) {
    this.#latency = options.latencyTicks ?? [0.05, 0.25];
    this.#loss = (options.lossPercent ?? 0) / 100;
    this.#chance = chances(options.seed ?? 0);
    this.#fail = options.onError ?? thrown;
    const made: MemoryProcess[] = [];
    const shared = {
      name: options.name ?? "memory",
      agenda: this.#agenda,
      chance: this.#chance,
      diskTicks: options.diskTicks ?? 0.01,
      firstEpoch: options.firstEpoch ?? 0,
      graceTicks: options.graceTicks ?? 20,
      mayLead: options.mayLead ?? true,
      fail: this.#fail,
      complain: options.onError ?? printStuckWork,
      warn: (warning: HostError) => warn(options.onWarning, warning),
      changed: () => {
        for (const process of made) process.lookAtLeader();
        this.#inform();
      },
      find: (id: ProcessId) => made.find((process) => process.id === id),
      post: ({ from, to, ...mail }: Mail) => {
        this.#messages += 1;
        this.#travel(from, to, (receiver) => receiver.deliver({ from, to, ...mail }));
      },
      introduce: (from: MemoryProcess) => {
        for (const process of made) if (process !== from) process.meet(from);
      },
    };
    for (const self of configuration.processes)
      made.push(new MemoryProcess(algorithm, { ...configuration, self }, shared));
    this.processes = made;
  }

  /** The time, in ticks from 0. */
  get now(): number {
    return this.#agenda.now;
  }

  /** The number of messages that were sent so far. */
  get messages(): number {
    return this.#messages;
  }

  /** The processes that lead. There can be several if an old leader does not know yet that it was replaced. */
  get leaders(): readonly MemoryProcess[] {
    return this.processes.filter(({ reign }) => reign !== null);
  }

  /**
   * The process with this number.
   *
   * @throws RangeError if there is none
   */
  process(id: ProcessId): MemoryProcess {
    const found = this.processes.find((process) => process.id === id);
    if (found !== undefined) return found;
    const ids = this.processes.map((process) => process.id).join(", ");
    throw new RangeError(`there is no process ${id} in this cluster: name one of ${ids}`);
  }

  /**
   * Lets this many ticks pass: a number of at least 0.
   *
   * @remarks
   * No promise settles meanwhile. So if you advance many ticks at once, async work cannot end, and its process gives up
   * the lead after one tick without waiting for it. In the rules for the work, four ticks stand for a second.
   */
  advance(ticks: number): void {
    this.#agenda.advance(ticks);
  }

  /**
   * Follows the election without taking part, as the observers of other hosts do. It learns at once
   * what any process knows.
   */
  observe(): Observer<AbortSignal> {
    const announcer = new Announcer<AbortSignal>(nobody, () => new AbortController(), this.#fail);
    const observer = new Observer(announcer, () => void this.#observers.delete(observer));
    this.#observers.add(observer);
    this.#inform();
    return observer;
  }

  /** Drops all messages between these groups from now on. A process that is in no group reaches all others. */
  cut(...sides: readonly (readonly ProcessId[])[]): void {
    this.#sides = sides;
  }

  /** Ends the partition: all processes reach each other again. */
  heal(): void {
    this.#sides = [];
  }

  #inform(): void {
    if (this.#observers.size === 0) return;
    const running = this.processes.filter(({ isUp }) => isUp);
    // With some algorithms, the followers of a crashed leader keep naming it.
    const reports = running.map(({ leadership }) =>
      running.some(({ id }) => id === leadership.leader) ? leadership : { ...leadership, leader: null },
    );
    const known = latest(reports);
    const { leader } = known ?? { leader: null };
    for (const observer of this.#observers) {
      observer.tell({ ...known, leader, name: leader === null ? null : String(leader) });
    }
  }

  /** Delivers something from one process to another, unless it is lost or the link is cut. */
  #travel(from: ProcessId, to: ProcessId, arrive: (receiver: MemoryProcess) => void): void {
    if (this.#chance() < this.#loss) return;
    const [least, most] = this.#latency;
    const link = `${from} ${to}`;
    const at = Math.max(this.#latest.get(link) ?? 0, this.now + least + (most - least) * this.#chance());
    this.#latest.set(link, at);
    this.#agenda.after(at - this.now, () => {
      if (!this.#isCut(from, to)) arrive(this.process(to));
    });
  }

  #isCut(from: ProcessId, to: ProcessId): boolean {
    const sideOf = (id: ProcessId): number => this.#sides.findIndex((side) => side.includes(id));
    const [a, b] = [sideOf(from), sideOf(to)];
    return a >= 0 && b >= 0 && a !== b;
  }
}

recogniseCopies(MemoryCluster, "MemoryCluster");

/**
 * Creates a cluster in memory, with all processes running.
 *
 * @throws RangeError if an option is invalid
 * @example
 * ```ts
 * import { createMemoryCluster } from "interregnum/hosts/memory";
 * import { raftModel } from "interregnum/raft/model";
 *
 * const cluster = createMemoryCluster({ algorithm: raftModel, size: 3, seed: 1 });
 * cluster.advance(10);
 * const [first] = cluster.leaders;
 * first?.crash();
 * cluster.advance(10);
 * cluster.leaders.length; // 1
 * ```
 */
export function createMemoryCluster<V extends Vocabulary>(given: MemoryOptions<V>): MemoryCluster {
  const caller: Caller = { name: "createMemoryCluster", fail: (message) => new RangeError(message) };
  const options = readOptions(given, kinds, caller);
  const {
    algorithm,
    size,
    seed = 0,
    latencyTicks: [least, most] = [0.05, 0.25],
    lossPercent = 0,
    diskTicks = 0.01,
    firstEpoch = 0,
    graceTicks = 0,
  } = options;
  const check = (isFine: boolean, what: string): void => {
    if (!isFine) throw new RangeError(`createMemoryCluster: ${what}`);
  };
  const refuse = (mistake: string | null): void => check(mistake === null, mistake ?? "");
  refuse(findModelMistake(algorithm));
  check(Number.isInteger(size) && size >= 1, `size is ${size}: give a whole number of at least 1`);
  check(Number.isSafeInteger(seed) && seed >= 0, `seed is ${seed}: give a whole number of at least 0`);
  check(
    least > 0 && least <= most && Number.isFinite(most),
    `latencyTicks is [${least}, ${most}]: both above 0, the least first`,
  );
  check(lossPercent >= 0 && lossPercent <= 100, `lossPercent is ${lossPercent}: give a number from 0 to 100`);
  check(diskTicks >= 0 && Number.isFinite(diskTicks), `diskTicks is ${diskTicks}: give a number of at least 0`);
  check(graceTicks >= 0 && graceTicks <= 1e6, `graceTicks is ${graceTicks}: give a number from 0 to 1000000`);
  // The types are lost here, but values of a vocabulary only go to the protocol that they come from.
  const anyOptions = options as unknown as MemoryOptions<Vocabulary>;
  const anyAlgorithm = hostAlgorithm(algorithm as unknown as Model);
  const chosen = options.parameters ?? algorithm.parameters ?? null;
  refuse(findUnknownParameter(anyAlgorithm, chosen));
  const parameters = fillFromModel(algorithm, chosen);
  const processes = Array.from({ length: size }, (_, index) => index + 1);
  const configuration = anyAlgorithm.configurations?.(size, parameters)[0] ?? { processes, parameters };
  const cluster = { ...configuration, self: configuration.processes[0]! };
  // Our algorithms check their parameters here, and their other functions rely on that.
  anyAlgorithm.protocol.init(cluster);
  refuse(findIgnoredValue(anyAlgorithm.protocol, cluster, chosen));
  checkCopy(anyAlgorithm, cluster);
  const skipping = { protocol: anyAlgorithm.protocol, epochs: findStoredEpochs(anyAlgorithm, cluster) };
  refuse(findFirstEpochMistake(skipping, cluster, firstEpoch));
  const requirements = findRequirements(skipping, cluster);
  const lacks = describeLacks(anyAlgorithm.protocol, cluster, requirements);
  if (lacks !== null) warn(options.onWarning, lacks);
  return new MemoryCluster(skipping, configuration, anyOptions);
}

/** A test causes times without a leader on purpose, so these are not printed. */
function printStuckWork(error: HostError): void {
  if (error.code === "work-stuck") console.error(error);
}

function thrown(error: unknown): never {
  throw error;
}
