/** Chooses the steps of a generated cluster. */
import type { Generated, SeenWithIds } from "../../../spec/proof/link.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Choose } from "../../checker/index.ts";
import type { Happening, Letter, Processes, Simulation } from "./simulation.ts";

/** What a scheduler needs to go on where another one has stopped. */
export interface Memory<V extends Vocabulary> {
  /** Without clocks: for each process, the messages that have had their turn. */
  readonly served: readonly ReadonlySet<Letter<V>>[];
  /** A bit for each process that is slow for a while. Messages to it wait. */
  readonly slow: number;
}

export function pick<T>(list: readonly T[], choose: Choose): T {
  return list[choose(list.length)]!;
}

function listLeaders<V extends Vocabulary>(all: Processes<V>): Processes<V> {
  return all.filter(({ process, leadership }) => leadership.leader === process);
}

/** Chooses what happens next. Each run has its own rates: some are calm enough to elect, and some never come to rest. */
export class Scheduler<V extends Vocabulary> {
  readonly #simulation: Simulation<V>;
  /** What may happen to messages; `null` if there are no clocks, and anything may. */
  readonly #faults: Generated<V>["messages"] | null;
  readonly #choose: Choose;
  /** In percent. */
  readonly #rates: Readonly<Record<"crash" | "request" | "timeout" | "lost" | "late" | "slow", number>>;
  readonly #served: Set<Letter<V>>[];
  #slow: number;
  /** Whether the messages from slow processes wait, too. */
  readonly #isCutOff: boolean;

