/**
 * Decides whom a runner listens to, and whether its algorithm may run. See `one-order.ts` for the idea.
 *
 * If the protocol needs one order, each letter carries the list of its sender, until the receiver has shown the same
 * list. A runner either *takes part* or *waits*. While it waits, it only greets the others, and it names no leader.
 *
 * | situation | it takes part |
 * |---|---|
 * | it was taking part with the same list before its restart | at once |
 * | any other start | once a majority has its list, or after a short wait in which nobody shows another list |
 * | it knows a process with another list | only while a majority has its list |
 * | it has left the election for that reason, and restarts with the same list | once a majority has its list |
 * | it knows a process that sends no list | never, since that process would not leave the election in turn |
 *
 * The first wait is short because many algorithms elect without a majority, and a network need not link all processes.
 * So the guard cannot see two groups that do not reach each other.
 *
 * If the storage has another list, the majority must include every process of both lists. `createElector` moves a new
 * list to later epochs instead. A runner cannot do that, since it has no model.
 *
 * Some protocols are correct with different lists. A lease reads only the first process of its list, so only that is
 * compared, and nobody waits before it has met another first process. Another list only gives a warning if the protocol
 * states no needs, or needs every message. The first may not read the order at all. The second would never elect after
 * an ignored message, and our rings of that kind can elect if each process only has the right neighbours.
 *
 * For example, three runners have `[self, ...peers]`. Runner 1 starts alone, and takes part after two ticks. Runner 2
 * then starts, and sends another list. Neither has a majority, so both wait and warn.
 */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { reliesOnTime } from "../needs.ts";
import { Agreement, describeOtherOrder, isSameOrder, needsOneOrder } from "../one-order.ts";
import { warn } from "../warnings.ts";
import type { Stored } from "./disk.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";

const unstatedNeeds =
  "If the protocol reads the order, two processes can lead. Write the same list everywhere, or state its needs in hostRequirements.";

const brokenRing =
  "Unless the lists describe the same ring, two processes can lead, or none. Write the same list everywhere.";

/** The time for a greeting and its answer, also if the first greeting is lost. */
const shortWaitTicks = 2;

export class Admission {
  /** What a greeting says about the settings of this process. */
  readonly terms: { readonly order?: readonly ProcessId[]; readonly tickMs?: number };
  readonly #settings: Settings;
  readonly #agreement: Agreement;
  /** The latest incarnation of each process from which a letter has come. */
  readonly #met: Map<ProcessId, number> = new Map();
  /** The processes that send no list, although this one enforces its own. */
  readonly #listless: Set<ProcessId> = new Set();
  /** The last warning for each process and code. */
  readonly #warned: Map<string, string> = new Map();
  /** The list with which this process took part last. */
  #former: Stored["order"];
  /** Whether it has taken part with its list, and has not had to wait since. */
  #isAdmitted = false;
  /** Whether it had to leave the election before its restart, and has not taken part since. */
  #wasExcluded = false;
  /** Whether a process with another list is ignored. Otherwise it only gives a warning. */
  readonly #isEnforced: boolean;
  /** Whether it reads only the first process of its list. */
  readonly #reliesOnFirst: boolean;

  constructor(settings: Settings) {
    const { cluster, requirements, tickMs } = settings;
    this.#settings = settings;
    this.#agreement = new Agreement(cluster.self, cluster.processes);
    const onlyWarns = requirements.isAssumed === true || requirements.needs.includes("every message");
    this.#isEnforced = needsOneOrder(requirements) && !onlyWarns;
    this.#reliesOnFirst = requirements.needs.includes("first process");
    this.terms = {
      ...(needsOneOrder(requirements) && { order: cluster.processes }),
      ...(reliesOnTime(requirements) && { tickMs }),
    };
  }

  get met(): ReadonlyMap<ProcessId, number> {
    return this.#met;
  }

  /** The processes that are not known to have the list of this one. */
  get missing(): readonly ProcessId[] {
    return this.#agreement.missing;
  }

  /** While a process sends no list, the others must not count this one towards their majority. */
  get mayGreet(): boolean {
    return this.#listless.size === 0;
  }

