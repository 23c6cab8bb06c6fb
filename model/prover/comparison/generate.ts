/**
 * Generates states of a reducer that satisfy the invariants of its proof, and applies every kind of event to them.
 *
 * A cluster begins with generated options and disks, whose epochs are far apart. Random steps lead to further states.
 * These satisfy the invariants, too, since each step is compared with the proof.
 */
import type { Dice, Generated, Link, Seen } from "../../../spec/proof/link.ts";
import type { TimingName } from "../../../spec/scenario.ts";
import type { Configuration, Vocabulary } from "../../../spec/vocabulary.ts";
import { type Choose, choosingBy } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { type Happening, type Letter, type Processes, Simulation } from "./simulation.ts";

/** The numbers of processes, in turn. Small clusters are cheap, and show most bugs. */
export const clusterSizes: readonly number[] = [3, 1, 2, 4, 5, 3, 6, 4, 7, 3, 8, 5, 9, 3, 4, 3];

/** Where epochs begin: also just below the limits of small integers, and where a number gets another digit. */
const farEpochs = [0, 1, 7, 97, 253, 997, 2 ** 16 - 3, 2 ** 31 - 3, 2 ** 32 - 3, 2 ** 40 - 3];

/** A step of a cluster. */
export interface Transition<V extends Vocabulary> {
  readonly happening: Happening<V>;
  readonly after: Processes<V>;
  /** Whether the cluster goes on from here. Otherwise the next step is taken from the same state. */
  readonly isKept: boolean;
  /** What the protocol threw, if it did. This ends the run. */
  readonly thrown?: string;
}

/** A generated cluster and its steps. */
export interface GeneratedRun<V extends Vocabulary> {
  readonly configuration: Configuration<V>;
  readonly timing: TimingName;
  readonly sizes: Readonly<Record<string, number>>;
  readonly first: Processes<V>;
  readonly transitions: readonly Transition<V>[];
}

/** The run with this number. It is the same every time. */
export function generateRun<V extends Vocabulary>(link: Link<V>, number: number): GeneratedRun<V> {
  const { model } = link;
  const choose = choosingBy(1979, number);
  const size = clusterSizes[number % clusterSizes.length]!;
  const all = Array.from({ length: size }, (_, i) => i + 1);
  const own = link.generate?.(all, makeDice(choose)) ?? {};
  const parameters = own.parameters ?? model.parameters ?? null;
  const usual = own.processes === undefined ? model.configurations?.(size, parameters) : undefined;
  const configuration = usual === undefined ? { processes: own.processes ?? all, parameters } : pick(usual, choose);
  const timing = own.timing ?? link.network?.timing ?? "asynchronous";
  const simulation = new Simulation(model, configuration, timing === "timely", choose);
  // Every fifth cluster is new, so that `init` is also called without a disk.
  const first = simulation.begin(number % 5 === 0 ? [] : own.disks);
  const scheduler = new Scheduler(simulation, timing === "timely" ? (own.messages ?? []) : null, choose);
  const transitions: Transition<V>[] = [];
  const run = { configuration, timing, sizes: own.sizes ?? {}, first, transitions };
  let state = first;
  let happening: Happening<V> = { type: "tick", process: -1 };
  const take = (isKept: boolean): Processes<V> => {
    const after = simulation.apply(state, happening);
    if (after.some((one, i) => one !== state[i])) transitions.push({ happening, after, isKept });
    return after;
  };
  try {
    for (let count = (timing === "timely" ? 150 : 60) + 15 * size; count > 0; count--) {
      happening = scheduler.chooseNext(state);
      const [before, { process }] = [state, happening];
      state = take(true);
      scheduler.noteSent();
      if (process < 0 || state[process]!.state === before[process]!.state) continue;
      for (happening of scheduler.listOthers(state[process]!)) take(false);
    }
  } catch (error) {
    transitions.push({ happening, after: state, isKept: false, thrown: said(error) });
  }
  return run;
}

function makeDice(choose: Choose): Dice {
  const bases = Array.from({ length: 1 + choose(3) }, () => (choose(3) === 0 ? 0 : pick(farEpochs, choose)));
  const spread = pick([1, 1, 3], choose);
  return { choose, epoch: () => pick(bases, choose) + choose(spread) };
}

function pick<T>(list: readonly T[], choose: Choose): T {
  return list[choose(list.length)]!;
}

/** Chooses what happens next. Each run has its own rates: some are calm enough to elect, and some never come to rest. */
class Scheduler<V extends Vocabulary> {
  readonly #simulation: Simulation<V>;
  /** What may happen to messages; `null` if there are no clocks, and anything may. */
  readonly #faults: Generated<V>["messages"] | null;
  readonly #choose: Choose;
  /** In percent. */
  readonly #rates: Readonly<Record<"crash" | "request" | "timeout" | "lost" | "late" | "slow", number>>;
  /** Without clocks: for each process, the messages that have had their turn. */
  readonly #served: Set<Letter<V>>[] = [];

