/** Hands the lead to another process, if the algorithm has a request for that. */
import type { Model } from "../../../spec/model.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import type { Clock } from "../clock.ts";
import { findHeir, givesUpLead, type Leading, transferTicks } from "../requests.ts";
import type { Network } from "./network.ts";

/** How many processes get an offer. A silent one is known as such by the second offer. */
const mostOffers = 2;

/** The time between the end of one offer and the next, in which the algorithm gives up the first. */
const gapTicks = 0.25;

/** The process that hands over. */
export interface Giver {
  readonly algorithm: Pick<Model, "requests">;
  readonly clock: Clock;
  readonly tickMs: number;
  readonly network: Pick<Network, "isAnswering">;
  /** Whether another process is connected, and has not said that it may not lead. */
  isWilling(other: ProcessId): boolean;
  /** The processes of its list, and their priorities. */
  findCluster(): Cluster;
  /** `null` if it does not lead. */
  findLeading(): Leading | null;
  hasFailed(): boolean;
  isClosed(): boolean;
  /** Passes a request to the algorithm. */
  feed(request: unknown): void;
  /** Gives up the lead in another way, since no offer was taken. */
  stepBack(): void;
}

export class Transfer {
  /** Is fulfilled when the transfer has ended; `null` if none is in progress. */
  over: Promise<void> | null = null;
  /** The program's own request, which waits for the end of the work. It is the first offer. */
  wish: unknown;
  readonly #giver: Giver;
  #settle: () => void = () => {};
  #stopWaiting: () => void = () => {};

  constructor(giver: Giver) {
    this.#giver = giver;
  }

  /** Makes the first offer. Returns `false` if no process could take the lead. */
  begin(): boolean {
    const request = this.wish ?? this.#choose([]);
    this.wish = undefined;
    if (request === undefined) return false;
    this.over = new Promise((resolve) => {
      this.#settle = resolve;
    });
    this.#offer(request, []);
    return true;
  }

  /** Another process leads, or this one has stopped. */
  end(): void {
    this.over = null;
    this.wish = undefined;
    this.#stopWaiting();
    this.#settle();
  }

  /** @param earlier - the processes that have had an offer */
  #offer(request: unknown, earlier: readonly unknown[]): void {
    const giver = this.#giver;
    const tried = [...earlier, findHeir(request)];
    this.#waitUnlessClosed(transferTicks, () =>
      this.#waitUnlessClosed(gapTicks, () => {
        const next = tried.length < mostOffers ? this.#choose(tried) : undefined;
        if (next !== undefined) return this.#offer(next, tried);
        this.end();
        if (giver.findLeading() !== null) giver.stepBack();
      }),
    );
    giver.feed(request);
  }

  /** A process that is closed makes no further offer. */
  #waitUnlessClosed(ticks: number, then: () => void): void {
    const { clock, tickMs, isClosed } = this.#giver;
    this.#stopWaiting = clock.arm(ticks * tickMs, () => (isClosed() ? this.end() : then()));
  }

  /** The request for the best process that may lead. One that answers comes before all that are only connected. */
  #choose(tried: readonly unknown[]): unknown {
    const { algorithm, network, findLeading, hasFailed, isWilling } = this.#giver;
    const leading = findLeading();
    if (leading === null) return undefined;
    const cluster = this.#giver.findCluster();
    const requests = algorithm.requests?.(cluster.self, cluster) ?? [];
    const possible = rankHeirs(cluster, hasFailed())
      .filter((heir) => isWilling(heir) && !tried.includes(heir))
      .flatMap((heir) => requests.filter((request) => findHeir(request) === heir && givesUpLead(leading, request)));
    return possible.find((request) => network.isAnswering(findHeir(request)!)) ?? possible[0];
  }
}

/**
 * The other processes by priority, and then in a circle that begins after this one. If its work has failed, the circle
 * goes through all priorities, so that processes whose work fails cannot keep the lead among themselves.
 */
function rankHeirs({ self, processes, parameters }: Cluster, hasFailed: boolean): readonly ProcessId[] {
  const priorityOf = (process: ProcessId): number => Number(Object(parameters).priority?.[process]) || 0;
  const byPriority = (list: readonly ProcessId[]): readonly ProcessId[] =>
    [...list].sort((a, b) => priorityOf(b) - priorityOf(a));
  const afterSelf = (list: readonly ProcessId[]): readonly ProcessId[] => {
    const place = list.indexOf(self);
    return [...list.slice(place + 1), ...list.slice(0, place)];
  };
  return hasFailed ? afterSelf(byPriority(processes)) : byPriority(afterSelf(processes));
}