  /** @param waitedTicks - how long the present wait has lasted */
  mayTakePart(waitedTicks = 0): boolean {
    if (!this.#isEnforced) return true;
    if (this.#listless.size > 0) return false;
    const { isDisputed, isReached, missing } = this.#agreement;
    const hasWaitedEnough = waitedTicks >= shortWaitTicks && !this.#wasExcluded;
    if (!isDisputed && (this.#isAdmitted || this.#reliesOnFirst || hasWaitedEnough)) return true;
    const hasChanged = !this.#isOwnList(this.#former);
    const awaitsFormer = hasChanged && missing.some((process) => this.#former?.includes(process));
    return isReached && !awaitsFormer;
  }

  /** What the storage keeps for the next start. */
  get kept(): Pick<Stored, "order" | "isWaiting"> {
    if (!this.#isEnforced || this.#former === undefined) return {};
    return { order: this.#former, ...(!this.#isAdmitted && { isWaiting: true }) };
  }

  /** Takes over what the last start has stored. */
  restore(stored: Stored | null): void {
    this.#former = stored?.order;
    if (!this.#isOwnList(stored?.order)) return;
    this.#wasExcluded = stored?.isWaiting === true;
    this.#isAdmitted = !this.#wasExcluded;
  }

  /** The algorithm starts. */
  noteStart(): void {
    this.#former = this.terms.order;
    this.#isAdmitted = true;
    this.#wasExcluded = false;
  }

  /** The process begins to wait. */
  noteWait(): void {
    this.#isAdmitted = false;
  }

  /** What a message says about the settings of this process. A long list would make up most of its text. */
  findTermsFor(to: ProcessId, toIncarnation: number | null): Pick<Letter, "order" | "tickMs"> {
    const isShared = this.#met.get(to) === toIncarnation && this.#agreement.hasSameOrder(to);
    return isShared ? { ...this.terms, order: "same" } : this.terms;
  }

  /**
   * Compares the settings of a sender, and returns whether the algorithm may get its message.
   *
   * @param own - the incarnation of this process
   */
  judge({ from, incarnation, toIncarnation, order: shown, tickMs }: Letter, own: number): boolean {
    // This process may have had another list before its restart. The letter is too old for the algorithm anyway.
    if (shown === "same" && toIncarnation !== own) return false;
    const order = shown === "same" ? this.terms.order : shown;
    const isSame = this.#isOwnList(order);
    const isAccepted = isSame || !this.#isEnforced;
    // A late letter from before a restart says nothing about the present settings of its sender.
    if (incarnation < (this.#met.get(from) ?? incarnation)) return isAccepted;
    this.#met.set(from, incarnation);
    this.#agreement.hear(from, isSame);
    this.#listless.delete(from);
    if (order === undefined && this.#isEnforced) this.#refuseListless(from);
    if (order !== undefined && this.terms.order !== undefined && !isSame) this.#warnOfOrder(from, order);
    if (tickMs !== undefined) this.#compareTicks(from, tickMs);
    return isAccepted;
  }

  /** Compares the part of a list that the protocol reads. */
  #isOwnList(theirs: Stored["order"]): boolean {
    const { order } = this.terms;
    if (order === undefined || theirs === undefined) return false;
    const length = this.#reliesOnFirst ? 1 : undefined;
    return isSameOrder(order.slice(0, length), theirs.slice(0, length));
  }

  #refuseListless(other: ProcessId): void {
    const what = `process ${this.#settings.cluster.self} takes no part, since process ${other} does not show its list`;
    const remedy =
      "Stop all processes, and then start them with the same version of the package and the same protocol.";
    this.#listless.add(other);
    this.#warnOnce(other, new HostError("version", `${what}\n${remedy}`));
  }

  #warnOfOrder(other: ProcessId, theirs: readonly ProcessId[]): void {
    const { self, processes } = this.#settings.cluster;
    const lists = [String(self), processes.map(String), String(other), theirs.map(String)] as const;
    const risk = this.#settings.requirements.isAssumed ? unstatedNeeds : brokenRing;
    this.#warnOnce(other, describeOtherOrder(...lists, this.#isEnforced ? undefined : risk));
  }

  #compareTicks(other: ProcessId, theirs: number): void {
    const { cluster, protocol, tickMs } = this.#settings;
    if (theirs === tickMs) return;
    const what = `process ${cluster.self} has a tick of ${tickMs} ms, and process ${other} of ${theirs} ms`;
    const remedy = `${protocol.name} can then have two leaders. Start all processes with the same tickMs.`;
    this.#warnOnce(other, new HostError("tick", `${what}\n${remedy}`));
  }

  #warnOnce(other: ProcessId, warning: HostError): void {
    const key = `${warning.code} ${other}`;
    if (this.#warned.get(key) === warning.message) return;
    this.#warned.set(key, warning.message);
    warn(this.#settings.onWarning, warning);
  }
}
