import type { Model } from "../../../spec/model.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import type { Clock } from "../clock.ts";

/** Waits for the end of a transfer of the lead. */
export class Transfer {
  /** Is fulfilled when the transfer has ended; `null` if none is in progress. */
  over: Promise<void> | null = null;
  /** Ends the transfer, if one is in progress. */
  end: (hasHeir: boolean) => void = () => {};

  /** Calls `failed` if no other process leads within `ms` milliseconds. */
  begin(clock: Clock, ms: number, failed: () => void): void {
    const stop = clock.arm(ms, () => this.end(false));
    this.over = new Promise((resolve) => {
      this.end = (hasHeir) => {
        [this.over, this.end] = [null, () => {}];
        stop();
        resolve();
        if (!hasHeir) failed();
      };
    });
  }
}

/**
 * The request by which a leader transfers the lead to one of these processes; undefined if the
 * algorithm has none, or if its parameters do not allow it. The heir is the next process in the
 * list, so that processes whose work fails cannot keep the lead among themselves.
 */
export function transferTo(
  { requests }: Pick<Model, "requests">,
  cluster: Cluster,
  processes: readonly ProcessId[],
): unknown {
  const place = cluster.processes.indexOf(cluster.self);
  const heirs = [...cluster.processes.slice(place + 1), ...cluster.processes.slice(0, place)];
  const possible = (requests?.(cluster.self, cluster) ?? []) as readonly { type?: unknown; to?: ProcessId }[];
  return heirs
    .filter((heir) => processes.includes(heir))
    .flatMap((heir) => possible.filter(({ type, to }) => type === "transfer" && to === heir))[0];
}
