/**
 * Decides whom a runner listens to, and whether its algorithm may run. See `one-order.ts` for the idea.
 *
 * Each letter carries the settings of its sender, until the receiver has shown the same: see `terms.ts`. A runner ignores
 * a process with other settings. It either *takes part* or *waits*. While it waits, it only greets the others, and it
 * names no leader.
 *
 * | situation | it takes part |
 * |---|---|
 * | it was taking part with the same list before its restart, or its protocol needs no order | at once |
 * | any other start | once a majority has its settings, or after a short wait in which nobody shows others |
 * | it knows a process with other settings | only while a majority has its own |
 * | it has left the election for that reason, and restarts with the same list | once a majority has its settings |
 * | it has known no leader with its list, and knows a process with other members | never, since each list can have a majority |
 * | it needs one order, and knows a process that sends none | never, since that process would not leave in turn |
 *
 * The first wait is short because many algorithms elect without a majority, and a network need not link all processes.
 * So the guard cannot see two groups that do not reach each other. If the storage has another order, the majority must
 * include every process of both lists.
 *
 * Two kinds of protocols have no first wait. Nobody leads with a lease before its first process has agreed, or in a ring
 * without failover before all have. A lease also needs no majority against another tick: to ignore that process is enough.
 *
 * For example, three runners have `[self, ...peers]`. Runner 1 starts alone, and takes part after two ticks. Runner 2
 * then starts, and sends another list. Neither has a majority, so both wait and warn.
 */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { Agreement } from "../one-order.ts";
import { warn } from "../warnings.ts";
import type { Stored } from "./disk.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";
import { type Shown, Terms } from "./terms.ts";

/** The time for a greeting and its answer, also if the first greeting is lost. */
const shortWaitTicks = 2;

export class Admission {
  readonly #settings: Settings;
  readonly #terms: Terms;
  readonly #agreement: Agreement;
  /** The latest incarnation of each process from which a letter has come. */
  readonly #met: Map<ProcessId, number> = new Map();
  /** The processes that are ignored, each with the report about it. */
  readonly #refused: Map<ProcessId, HostError> = new Map();
  /** The list with which this process took part last. */
  #former: Stored["order"];
  /** Whether it has taken part with its list, and has not had to wait since. */
  #isAdmitted = false;
  /** Whether it had to leave the election before its restart, and has not taken part since. */
  #wasExcluded = false;
  /** Whether its list is new to it, and it has known no leader since. */
  #isNewcomer = true;
  /** Whether it reads only the first process of its list. */
  readonly #reliesOnFirst: boolean;

  constructor(settings: Settings) {
    const { cluster, requirements } = settings;
    this.#settings = settings;
    this.#terms = new Terms(settings);
    this.#agreement = new Agreement(cluster.self, cluster.processes);
    this.#reliesOnFirst = requirements.needs.includes("first process");
  }

  /** What a greeting says about the settings of this process. */
  get terms(): Shown {
    return this.#terms.shown;
  }

  get met(): ReadonlyMap<ProcessId, number> {
    return this.#met;
  }

  /** The processes that are not known to have the settings of this one. */
  get missing(): readonly ProcessId[] {
    return this.#agreement.missing;
  }

  /** Whether this process has taken part with another list last. */
  get hasChanged(): boolean {
    return this.#former !== undefined && !this.#terms.isOwnList(this.#former);
  }

  /** While a process sends no order, the others must not count this one towards their majority. */
  get mayGreet(): boolean {
    return !this.#refuses("version");
  }

