import type { MessageTest } from "../../../spec/messages.ts";
import type { Model } from "../../../spec/model.ts";
import { fillFromModel, fillParameters } from "../../../spec/parameters.ts";
import { copyWith } from "../../../spec/plain-state.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { isOurName } from "../../algorithms/requirements.ts";
import { hostAlgorithm } from "../as-checked.ts";
import { mostWaitMs } from "../clock.ts";
import { findModelMistake } from "../given-algorithm.ts";
import { findGraceMistake } from "../grace.ts";
import { findIgnoredValue, findUnknownParameter } from "../ignored-parameters.ts";
import type { Kind } from "../known-options.ts";
import { checkCopy, checkMessageTest } from "../likeness.ts";
import { findRequirements } from "../needs.ts";
import type { WithNames } from "../parameter-names.ts";
import { restTicks } from "../runner.ts";
import { findFirstEpochMistake, findStoredEpochs } from "../stored-epochs.ts";
import type { WarningOptions } from "../warnings.ts";
import { HostError } from "./error.ts";
import { describeMisspeltName, numberParameters } from "./named-parameters.ts";
import { Names, numberOf } from "./names.ts";
import { arrangeCluster } from "./order.ts";
import { completeParameters, stateParameters } from "./parameters.ts";
import { standard } from "./standard.ts";

/** The options of one process of an election that do not depend on its transport and storage. */
export interface CommonOptions<V extends Vocabulary> extends WarningOptions {
  /**
   * A model of this package, or your own.
   *
   * @remarks
   * With this option, the list of processes is fixed. In an algorithm without failover, a process that stops ends the
   * election.
   *
   * After a stop of all, one right clock among the voters of the first leader keeps the epochs rising. There are
   * exceptions. With a lease, only the clock of the first process counts. With Viewstamped Replication, one wrong clock
   * can lower the epochs after all files were lost. With Stoller's algorithm and the token ring, a process that starts
   * alone elects itself by its own clock. With Paxos, a process whose clock is behind can continue a restored lead
   * until the others have skipped to their clocks.
   * @defaultValue Raft with PreVote and CheckQuorum
   */
  readonly algorithm: Pick<
    Model<V>,
    "protocol" | "parameters" | "configurations" | "epochs" | "hostEpochs" | "requests" | "plainState" | "isMessage"
  >;
  /**
   * Validates a message of your `algorithm`. Each of our models and each copy has such a test, except `raft-log`, whose
   * log needs a host that applies it.
   *
   * @remarks
   * A message that fails the test is lost, and counts in `counters.refused["not a message"]`. Messages of a process to
   * itself are not tested. Without an `algorithm`, this option is refused.
   * @defaultValue the `isMessage` of the model
   */
  readonly isMessage?: MessageTest<V>;
  /**
   * The time between two heartbeats, in milliseconds above 0. It must be several times as long as a message and a write
   * take. Give all processes the same tick, or they refuse each other.
   *
   * @remarks
   * If the algorithm relies on time, as the default one does, processes with different ticks refuse each other. If it
   * needs answers in time, the later of the two also stays out of the election while the earlier one answers.
   * A process that restarts with a shorter tick first waits for its longest timer at the old tick.
   * @defaultValue 250
   */
  readonly tickMs?: number;
  /** How many milliseconds `resign()` and `close()` keep the lead while the work stops. @defaultValue 60,000 */
  readonly graceMs?: number;
  /** Whether this process competes for the lead. You can change it later. @defaultValue `true` */
  readonly mayLead?: boolean;
  /**
   * The algorithm's parameters. For your own protocol, give all of them. In our algorithms and their copies, one that you leave out has its value in the model.
   *
   * @remarks
   * You can name a process by its name wherever the protocol's `namesInParameters` says so, as ours do. Elsewhere, use
   * `numberOf`.
   * @defaultValue those of its model
   */
  readonly parameters?: NoInfer<V["Parameters"] | WithNames<Partial<V["Parameters"]>>>;
  /**
   * The lowest epoch: a whole number from 0. It is refused if the algorithm cannot begin there.
   *
   * @remarks
   * With it, epochs do not follow the clock. They then repeat if the stored state is lost or restored from a backup.
   *
   * A token ring with `regenerate: false` can begin only in epoch 0, so it needs `firstEpoch: 0`.
   * @defaultValue from the clock, so that epochs rise even if all disks are lost
   */
  readonly firstEpoch?: number;
  /**
   * Whether a leader counts as gone as soon as its connection has ended and its port refuses a new one, as after
   * `kill -9`. A proxy or a firewall can refuse for a leader that still runs. Two processes then lead for up to 3
   * ticks, in different epochs.
   *
   * @remarks
   * It needs the default algorithm without `leaderLease`, and TCP or a transport with `isRefused`. Processes may differ
   * in it, so it can change in a rolling restart.
   *
   * A new leader still needs a majority, so one follower with a broken link cannot depose a leader. A leader steps down
   * at once if a majority of the ports refuse it, or if its own address begins to refuse. So a proxy that restarts can
   * cost a healthy leader the lead. The option has no effect without `preVote`.
   * @defaultValue `false`
   */
  readonly allowTwoLeadersOnDisconnect?: boolean;
  /**
   * Whether a shorter list elects a leader without the removed voters, if these stay silent and the others have no
   * majority. If they are only cut off, each side then has a leader. Set it for one start, after you have lost a majority.
   *
   * @remarks
   * It needs the default algorithm. The removed voters must be silent for three election timeouts.
   * @defaultValue `false`
   */
  readonly allowTwoLeadersOnRemoval?: boolean;
  /** The name of the cluster. Processes of other clusters are refused. @defaultValue `"interregnum"` */
  readonly cluster?: string;
  /** Gets a line when the leader or a connection changes, and for the first refusal of a kind. @defaultValue none */
  readonly log?: (message: string) => void;
  /**
   * The most messages that wait for one process: a whole number from 1. If there are more, the oldest is lost.
   * @defaultValue 256
   */
  readonly queueMost?: number;
  /**
   * Gets each error. If the election cannot continue, as with a full disk, the error has `isFatal: true`.
   * @defaultValue throws fatal errors and those of listeners, which ends the program; prints the others
   */
  readonly onError?: (error: unknown) => void;
}

