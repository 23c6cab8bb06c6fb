/** Processes of the portable host on a virtual clock, with a record of their works. */
import { expect, onTestFinished, vi } from "vitest";
import {
  createElector,
  type DefaultPortableOptions,
  type Elector,
  type HostError,
  type ReignWithEpoch,
} from "../portable/index.ts";
import { Wire } from "./algorithms/wire.ts";
import { createMemoryStorage, seedRandom } from "./bus.ts";
import { type Rewrite, rewriteFrames } from "./other-version.ts";

export const advance = (ms: number): Promise<unknown> => vi.advanceTimersByTimeAsync(ms);

/** The processes from 1 to `size`. */
export const upTo = (size: number): number[] => Array.from({ length: size }, (_, index) => index + 1);

export class Fleet {
  readonly running: Map<number, Elector<ReignWithEpoch<AbortSignal>>> = new Map();
  readonly disks: Map<number, ReturnType<typeof createMemoryStorage>> = new Map();
  /** The text of each log, by its name. */
  readonly logs: Map<string, string> = new Map();
  readonly epochs: number[] = [];
  readonly errors: string[] = [];
  readonly warnings: string[] = [];
  /** How long a work goes on after its signal. If that is longer than an election, a deposed leader shows as an overlap. */
  windDownMs = 4_000;
  /** How often a leader has lost the lead without a handover. */
  depositions = 0;
  mostWorks = 0;
  works = 0;
  /** Whether a new call arrives. A connection that stands is not affected. */
  canCall: (from: number, to: number) => boolean = () => true;
  /** What a process does to its frames, from its next start on. */
  readonly rewrites: Map<number, Rewrite> = new Map();
  readonly #wire = new Wire();

  constructor(seed = 1) {
    vi.useFakeTimers({ now: Date.UTC(2026, 0, 1) });
    vi.spyOn(Math, "random").mockImplementation(seedRandom(seed));
    onTestFinished(() => {
      // The processes only run on this clock, so they end with it.
      vi.useRealTimers();
      vi.restoreAllMocks();
    });
  }

  get leaders(): readonly number[] {
    return [...this.running].filter(([, { reign }]) => reign !== null).map(([id]) => id);
  }

  at(id: number): Elector<ReignWithEpoch<AbortSignal>> {
    return this.running.get(id)!;
  }

  /** The voters in the file of a process. */
  votersOf(id: number): readonly number[] {
    const { agreed, voting } = JSON.parse(this.disks.get(id)!.text!.split("\n")[0]!);
    return (agreed === undefined ? voting : agreed.durable.roster)?.voters ?? [];
  }

  /** Starts these processes together. Those that run are stopped first. */
  async start(ids: readonly number[], processes: readonly number[], more: object = {}): Promise<void> {
    await this.stop(...ids);
    for (const id of ids) {
      const rewrite = this.rewrites.get(id);
      const wired = rewrite ? rewriteFrames(this.#wire.connect(), rewrite) : this.#wire.connect();
      const elector = await createElector({
        id,
        processes,
        transport: {
          ...wired,
          connect: (to) => wired.connect(this.canCall(id, Number(to)) ? to : "nowhere"),
          connectsToAll: true,
          isRefused: async (to) => !this.running.has(Number(to)),
        },
        storage: this.#openStorage(id),
        onError: (error) => this.errors.push((error as HostError).message),
        onWarning: ({ message }) => this.warnings.push(message),
        ...more,
      });
      this.running.set(id, elector);
      elector.on("lost", ({ reason }) => {
        if (reason === "not-confirmed" || reason === "replaced") this.depositions += 1;
      });
      void elector.lead(({ epoch, signal }) => this.#work(epoch, signal));
    }
  }

  async stop(...ids: readonly number[]): Promise<void> {
    let isClosed = false;
    void Promise.all(ids.map((id) => this.running.get(id)?.close())).then(() => (isClosed = true));
    while (!isClosed) await advance(10);
    for (const id of ids) this.running.delete(id);
  }

  /** Starts a cluster, and gives the lead to one process. */
  async found(processes: readonly number[], leader: number, more: object = {}): Promise<void> {
    await this.start(processes, processes, more);
    await this.whenReady(processes);
    await this.transferTo(leader);
  }

  async transferTo(leader: number): Promise<void> {
    this.at(this.leaders[0]!).ask({ type: "transfer", to: leader });
    await advance(this.windDownMs + 1_000);
    expect(this.leaders).toEqual([leader]);
  }

  /** Restarts these processes in turn, and waits for each as a readiness probe does. */
  async roll(ids: readonly number[], processes: readonly number[], more: object = {}, downMs = 1_000): Promise<void> {
    for (const id of ids) {
      await this.stop(id);
      await advance(downMs);
      await this.start([id], processes, more);
      await this.whenReady([id]);
    }
  }

  async whenReady(ids: readonly number[]): Promise<void> {
    const listWaiting = (): readonly number[] => ids.filter((id) => !this.at(id).isReady);
    for (let ms = 0; ms < 10_000 && listWaiting().length > 0; ms += 50) await advance(50);
    expect(listWaiting(), "the processes that are not ready").toEqual([]);
  }

  /** One process leads and all follow it, with these voters. No works have overlapped, and the epochs have risen. */
  async expectSettled(voters: readonly number[]): Promise<void> {
    // A follower needs an election timeout to miss its leader.
    await advance(1_000);
    await this.whenReady([...this.running.keys()]);
    await advance(this.windDownMs + 1_000);
    expect({ mostWorks: this.mostWorks, leaders: this.leaders.length }).toEqual({ mostWorks: 1, leaders: 1 });
    expect(this.epochs).toEqual([...new Set(this.epochs)].sort((a, b) => a - b));
    for (const [id, { leadership }] of this.running) {
      expect([leadership.leader, this.votersOf(id)]).toEqual([this.leaders[0], voters]);
    }
  }

  #openStorage(id: number): DefaultPortableOptions["storage"] {
    const disk = this.disks.get(id) ?? createMemoryStorage();
    this.disks.set(id, disk);
    return {
      load: () => disk.load(),
      save: (text) => disk.save(text),
      appendLog: (name, text) => void this.logs.set(name, (this.logs.get(name) ?? "") + text),
    };
  }

  async #work(epoch: number, signal: AbortSignal): Promise<void> {
    this.epochs.push(epoch);
    this.works += 1;
    this.mostWorks = Math.max(this.mostWorks, this.works);
    await new Promise((resolve) => signal.addEventListener("abort", () => setTimeout(resolve, this.windDownMs)));
    this.works -= 1;
  }
}
