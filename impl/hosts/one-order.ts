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

/** The order of another process, compared with that of this one. Earlier releases do not send theirs. */
export type Likeness = "same" | "other" | "unknown";

type Order = readonly ProcessId[];

export function needsOneOrder({ needs }: HostRequirements): boolean {
  return needs.includes("one order");
}

export function compareOrders(ours: Order | undefined, theirs: Order | undefined): Likeness {
  if (ours === undefined || theirs === undefined) return "unknown";
  return JSON.stringify(ours) === JSON.stringify(theirs) ? "same" : "other";
}

/** What one process has heard about the orders of the others. */
export class Agreement {
  readonly #processes: Order;
  readonly #heard: Map<ProcessId, Likeness>;

  constructor(self: ProcessId, processes: Order) {
    this.#processes = processes;
    this.#heard = new Map([[self, "same"]]);
  }

  /** Replaces what was heard of this process before. */
  hear(other: ProcessId, likeness: Likeness): void {
    this.#heard.set(other, likeness);
  }

  /** Whether this process is known to have the same order. */
  hasSameOrder(other: ProcessId): boolean {
    return this.#heard.get(other) === "same";
  }

  /** Whether some process has another order. */
  get isDisputed(): boolean {
    return [...this.#heard.values()].includes("other");
  }

  /** The processes that are not known to agree. One that sends no order agrees, unless it could agree with two sides. */
  get missing(): Order {
    const agreeing: readonly unknown[] = this.isDisputed ? ["same"] : ["same", "unknown"];
    return this.#processes.filter((process) => !agreeing.includes(this.#heard.get(process)));
  }

  /** Whether a majority agrees. */
  get isReached(): boolean {
    const { missing } = this;
    const agreeing = this.#processes.filter((process) => !missing.includes(process));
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