/** The types of the options. `id` is a number or a name. */
export const commonKinds: Readonly<Record<keyof CommonOptions<Vocabulary> | "id" | "processes", Kind>> = {
  id: "unknown",
  processes: "object",
  algorithm: "unknown",
  isMessage: "function",
  tickMs: "number",
  graceMs: "number",
  mayLead: "boolean",
  parameters: "unknown",
  firstEpoch: "number",
  allowTwoLeadersOnDisconnect: "boolean",
  allowTwoLeadersOnRemoval: "boolean",
  cluster: "string",
  log: "function",
  queueMost: "number",
  onError: "function",
  onWarning: "function",
};

/** The options as a program may give them. */
export interface GivenOptions extends Partial<CommonOptions<Vocabulary>> {
  readonly id?: ProcessId | string;
}

/** The checked options. */
export interface Checked {
  readonly options: CommonOptions<Vocabulary> & { readonly isMessage: MessageTest };
  readonly id: ProcessId;
  readonly cluster: string;
  /** All processes: numbers in ascending order, and then names as they were listed. */
  readonly ids: readonly ProcessId[];
  readonly names: Names;
  readonly tickMs: number;
  readonly queueMost: number;
  /** The parameters in the terms: see `stateParameters`. If they had names in them, all of them. */
  readonly statedParameters: unknown;
  /** Whether the program has left the algorithm to the host. Otherwise its list is fixed. */
  readonly agreesOnVoters: boolean;
}

/** @throws HostError `option` unless it is fine */
export function checkOption(isFine: boolean, what: string): void {
  if (!isFine) throw new HostError("option", `createElector: ${what}`);
}

/**
 * Checks the options of a process, and fills in the default algorithm.
 *
 * @param listed - the names or numbers of all processes
 * @throws HostError `option`
 */
