/** The options of `createRunner`, their checks and their defaults. */
import type { Epochs } from "../../../spec/epochs.ts";
import type { Leadership, PartialCluster, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { StoredEpochs } from "../../algorithms/requirements.ts";
import { mostWaitMs } from "../clock.ts";
import { HostError } from "../error.ts";
import { type Kind, readOptions } from "../known-options.ts";
import { findRequirements, type Requirements } from "../needs.ts";
import { mostTicks } from "../runner.ts";
import { findEpochsMistake, findFirstEpochMistake, findStoredEpochs } from "../stored-epochs.ts";
import { checkParameters, describeMistake, readCluster, readProtocol } from "./given.ts";

declare const setTimeout: ((then: () => void, ms: number) => unknown) | undefined;
declare const clearTimeout: ((timeout: unknown) => void) | undefined;

/** Keeps one text for one process. The text has a checksum, and names its process and protocol. */
export interface RunnerStorage {
  /**
   * Returns the text that was saved last; `null` or `undefined` if there is none. It is called at the start. If it
   * returns `undefined`, it is called again after the first save. The runner stops if it still returns nothing.
   */
  load(): string | null | undefined | PromiseLike<string | null | undefined>;
  /** Replaces the text as a whole, and returns or resolves once it survives a crash. Calls do not overlap. */
  save(text: string): void | Promise<void> | PromiseLike<unknown>;
}

/** The time of a runner. */
export interface RunnerClock {
  /**
   * The time in milliseconds since 1970, as from `Date.now()`. With a time before 2020, as in a simulation, epochs only
   * count, and repeat if the storage is lost or restored.
   */
  now(): number;
  /** Calls `then` after `ms` milliseconds, which can have a fraction. Returns a function that cancels the call. */
  wait(ms: number, then: () => void): () => void;
}

/** The options of {@link createRunner}. */
export interface RunnerOptions<V extends Vocabulary = Vocabulary> {
  /** One of our algorithms, such as `raft`, or your own protocol. */
  readonly protocol: Protocol<V>;
  /**
   * This process, all processes in the same order everywhere, and the parameters.
   *
   * @remarks
   * Runners compare their lists and parameters, and ignore a process that differs, with a warning. With a lease, only
   * the first process of the list counts, and with a ring without failover, only who follows whom. The lists of
   * `raft-log` may differ unless its `membership` is `"fixed"`. Of our parameters, only `log`, `logs`, `maxEntries`
   * and the `voters` of such a `raft-log` may differ.
   *
   * A runner that has met a process with other settings takes part only while a majority has its own. While it waits,
   * it names no leader and keeps your requests.
   */
  readonly cluster: NoInfer<PartialCluster<V>>;
  /**
   * Sends one line of text to the `receive` of another process. If it throws or rejects, the message is lost.
   *
   * @remarks
   * The runner answers the greeting of an unlisted process, so `to` can be an id that is not in the list.
   */
  readonly send: (to: ProcessId, text: string) => unknown;
  /**
   * Keeps the votes of this process. If it throws or rejects, the runner stops.
   *
   * @remarks
   * While a call does not return, the process is paused, so a leader does not notice its successor. You get a warning
   * after 10 seconds. Up to 10,000 messages wait, and further ones are lost. The runner refuses a text that is damaged,
   * or belongs to another process, protocol or host.
   */
  readonly storage: RunnerStorage;
  /** Gets each change of the leader or the epoch. When the runner stops, the leader becomes `null`. */
  readonly onLeader?: (leadership: Leadership) => void;
  /**
   * Gets the error that has stopped the runner. It is called from a timer, and by default throws the error.
   *
   * @remarks
   * After a transient failure of the storage, wait a moment and create a new runner. The code `duplicate` means that
   * the others have met a later program with the same `self`.
   */
  readonly onError?: (error: unknown) => void;
  /** Gets each warning, such as a failed `send`. The runner goes on. By default each text is printed once. */
  readonly onWarning?: (warning: HostError) => void;
  /** The length of a tick in milliseconds; 250 by default. A write and a message should take well under one tick. */
  readonly tickMs?: number;
  /**
   * The lowest epoch: a whole number from 0. With it, epochs do not follow the clock, and repeat if the storage is lost or
   * restored from a backup.
   * @defaultValue from the clock
   */
  readonly firstEpoch?: number;
  /** Where your own protocol stores its epochs, as in a model. Without it, they do not follow the clock. */
  readonly hostEpochs?: NoInfer<Pick<Epochs<V>, "durable" | "period" | "areMadeByFirst">> | undefined;
  /**
   * Replaces `Date.now`, `setTimeout` and `clearTimeout`.
   *
   * @remarks
   * If the storage returns no promises, everything after the start is synchronous, so a simulation needs no `await`. A
   * device without a real-time clock should set its time before it creates a runner, since epochs come from `now`.
   */
  readonly clock?: RunnerClock;
  /** Replaces `Math.random`, which draws the timeouts. */
  readonly random?: () => number;
}

/** The options with their defaults. */
export interface Settings extends Omit<RunnerOptions, "cluster"> {
  readonly cluster: Cluster;
  readonly requirements: Requirements;
  /** The option `hostEpochs`, or what the hosts know of the algorithm. */
  readonly epochs: StoredEpochs | undefined;
  readonly tickMs: number;
  readonly clock: RunnerClock;
  readonly random: () => number;
}

const name = "createRunner";

const kinds: Readonly<Record<keyof RunnerOptions, Kind>> = {
  protocol: "unknown",
  cluster: "object",
  send: "function",
  storage: "object",
  onLeader: "function",
  onError: "function",
  onWarning: "function",
  tickMs: "number",
  firstEpoch: "number",
  hostEpochs: "object",
  clock: "object",
  random: "function",
};

/** @throws HostError `option`, or what the protocol's `init` throws for this cluster */
export function readSettings(given: RunnerOptions): Settings {
  const options = readOptions(given, kinds, { name, fail: (message) => new HostError("option", message) });
  const protocol = readProtocol(name, options.protocol);
  const cluster = readCluster(name, options.cluster);
  const { tickMs = 250, clock = findClock(), random = () => Math.random() } = options;
  demandFunctions("the options", options, ["send"]);
  demandFunctions("storage", options.storage, ["load", "save"]);
  demandFunctions("clock", clock, ["now", "wait"]);
  checkParameters(name, options.protocol, cluster);
  checkTick(tickMs, Math.max(1, ...Object.values(protocol.timers(cluster)).map(mostTicks)));
  const epochs = readEpochs(protocol, cluster, options);
  const requirements = findRequirements({ protocol, epochs }, cluster);
  return { ...options, protocol, cluster, requirements, epochs, tickMs, clock, random };
}

function readEpochs(protocol: Protocol, cluster: Cluster, options: RunnerOptions): StoredEpochs | undefined {
  const { hostEpochs, firstEpoch } = options;
  if (hostEpochs !== undefined) {
    demandFunctions("hostEpochs", hostEpochs, ["durable"]);
    const unfit = findEpochsMistake({ protocol, epochs: hostEpochs }, cluster);
    if (unfit !== null) throw describeMistake(name, unfit);
  }
  const epochs = findStoredEpochs({ protocol, epochs: hostEpochs }, cluster);
  const mistake = findFirstEpochMistake({ protocol, epochs }, cluster, firstEpoch);
  if (mistake !== null) throw describeMistake(name, mistake);
  return epochs;
}

function demandFunctions(place: string, owner: unknown, functions: readonly string[]): void {
  const missing = functions.find((each) => typeof Object(owner)[each] !== "function");
  if (missing === undefined) return;
  throw describeMistake(name, `there is no function ${missing} in ${place}\nGive ${functions.join(" and ")}.`);
}

/** `setTimeout` fires at once if its time is too long. */
function checkTick(tickMs: number, longestTicks: number): void {
  const mostMs = Math.floor(mostWaitMs / longestTicks);
  if (Number.isNaN(mostMs))
    throw describeMistake(name, "a timer has no duration\nLet timers() return numbers of ticks.");
  if (tickMs >= 1 && tickMs <= mostMs) return;
  throw describeMistake(name, `tickMs is ${tickMs}\nGive milliseconds from 1 to ${mostMs}.`);
}

function findClock(): RunnerClock {
  if (typeof setTimeout !== "function" || typeof clearTimeout !== "function") {
    throw describeMistake(name, "this engine lacks setTimeout or clearTimeout\nGive clock: { now, wait }.");
  }
  return {
    now: () => Date.now(),
    wait(ms, then) {
      const timeout = setTimeout(then, ms);
      return () => clearTimeout(timeout);
    },
  };
}
