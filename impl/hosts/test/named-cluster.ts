/** Electors with names, which talk in memory on a virtual clock. It records all that they tell their program. */
import { onTestFinished, vi } from "vitest";
import { createElector, type DefaultPortableOptions, type Elector } from "../portable/index.ts";
import { Wire } from "./algorithms/wire.ts";
import { createMemoryStorage, seedRandom } from "./bus.ts";

export const names: readonly string[] = ["web-0", "web-1", "web-2"];

export class NamedCluster {
  readonly electors: Elector[] = [];
  readonly errors: Error[] = [];
  readonly warnings: Error[] = [];
  readonly lines: string[] = [];
  readonly #wire = new Wire();

  constructor() {
    vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
    vi.spyOn(Math, "random").mockImplementation(seedRandom(1));
    onTestFinished(() => {
      // The processes only run on this clock, so they end with it.
      vi.useRealTimers();
      vi.restoreAllMocks();
    });
  }

  /** The options of one process that do not depend on the algorithm. */
  describe(id: string): Omit<DefaultPortableOptions, "algorithm" | "isMessage" | "parameters"> {
    return {
      id,
      processes: names,
      transport: this.#wire.connect(),
      storage: createMemoryStorage(),
      onError: (error) => this.errors.push(error as Error),
      onWarning: (warning) => this.warnings.push(warning),
      log: (line) => this.lines.push(line),
    };
  }

  async start(id: string, more: object = {}): Promise<Elector> {
    const elector = await createElector({ ...this.describe(id), ...more });
    this.electors.push(elector);
    return elector;
  }

  /** Starts all processes, and returns the names of those that lead 10 seconds later. */
  async elect(more: object = {}): Promise<readonly string[]> {
    for (const id of names) await this.start(id, more);
    await vi.advanceTimersByTimeAsync(10_000);
    return this.electors.filter(({ reign }) => reign !== null).map((elector) => elector.nameOf(elector.id));
  }
}