export function checkOptions(given: GivenOptions, listed: readonly string[]): Checked {
  checkAlgorithm(given);
  const { tickMs = 250, cluster = "interregnum", queueMost = 256 } = given;
  const algorithm: CommonOptions<Vocabulary>["algorithm"] = given.algorithm ?? standard;
  const check = checkOption;
  const isMessage = given.isMessage ?? algorithm.isMessage?.bind(algorithm);
  const numbers = listed.map(numberOf);
  const twice = listed.find((_, i) => numbers.indexOf(numbers[i]!) < i);
  check(twice === undefined, `processes names ${twice} twice\nGive each process a name of its own.`);
  check(given.id !== undefined, "id is missing\nGive the name or number of this process.");
  check(isMessage !== undefined, "isMessage is missing\nGive the test for messages that belongs to the algorithm.");
  const wrong = numbers.find((each) => !(Number.isInteger(each) && each >= 1));
  check(
    wrong === undefined,
    `a process is numbered ${wrong}\nGive each process a name, or a whole number from 1. Addresses belong in an object, such as { a: "host:7001" }.`,
  );
  const id = numberOf(String(given.id));
  const ids = Object.keys(Object.fromEntries(numbers.map((each) => [each, true]))).map(Number);
  const names = new Names([...listed, String(given.id)]);
  const all = ids.map((each) => names.of(each)).join(", ") || "nobody";
  check(
    ids.includes(id),
    `id is ${names.of(id)}, and processes names ${all}\nCorrect id, or add this process to the list.`,
  );
  const chosen = given.parameters ?? algorithm.parameters ?? null;
  const unknown = findUnknownParameter(algorithm, chosen);
  check(unknown === null, unknown ?? "");
  const isOurs = isProduction(algorithm, { self: id, processes: ids, parameters: null });
  const written = isOurs ? completeParameters(chosen, algorithm.parameters) : chosen;
  const withDefaults = fillFromModel(algorithm, written);
  const filled = numberParameters(algorithm.protocol, withDefaults, listed);
  const statedParameters =
    filled === withDefaults ? stateParameters(written, filled, fillParameters(algorithm.protocol, null)) : filled;
  // The types are lost here, but values of a vocabulary only go to the protocol that they come from.
  const hosted = hostAlgorithm(algorithm as Model);
  const own = { self: id, processes: ids, parameters: filled };
  try {
    checkSetup(hosted, own, names, chosen);
  } catch (error) {
    throw describeMisspeltName(algorithm.protocol, filled, listed) ?? error;
  }
  const epochs = findStoredEpochs(hosted, own);
  const epochMistake = findFirstEpochMistake({ protocol: hosted.protocol, epochs }, own, given.firstEpoch);
  check(epochMistake === null, epochMistake ?? "");
  const options = {
    ...given,
    algorithm: copyWith(hosted, { epochs: epochs as Model["epochs"] }),
    isMessage: isMessage as MessageTest,
    parameters: filled,
  } as Checked["options"];
  const agreesOnVoters = given.algorithm === undefined;
  const isTried = given.isMessage === undefined && !agreesOnVoters;
  if (isTried) checkMessageTest(hosted, options.isMessage, filled);
  const mostMs = Math.floor(mostWaitMs / restTicks(hosted.protocol, own));
  check(tickMs > 0, `tickMs is ${tickMs}\nGive a number of milliseconds above 0.`);
  check(tickMs <= mostMs, `tickMs is ${tickMs}\nGive at most ${mostMs}: no timer runs for more than 24 days.`);
  const graceMistake = findGraceMistake(given.graceMs);
  check(graceMistake === null, graceMistake ?? "");
  check(Number.isInteger(queueMost) && queueMost >= 1, `queueMost is ${queueMost}\nGive a whole number of at least 1.`);
  check(cluster !== "" && cluster.length <= 100, "cluster is empty, or longer than 100 characters");
  return { options, id, cluster, ids, names, tickMs, queueMost, statedParameters, agreesOnVoters };
}

/** A wrong import can make `algorithm` undefined, which also chooses the default. Only `isMessage` then hints at it. */
function checkAlgorithm(given: GivenOptions): void {
  if (given.algorithm !== undefined) {
    const mistake = findModelMistake(given.algorithm);
    checkOption(mistake === null, mistake ?? "");
    checkOption(
      given.allowTwoLeadersOnRemoval !== true,
      "allowTwoLeadersOnRemoval needs the default algorithm\nLeave it out. With an algorithm, stop all processes to change the list.",
    );
  } else {
    checkOption(
      given.isMessage === undefined,
      "isMessage is given, but algorithm is undefined\nIf you have given an algorithm, check the name in its import. Otherwise leave isMessage out.",
    );
  }
}

/** Whether it is the default algorithm or a copy of it. The `parameters` of its model then replace the defaults. */
function isProduction({ protocol }: CommonOptions<Vocabulary>["algorithm"], cluster: Cluster): boolean {
  if (protocol === standard.protocol) return true;
  // Another protocol, or a wrapper of ours, may be unable to answer without its parameters.
  const isCopy = Boolean(protocol?.completeParameters?.(null)) && !isOurName(protocol.name);
  return isCopy && protocol.hostRequirements?.(cluster)?.like === standard.protocol.name;
}

/** An algorithm checks its parameters when it makes its first state. That must happen before anything is opened. */
function checkSetup(
  algorithm: CommonOptions<Vocabulary>["algorithm"],
  given: Cluster,
  names: Names,
  written: unknown,
): void {
  try {
    const cluster = arrangeCluster(algorithm, given);
    findRequirements(algorithm, cluster);
    algorithm.protocol.leadership(cluster, algorithm.protocol.init(cluster));
    algorithm.protocol.timers(given);
    // A handover reads these, and must not be the first to miss a parameter.
    algorithm.requests?.(cluster.self, cluster);
    const ignored = findIgnoredValue(algorithm.protocol, given, written);
    checkOption(ignored === null, ignored ?? "");
    checkCopy(algorithm, cluster);
  } catch (cause) {
    const message = `createElector: ${cause instanceof Error ? cause.message : String(cause)}`;
    throw names.showInError(cause instanceof HostError ? cause : new HostError("option", message, { cause }));
  }
}
