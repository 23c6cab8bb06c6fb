/**
 * Decides whom a runner listens to, and whether its algorithm may run. See `one-order.ts` for the idea.
 *
 * If the protocol needs one order, each letter carries the list of its sender. A runner then either *takes part* or
 * *waits*. While it waits, it only greets the others, and it names no leader.
 *
 * | situation | it takes part |
 * |---|---|
 * | its storage has no list, or says that it was waiting | once a majority has its list |
 * | its storage has the same list | at once |
 * | its storage has another list | once a majority, and every process of both lists, has the new one |
 * | it has met a process with another list | only while a majority has its list |
 *
 * The last two rows are stricter than `createElector`, which moves a new list to later epochs. A runner cannot do that,
 * since it has no model. So the old list must not run beside the new one.
 *
 * For example, three runners of 0.5.0 have `[self, ...peers]`, and are upgraded one by one. Runner 1 takes part, since
 * the others send no list. Runner 2 then sends another list. Neither has a majority, so both wait and warn.
 */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { reliesOnTime } from "../needs.ts";
import { Agreement, compareOrders, describeOtherOrder, needsOneOrder } from "../one-order.ts";
import { warn } from "../warnings.ts";
import type { Stored } from "./disk.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";

export class Admission {
  /** What each letter says about the settings of this process. */
  readonly terms: Pick<Letter, "order" | "tickMs">;
  readonly #settings: Settings;
  readonly #agreement: Agreement;
  /** The latest incarnation of each process from which a letter has come. */
  readonly #met: Map<ProcessId, number> = new Map();
  /** The last warning for each process and code. */
  readonly #warned: Map<string, string> = new Map();
  /** The list with which this process took part last. */
  #former: Stored["order"];
  /** Whether it has taken part with its list, and has not had to wait since. */
  #isAdmitted = false;
  /** Without epochs, a protocol that declares nothing does not promise one leader. It starts at once. */
  #isExempt: boolean;
  /** If nobody leads without the first process, only that one has to wait. The others may not reach each other. */
  readonly #reliesOnFirst: boolean;

  constructor(settings: Settings) {
    const { cluster, requirements, tickMs } = settings;
    this.#settings = settings;
    this.#agreement = new Agreement(cluster.self, cluster.processes);
    this.#isExempt = requirements.isAssumed === true;
    this.#reliesOnFirst = requirements.needs.includes("first process") && cluster.self !== cluster.processes[0];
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

  get mayTakePart(): boolean {
    const { order } = this.terms;
    if (order === undefined) return true;
    const { isDisputed, isReached, missing } = this.#agreement;
    if (!isDisputed && (this.#isAdmitted || this.#isExempt || this.#reliesOnFirst)) return true;
    const hasChanged = compareOrders(order, this.#former) === "other";
    const awaitsFormer = hasChanged && missing.some((process) => this.#former?.includes(process));
    return isReached && !awaitsFormer;
  }

  /** What the storage keeps for the next start. */
  get kept(): Pick<Stored, "order" | "isWaiting"> {
    if (this.terms.order === undefined || this.#former === undefined) return {};
    return { order: this.#former, ...(!this.#isAdmitted && { isWaiting: true }) };
  }

  /** Takes over what the last start has stored. */
  restore(stored: Stored | null): void {
    this.#former = stored?.order;
    this.#isAdmitted = compareOrders(this.terms.order, stored?.order) === "same" && stored?.isWaiting !== true;
  }

  /** The algorithm starts. */
  noteStart(): void {
    this.#former = this.terms.order;
    // An exempt process has met no majority, and must not skip the wait if its protocol turns out to have epochs.
    this.#isAdmitted ||= this.#agreement.isReached;
  }

  /** The process begins to wait. */
  noteWait(): void {
    this.#isAdmitted = false;
  }

  /** The protocol has shown an epoch. Some know one only with a leader. */
  noteEpoch(): void {
    this.#isExempt = false;
  }

  /** Compares the settings of a sender, and returns whether the algorithm may get its message. */
  judge({ from, incarnation, order, tickMs }: Letter): boolean {
    const { self, processes } = this.#settings.cluster;
    const likeness = compareOrders(this.terms.order, order);
    // A late letter from before a restart says nothing about the present settings of its sender.
    if (incarnation < (this.#met.get(from) ?? incarnation)) return likeness !== "other";
    this.#met.set(from, incarnation);
    this.#agreement.hear(from, likeness);
    if (likeness === "other") {
      this.#warnOnce(from, describeOtherOrder(String(self), processes.map(String), String(from), order!.map(String)));
    }
    if (tickMs !== undefined) this.#compareTicks(from, tickMs);
    return likeness !== "other";
  }

  /** Runners with different ticks have always worked together, so this is only a warning. */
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
