import type { Participant } from "../../../store/index.ts";

/** The time in milliseconds, by a clock that all processes of a machine share and that is never adjusted. */
export const now = (): number => Number(process.hrtime.bigint()) / 1e6;

/** A process found that it leads, at a time between `before` and `after`. */
export interface Sight {
  readonly epoch: number;
  readonly before: number;
  readonly after: number;
}

/** Reports to the parent process each time an elector finds that it leads. */
export function reportReigns(elector: Pick<Participant<AbortSignal>, "reign">, everyMs: number): void {
  setInterval(() => {
    const before = now();
    const { reign } = elector;
    const after = now();
    const sight = reign === null ? null : { epoch: reign.epoch!, before, after };
    // The parent may have ended before this process notices.
    if (sight !== null && process.connected) process.send?.(sight satisfies Sight, undefined, undefined, () => {});
  }, everyMs);
}

/** Records who led when, and detects errors. Reports may arrive in any order. */
export class Reigns {
  readonly #byEpoch = new Map<number, { readonly process: number; begunBy: number; lastsTo: number }>();
  readonly #shared: string[] = [];

  see(process: number, { epoch, before, after }: Sight): void {
    const reign = this.#byEpoch.get(epoch);
    if (reign === undefined) this.#byEpoch.set(epoch, { process, begunBy: after, lastsTo: before });
    else if (reign.process !== process)
      this.#shared.push(`processes ${reign.process} and ${process} both led epoch ${epoch}`);
    else {
      reign.begunBy = Math.min(reign.begunBy, after);
      reign.lastsTo = Math.max(reign.lastsTo, before);
    }
  }

  /** Epochs with two leaders. */
  get shared(): readonly string[] {
    return [...new Set(this.#shared)];
  }

  /** How many epochs had a leader. */
  get count(): number {
    return this.#byEpoch.size;
  }

  /** Epochs with two leaders, and epochs that were still led after a later one had begun. */
  complaints(): readonly string[] {
    const found = [...this.shared];
    let last = { epoch: 0, lastsTo: Number.NEGATIVE_INFINITY };
    for (const [epoch, { begunBy, lastsTo }] of [...this.#byEpoch].sort(([a], [b]) => a - b)) {
      const late = last.lastsTo - begunBy;
      if (late > 0)
        found.push(`epoch ${last.epoch} was still led ${late.toFixed(1)} ms after epoch ${epoch} had begun`);
      if (lastsTo > last.lastsTo) last = { epoch, lastsTo };
    }
    return found;
  }
}