  constructor(simulation: Simulation<V>, faults: Generated<V>["messages"] | null, choose: Choose, memory: Memory<V>) {
    this.#served = memory.served.map((set) => new Set(set));
    this.#slow = memory.slow;
    this.#isCutOff = choose(3) > 0;
    this.#simulation = simulation;
    this.#faults = faults;
    this.#choose = choose;
    this.#rates = {
      crash: pick([0, 1, 3, 8], choose),
      request: pick([0, 2, 6, 15], choose),
      timeout: pick([1, 4, 10, 20], choose),
      lost: pick([0, 0, 10, 20, 40], choose),
      slow: pick([0, 4, 8, 15], choose),
      late: pick([0, 5, 15, 40], choose),
    };
  }

  chooseNext(all: Processes<V>): Happening<V> {
    // Most requests, and the crashes that matter most, are those of leaders.
    const leaders = this.#isDrawn(30) ? listLeaders(all) : [];
    const { process, status } = pick(leaders.length > 0 ? leaders : all, this.#choose);
    if (status === "waiting" || (status === "down" && this.#isDrawn(30))) return this.#start(all, process);
    if (status === "up" && this.#isDrawn(this.#rates.crash)) return { type: "crash", process };
    const requests =
      status === "up" && this.#isDrawn(this.#rates.request) ? this.#simulation.listRequests(process) : [];
    const timeouts = all.flatMap((one) => this.#simulation.listTimeouts(one));
    const usual = this.#faults === null ? this.#listUntimed(all, timeouts) : this.#listTimed(all, timeouts);
    if (requests.length + usual.length === 0)
      return status === "up" ? { type: "crash", process } : this.#start(all, process);
    const happening = pick(requests.length > 0 ? requests : usual, this.#choose);
    if ("letter" in happening && this.#faults === null) this.#served[happening.process]!.add(happening.letter);
    return happening;
  }

  copyMemory(): Memory<V> {
    return { served: this.#served.map((set) => new Set(set)), slow: this.#slow };
  }

  /** Gives another turn to the messages that the last step has sent again. */
  noteSent(): void {
    for (const [to, letter] of this.#simulation.sent) this.#served[to]!.delete(letter);
  }

  /** A crash, each timeout, a request of each kind, and a message of each kind that may arrive. */
  listOthers(own: SeenWithIds<V>): readonly Happening<V>[] {
    const { process, status, inbox } = own;
    if (status !== "up") return [];
    const kinds = new Map<unknown, Happening<V>[]>();
    const letters = this.#faults === null ? inbox : this.#listDeliverable(own);
    const arrivals = letters.map(
      (letter) => ({ type: "receive", process, letter, stays: this.#faults === null }) as const,
    );
    for (const one of [...arrivals, ...this.#simulation.listRequests(process)]) {
      const content = "letter" in one ? one.letter.message : "request" in one ? one.request : null;
      const kind = `${one.type} ${(content as { readonly type?: unknown } | null)?.type}`;
      kinds.get(kind)?.push(one) ?? kinds.set(kind, [one]);
    }
    const some = [...kinds.values()].map((list) => pick(list, this.#choose));
    return [{ type: "crash", process }, ...this.#simulation.listTimeouts(own), ...some];
  }

  /** The start of a process, or first the loss of a message that does not outlast its crash. */
  #start(all: Processes<V>, process: number): Happening<V> {
    if (all[process]!.status === "waiting" || !this.#faults?.includes("lost in a crash"))
      return { type: "start", process };
    for (const { process: to, inbox } of all) {
      const letter = inbox.find(({ from }) => from === process || to === process);
      if (letter !== undefined) return { type: "lose", process: to, letter, stays: false };
    }
    return { type: "start", process };
  }

  /** Messages stay in their inbox. One that is lost has only missed its turn, and may arrive much later. */
  #listUntimed(all: Processes<V>, timeouts: readonly Happening<V>[]): readonly Happening<V>[] {
    this.#varySlow(all);
    const isLate = this.#isDrawn(this.#rates.late / 2);
    const type = !isLate && this.#isDrawn(this.#rates.lost) ? "lose" : "receive";
    const arrivals: Happening<V>[] = [];
    for (const { process, status, inbox } of all) {
      const served = this.#served[process]!;
      for (const letter of status === "up" ? inbox : []) {
        if (this.#isWaiting(process, letter)) continue;
        if (isLate || !served.has(letter)) arrivals.push({ type, process, letter, stays: true });
      }
    }
    return arrivals.length === 0 || (timeouts.length > 0 && this.#isDrawn(this.#rates.timeout)) ? timeouts : arrivals;
  }

  /** A tick passes when all processes have started, no timer is due, and no message is in flight unless it is late. */
  #listTimed(all: Processes<V>, timeouts: readonly Happening<V>[]): readonly Happening<V>[] {
    const may = (fault: "lost" | "late" | "doubled", rate: number): boolean =>
      this.#faults!.includes(fault) && this.#isDrawn(rate);
    if (this.#faults!.includes("late")) this.#varySlow(all);
    const [isLost, stays] = [may("lost", this.#rates.lost), may("doubled", 15)];
    const others = all.flatMap((one): readonly Happening<V>[] => {
      const { process, status } = one;
      if (status === "waiting") return [{ type: "start", process }];
      const type = isLost || status === "down" ? "lose" : "receive";
      const letters = this.#listDeliverable(one).filter((letter) => !this.#isWaiting(process, letter));
      return letters.map((letter) => ({ type, process, letter, stays }));
    });
    const mayTick = timeouts.length === 0 && all.every(({ status }) => status !== "waiting");
    if (mayTick && (others.length === 0 || may("late", 1.5 * this.#rates.late))) return [{ type: "tick", process: -1 }];
    return [...timeouts, ...others];
  }

  #varySlow(all: Processes<V>): void {
    if (!this.#isDrawn(this.#rates.slow)) return;
    const leaders = this.#isDrawn(50) ? listLeaders(all) : [];
    const some = this.#choose(2 ** all.length) & this.#choose(2 ** all.length);
    this.#slow = leaders.length > 0 ? 1 << pick(leaders, this.#choose).process : some;
  }

  #isWaiting(to: number, { from }: Letter<V>): boolean {
    return (((this.#slow >> to) | (this.#isCutOff ? this.#slow >> from : 0)) & 1) === 1;
  }

  #listDeliverable({ inbox }: SeenWithIds<V>): readonly Letter<V>[] {
    if (this.#faults!.includes("reordered")) return inbox;
    return inbox.filter((letter) => inbox.find(({ from }) => from === letter.from) === letter);
  }

  #isDrawn(percent: number): boolean {
    return this.#choose(100) < percent;
  }
}