  /** @param waitedTicks - how long the present wait has lasted */
  mayTakePart(waitedTicks = 0): boolean {
    if (this.#refuses("version")) return false;
    if (this.#isNewcomer && !this.#reliesOnFirst && this.#refuses("members")) return false;
    const { isDisputed, isReached, missing } = this.#agreement;
    const hasFirstWait = this.terms.order !== undefined && !this.#terms.isRing;
    const hasWaitedEnough = (!hasFirstWait || waitedTicks >= shortWaitTicks) && !this.#wasExcluded;
    if (!isDisputed && (this.#isAdmitted || this.#reliesOnFirst || hasWaitedEnough)) return true;
    const awaitsFormer = this.hasChanged && missing.some((process) => this.#former?.includes(process));
    return isReached && !awaitsFormer;
  }

  /** What the storage keeps for the next start. */
  get kept(): Pick<Stored, "order" | "isWaiting"> {
    if (this.#former === undefined) return {};
    return { order: this.#former, ...(!this.#isAdmitted && { isWaiting: true }) };
  }

  /** Takes over what the last start has stored. */
  restore(stored: Stored | null): void {
    this.#former = stored?.order;
    if (this.#former === undefined || this.hasChanged) return;
    this.#isNewcomer = false;
    this.#wasExcluded = stored?.isWaiting === true;
    this.#isAdmitted = !this.#wasExcluded;
  }

  /** The algorithm starts. */
  noteStart(): void {
    this.#former = this.#terms.list;
    this.#isAdmitted = true;
    this.#wasExcluded = false;
  }

  /** The algorithm names a leader. */
  noteLeader(): void {
    this.#isNewcomer = false;
  }

  /** The process begins to wait. */
  noteWait(): void {
    // A start that has led to no leader must not end this wait after a restart.
    if (this.#isNewcomer && this.#isAdmitted) this.#former = undefined;
    this.#isAdmitted = false;
  }

  /** What a message says about the settings of this process. A long list would make up most of its text. */
  findTermsFor(to: ProcessId, toIncarnation: number | null): Pick<Letter, keyof Shown> {
    const { tickMs } = this.terms;
    const isShared = this.#met.get(to) === toIncarnation && this.#agreement.hasSameOrder(to);
    return isShared ? { order: "same", ...(tickMs !== undefined && { tickMs }) } : this.terms;
  }

  /**
   * Compares the settings of a sender, and returns whether the algorithm may get its message.
   *
   * @param own - the incarnation of this process
   */
  judge({ from, incarnation, toIncarnation, order, ...rest }: Letter, own: number): boolean {
    // This process may have had another list before its restart. The letter is too old for the algorithm anyway.
    if (order === "same" && toIncarnation !== own) return false;
    const theirs = order === "same" ? { ...this.terms, ...rest } : { ...rest, ...(order && { order }) };
    const refusal = this.#findLackOfOrder(from, theirs) ?? this.#terms.findDifference(from, theirs);
    // A late letter from before a restart says nothing about the present settings of its sender.
    if (incarnation < (this.#met.get(from) ?? incarnation)) return refusal === null;
    this.#met.set(from, incarnation);
    const isHarmless = refusal?.code === "tick" && !this.#settings.requirements.needs.includes("answers in time");
    this.#agreement.hear(from, refusal === null || isHarmless);
    const isNews = this.#refused.get(from)?.message !== refusal?.message;
    if (refusal === null) this.#refused.delete(from);
    else this.#refused.set(from, refusal);
    if (refusal !== null && isNews) warn(this.#settings.onWarning, refusal);
    return refusal === null;
  }

  #refuses(code: string): boolean {
    return [...this.#refused.values()].some((refusal) => refusal.code === code);
  }

  /** A protocol that states no needs may be just about to state that it has none. */
  #findLackOfOrder(other: ProcessId, { order }: Shown): HostError | null {
    const { cluster, requirements } = this.#settings;
    if (order !== undefined || this.terms.order === undefined || requirements.isAssumed) return null;
    const what = `process ${cluster.self} takes no part, since process ${other} does not show its list`;
    const remedy =
      "Stop all processes, and then start them with the same version of the package and the same protocol.";
    return new HostError("version", `${what}\n${remedy}`);
  }
}
