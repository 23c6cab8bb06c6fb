/**
 * The guard for the need `one order`, for `createElector` and `createRunner`. It has two halves.
 *
 * Processes with different orders ignore each other. That alone would split the cluster: with `[self, ...peers]`, each
 * process of a token ring would take the others for dead, and lead in epoch 1. So a process also waits at its first
 * start until a majority has its order. Only one order can have a majority. A runner ends that wait early if nobody
 * shows another order: see `runner/admission.ts`.
 */
import type { HostRequirements } from "../../spec/host-requirements.ts";
import { isQuorum } from "../../spec/quorum.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import { HostError } from "./error.ts";

type Order = readonly ProcessId[];

export function needsOneOrder({ needs }: HostRequirements): boolean {
  return needs.includes("one order");
}

export function isSameOrder(ours: Order, theirs: Order): boolean {
  return JSON.stringify(ours) === JSON.stringify(theirs);
}

/** What one process has heard about the orders of the others. */
export class Agreement {
  readonly #processes: Order;
  /** For each process that was heard, whether it has the same order. */
  readonly #heard: Map<ProcessId, boolean>;

  constructor(self: ProcessId, processes: Order) {
    this.#processes = processes;
    this.#heard = new Map([[self, true]]);
  }

  /** Replaces what was heard of this process before. */
  hear(other: ProcessId, hasSameOrder: boolean): void {
    this.#heard.set(other, hasSameOrder);
  }

  /** Whether this process is known to have the same order. */
  hasSameOrder(other: ProcessId): boolean {
    return this.#heard.get(other) === true;
  }

  /** Whether some process has another order. */
  get isDisputed(): boolean {
    return [...this.#heard.values()].includes(false);
  }

  /** The processes that are not known to agree. */
  get missing(): Order {
    return this.#processes.filter((process) => !this.hasSameOrder(process));
  }

  /** Whether a majority agrees. */
  get isReached(): boolean {
    const agreeing = this.#processes.filter((process) => this.hasSameOrder(process));
    return isQuorum(this.#processes, agreeing);
  }
}

const ignoring =
  "They do not talk to each other, since the algorithm gives each process its part by its place. Write processes in the same order everywhere.";

/** The report about two processes with different lists. Each is given with its name and the names in its list. */
export function describeOtherOrder(
  self: string,
  here: readonly string[],
  other: string,
  there: readonly string[],
  advice: string = ignoring,
): HostError {
  const hasSameMembers = here.length === there.length && here.every((name) => there.includes(name));
  const what = hasSameMembers ? "the processes in another order" : "other processes";
  return new HostError(
    hasSameMembers ? "order" : "members",
    `process ${self} lists ${what} than process ${other}: ${here.join(", ")} here; ${there.join(", ")} there\n${advice}`,
  );
}
