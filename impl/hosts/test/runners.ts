/** Runners in simulated time, each with a list of its own. The comparison with earlier releases uses it, too. */
import type { Protocol } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { Agenda, chances } from "../memory/agenda.ts";
import { createRunner, type HostError, type Runner, type RunnerOptions } from "../runner/index.ts";

const tickMs = 100;

export class Runners {
  readonly running: Map<ProcessId, Runner> = new Map();
  readonly warnings: HostError[] = [];
  /** Each process that has led, with its epoch. */
  readonly reigns: { readonly leader: ProcessId; readonly epoch: number | undefined }[] = [];
  /** Whether the network loses a text. Otherwise it takes a hundredth of a tick, and waits for a first start. */
  loses: (from: ProcessId, to: ProcessId) => boolean = () => false;
  /** The text in the storage of each process. */
  disks: Map<ProcessId, string> = new Map();
  /** How far the clock of a process is ahead, in milliseconds. */
  readonly skews: Map<ProcessId, number> = new Map();
  readonly #protocol: Protocol;
  readonly #startMs: number;
  readonly #agenda = new Agenda();
  readonly #random = chances(1);
  readonly #early: Map<ProcessId, string[]> = new Map();
  readonly #known: Map<ProcessId, ProcessId | null> = new Map();

  /** @param startMs - what the clock shows at first. With 0, epochs only count */
  constructor(protocol: Protocol, startMs = 0) {
    this.#startMs = startMs;
    this.#protocol = protocol;
  }

  /** The processes that lead now. */
  get leaders(): readonly ProcessId[] {
    return [...this.#known].flatMap(([self, leader]) => (leader === self ? [self] : []));
  }

  findLeaderOf(self: ProcessId): ProcessId | null {
    return this.#known.get(self) ?? null;
  }

  listWarnings(code: string): readonly string[] {
    return this.warnings.filter((warning) => warning.code === code).map(({ message }) => message);
  }

  /** Starts a process with its storage, after it has stopped the one before. */
  async start(
    self: ProcessId,
    processes: readonly ProcessId[],
    changes: Partial<RunnerOptions> = {},
    create: typeof createRunner = createRunner,
  ): Promise<void> {
    await this.stop(self);
    const runner = create({
      protocol: this.#protocol,
      cluster: { self, processes },
      send: (to, text) => this.loses(self, to) || this.#agenda.after(1, () => this.#deliver(to, text)),
      storage: { load: () => this.disks.get(self) ?? null, save: (text) => void this.disks.set(self, text) },
      onLeader: ({ leader, epoch }) => {
        this.#known.set(self, leader);
        if (leader === self) this.reigns.push({ leader, epoch });
      },
      onWarning: (warning) => this.warnings.push(warning),
      tickMs,
      clock: {
        now: () => this.#startMs + this.#agenda.now + (this.skews.get(self) ?? 0),
        wait: (ms, then) => this.#agenda.after(ms, then),
      },
      random: this.#random,
      ...changes,
    });
    this.running.set(self, runner);
    for (const text of this.#early.get(self)?.splice(0) ?? []) runner.receive(text);
  }

  async stop(self: ProcessId): Promise<void> {
    await this.running.get(self)?.stop();
  }

  pass(ticks: number): void {
    this.#agenda.advance(tickMs * ticks);
  }

  #deliver(to: ProcessId, text: string): void {
    if (this.running.has(to)) this.running.get(to)!.receive(text);
    else this.#early.set(to, [...(this.#early.get(to) ?? []), text]);
  }
}
