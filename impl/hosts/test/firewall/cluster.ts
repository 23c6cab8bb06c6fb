/** Runs an operation on three processes of the host for any transport, in simulated time, and measures the harm. */
import { vi } from "vitest";
import { createElector, type Elector, type Transport } from "../../portable/index.ts";
import { createMemoryStorage, seedRandom } from "../bus.ts";
import { Network } from "./network.ts";

/** The options of a process that differ from the defaults. */
export interface Options {
  readonly allowTwoLeadersOnDisconnect?: boolean;
}

/** What an operation has cost. */
export interface Harm {
  twoLeadersMs: number;
  /** How often a process has become the leader. */
  changes: number;
  noLeaderMs: number;
}

export interface Operation {
  /** Sets up the network before any process starts. */
  prepare?(network: Network): void;
  /** Acts once `cluster.leader` leads. `next` has the options of a restarted process. */
  run(cluster: Cluster, next: Options): Promise<void>;
}

export const tickMs = 250;
const ids = [1, 2, 3];

interface Running {
  readonly elector: Elector;
  readonly transport: Transport;
}

export class Cluster {
  readonly network: Network = new Network();
  /** The process that leads when the operation begins. */
  readonly leader: number;
  readonly followers: readonly number[];
  harm: Harm = { twoLeadersMs: 0, changes: 0, noLeaderMs: 0 };
  /** Lets simulated time pass. */
  readonly wait: (ms: number) => Promise<unknown>;
  readonly #running = new Map<number, Running>();
  readonly #disks = new Map(ids.map((id) => [id, createMemoryStorage()]));
  readonly #leading = new Set<Elector>();
  #countedUntilMs = 0;

  constructor(leader: number, wait: (ms: number) => Promise<unknown>) {
    this.leader = leader;
    this.followers = ids.filter((id) => id !== leader);
    this.wait = wait;
  }

  electorOf(id: number): Elector {
    return this.#running.get(id)!.elector;
  }

  async start(id: number, options: Options): Promise<void> {
    const transport = this.network.createTransport(id);
    const storage = this.#disks.get(id)!;
    const elector = await this.#finish(
      createElector({ id, processes: ids, transport, storage, onError() {}, onWarning() {}, ...options }),
    );
    this.#running.set(id, { elector, transport });
    elector.on("leader", () => {
      this.count();
      this.harm.changes += 1;
      this.#leading.add(elector);
    });
    elector.on("lost", () => {
      this.count();
      this.#leading.delete(elector);
    });
  }

  /** Stops a process as `SIGTERM` does. */
  async stop(id: number): Promise<void> {
    await this.#finish(this.electorOf(id).close());
  }

  /** Stops a process as `kill -9` does. */
  async kill(id: number): Promise<void> {
    await this.#running.get(id)!.transport.close();
    await this.stop(id);
  }

  /** Passes the lead on until `leader` has it. */
  async elect(): Promise<void> {
    for (let attempts = 0; attempts < 20; attempts++) {
      await this.wait(8 * tickMs);
      if (this.electorOf(this.leader).reign !== null) return;
      for (const id of this.followers) this.electorOf(id).resign();
    }
    throw new Error(`Process ${this.leader} never leads.`);
  }

  /** Adds the time since the last change to the harm. */
  count(): void {
    const ms = performance.now() - this.#countedUntilMs;
    this.#countedUntilMs += ms;
    if (this.#leading.size === 0) this.harm.noLeaderMs += ms;
    if (this.#leading.size > 1) this.harm.twoLeadersMs += ms;
  }

  async #finish<Value>(call: Promise<Value>): Promise<Value> {
    let isPending = true;
    const done = call.finally(() => {
      isPending = false;
    });
    while (isPending) await this.wait(1);
    return done;
  }
}

/** The harm of an operation, in one run for each process as the leader. */
export async function measure(operation: Operation, first: Options, next: Options = first): Promise<readonly Harm[]> {
  const all: Harm[] = [];
  for (const leader of ids) all.push(await runOperation(operation, first, next, leader));
  return all;
}

async function runOperation(operation: Operation, first: Options, next: Options, leader: number): Promise<Harm> {
  vi.useFakeTimers({
    now: Date.UTC(2026, 0, 1),
    toFake: ["Date", "performance", "setTimeout", "clearTimeout", "setImmediate", "clearImmediate"],
  });
  const random = vi.spyOn(Math, "random").mockImplementation(seedRandom(leader));
  try {
    const cluster = new Cluster(leader, (ms) => vi.advanceTimersByTimeAsync(ms));
    operation.prepare?.(cluster.network);
    for (const id of ids) await cluster.start(id, first);
    await cluster.elect();
    // Each run begins at another time between two heartbeats.
    await cluster.wait((leader * tickMs) / 3);
    cluster.count();
    cluster.harm = { twoLeadersMs: 0, changes: 0, noLeaderMs: 0 };
    await operation.run(cluster, next);
    await cluster.wait(24 * tickMs);
    cluster.count();
    if (ids.every((id) => cluster.electorOf(id).reign === null)) throw new Error("Nobody leads in the end.");
    return cluster.harm;
  } finally {
    // The processes only run on this clock, so they end with it.
    random.mockRestore();
    vi.useRealTimers();
  }
}