  /** Without clocks: a bit for each process that is slow for a while. Messages to it wait. */
  #slow = 0;

  constructor(simulation: Simulation<V>, faults: Generated<V>["messages"] | null, choose: Choose) {
    this.#simulation = simulation;
    this.#faults = faults;
    this.#choose = choose;
    this.#rates = {
      crash: pick([0, 1, 3, 8], choose),
      request: pick([0, 2, 6, 15], choose),
      timeout: pick([1, 4, 10, 20], choose),
      lost: pick([0, 0, 10, 20, 40], choose),
      slow: pick([0, 0, 4, 10], choose),
      late: pick([0, 5, 15, 40], choose),
    };
  }

  chooseNext(all: Processes<V>): Happening<V> {
    const { process, status } = pick(all, this.#choose);
    if (status === "waiting" || (status === "down" && this.#isDrawn(30))) return { type: "start", process };
    if (status === "up" && this.#isDrawn(this.#rates.crash)) return { type: "crash", process };
    const requests =
      status === "up" && this.#isDrawn(this.#rates.request) ? this.#simulation.listRequests(process) : [];
    const timeouts = all.flatMap((one) => this.#simulation.listTimeouts(one));
    const usual = this.#faults === null ? this.#listUntimed(all, timeouts) : this.#listTimed(all, timeouts);
    if (requests.length + usual.length === 0)
      return status === "up" ? { type: "crash", process } : { type: "start", process };
    const happening = pick(requests.length > 0 ? requests : usual, this.#choose);
    if ("letter" in happening) this.#served[happening.process]?.add(happening.letter);
    return happening;
  }

  /** Gives another turn to the messages that the last step has sent again. */
  noteSent(): void {
    for (const [to, letter] of this.#simulation.sent) this.#served[to]?.delete(letter);
  }

  /** A crash, each timeout, a request of each kind, and a message of each kind that may arrive. */
  listOthers(own: Seen<V>): readonly Happening<V>[] {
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

  /** Messages stay in their inbox. One that is lost has only missed its turn, and may arrive much later. */
  #listUntimed(all: Processes<V>, timeouts: readonly Happening<V>[]): readonly Happening<V>[] {
    if (this.#isDrawn(this.#rates.slow)) this.#slow = this.#choose(2 ** all.length) & this.#choose(2 ** all.length);
    const isLate = this.#isDrawn(this.#rates.late / 2);
    const type = !isLate && this.#isDrawn(this.#rates.lost) ? "lose" : "receive";
    const arrivals: Happening<V>[] = [];
    for (const { process, status, inbox } of all) {
      const served = (this.#served[process] ??= new Set());
      for (const letter of status === "up" && ((this.#slow >> process) & 1) === 0 ? inbox : []) {
        if (isLate || !served.has(letter)) arrivals.push({ type, process, letter, stays: true });
      }
    }
    return arrivals.length === 0 || (timeouts.length > 0 && this.#isDrawn(this.#rates.timeout)) ? timeouts : arrivals;
  }

  /** A tick passes when all processes have started, no timer is due, and no message is in flight unless it is late. */
  #listTimed(all: Processes<V>, timeouts: readonly Happening<V>[]): readonly Happening<V>[] {
    const may = (fault: "lost" | "late" | "doubled", rate: number): boolean =>
      this.#faults!.includes(fault) && this.#isDrawn(rate);
    const [isLost, stays] = [may("lost", this.#rates.lost), may("doubled", 15)];
    const others = all.flatMap((one): readonly Happening<V>[] => {
      const { process, status } = one;
      if (status === "waiting") return [{ type: "start", process }];
      const type = isLost || status === "down" ? "lose" : "receive";
      return this.#listDeliverable(one).map((letter) => ({ type, process, letter, stays }));
    });
    const mayTick = timeouts.length === 0 && all.every(({ status }) => status !== "waiting");
    if (mayTick && (others.length === 0 || may("late", 1.5 * this.#rates.late))) return [{ type: "tick", process: -1 }];
    return [...timeouts, ...others];
  }

  #listDeliverable({ inbox }: Seen<V>): readonly Letter<V>[] {
    if (this.#faults!.includes("reordered")) return inbox;
    return inbox.filter((letter) => inbox.find(({ from }) => from === letter.from) === letter);
  }

  #isDrawn(percent: number): boolean {
    return this.#choose(100) < percent;
  }
}
