/** Every host behind one interface, with programs that start, stop and die, on a clock that the test advances. */
import { vi } from "vitest";
import type { BuiltIn } from "../../../../model/catalogue/registry.ts";
import { createTabElector } from "../../browser/index.ts";
import type { HostError } from "../../error.ts";
import { createMemoryCluster } from "../../memory/index.ts";
import type { Participant } from "../../participant.ts";
import { createElector, overMessages, type Transport } from "../../portable/index.ts";
import { createStoreElector, type Store } from "../../store/index.ts";
import { Bus, createMemoryStorage } from "../bus.ts";
import { pageWith } from "../page.ts";
import { Memory } from "../stores/servers/memory.ts";
import { Wire } from "./wire.ts";

export const tickMs = 250;

export interface Listeners {
  onError(error: unknown): void;
  onWarning(warning: HostError): void;
}

/** One run of the program of a process. */
export interface Program {
  readonly elector: Participant<AbortSignal>;
  /** From now on nothing of it reaches the others or the disk. */
  kill(): void;
}

export interface Deployment {
  start(id: number): Promise<Program>;
  /** Lets a tick pass. */
  tick(): Promise<unknown>;
}

export interface Host {
  readonly name: string;
  /** The only algorithm that it runs; absent if it runs all. */
  readonly algorithm?: string;
  accepts(algorithm: BuiltIn): boolean;
  /** Whether a new program can start before the old one has stopped. */
  readonly allowsOverlap: boolean;
  /** Whether the processes start one by one. */
  readonly isStaggered: boolean;
  deploy(algorithm: BuiltIn, ids: readonly number[], listeners: Listeners, seed: number): Deployment;
}

const tick = (): Promise<unknown> => vi.advanceTimersByTimeAsync(tickMs);
const never = new Promise<never>(() => {});

/** @param createNetwork - returns a function that connects one program */
function betweenProcesses(
  name: string,
  allowsOverlap: boolean,
  createNetwork: () => () => Transport & { kill(): void },
): Host {
  return {
    name,
    allowsOverlap,
    isStaggered: true,
    accepts: ({ isMessage }) => isMessage !== null,
    deploy({ model, isMessage }, processes, listeners) {
      const connect = createNetwork();
      const disks = new Map(processes.map((id) => [id, createMemoryStorage()]));
      return {
        tick,
        async start(id) {
          const [transport, disk] = [connect(), disks.get(id)!];
          let isAlive = true;
          const storage = { load: () => disk.load(), save: (text: string) => (isAlive ? disk.save(text) : never) };
          const elector = await createElector({
            ...{ id, processes, transport, storage, algorithm: model, isMessage: isMessage!, tickMs },
            onError: (error) => isAlive && listeners.onError(error),
            onWarning: (warning) => isAlive && listeners.onWarning(warning),
          });
          const kill = (): void => {
            isAlive = false;
            transport.kill();
            void elector.close();
          };
          return { elector, kill };
        },
      };
    },
  };
}

// `hosts/node` is this host with sockets and a file, which cannot run on a simulated clock.
const overConnections = betweenProcesses("over connections", false, () => {
  const wire = new Wire();
  return () => wire.connect();
});

const overBroker = betweenProcesses("over a broker", true, () => {
  const { messages } = new Bus();
  return () => {
    let isAlive = true;
    const transport = overMessages({
      send: (to, text) => isAlive && messages.send(to, text),
      listen: (receive) => messages.listen((text) => isAlive && receive(text)),
    });
    return { ...transport, kill: () => void (isAlive = false) };
  };
});

const inMemory: Host = {
  name: "in memory",
  allowsOverlap: false,
  isStaggered: false,
  accepts: () => true,
  deploy({ model }, ids, listeners, seed) {
    const cluster = createMemoryCluster({ algorithm: model, size: ids.length, seed, ...listeners });
    return {
      async tick() {
        await tick();
        cluster.advance(1);
      },
      async start(id) {
        const elector = cluster.process(id);
        if (!elector.isUp) elector.restart();
        const kill = (): void => {
          elector.crash();
          void elector.close();
        };
        return { elector, kill };
      },
    };
  },
};

const overStore: Host = {
  name: "over a store",
  algorithm: "record-lease",
  allowsOverlap: true,
  isStaggered: true,
  accepts: ({ model }) => model.protocol.name === "record-lease",
  deploy(_algorithm, _ids, listeners) {
    const memory = new Memory();
    return {
      tick,
      async start(id) {
        let isAlive = true;
        const store: Store = {
          read: () => (isAlive ? memory.read() : never),
          write: (election, record, over) => (isAlive ? memory.write(election, record, over) : never),
        };
        const onError = (error: unknown): unknown => isAlive && listeners.onError(error);
        const elector = await createStoreElector({ store, name: "e", label: `${id}`, tickMs, ...listeners, onError });
        const kill = (): void => {
          isAlive = false;
          void elector.close();
        };
        return { elector, kill };
      },
    };
  },
};

const amongTabs: Host = {
  name: "among tabs",
  algorithm: "lease",
  allowsOverlap: true,
  isStaggered: true,
  accepts: ({ model }) => model.protocol.name === "lease",
  deploy(_algorithm, _ids, listeners) {
    // Its channel carries nothing, so a tab that closes is gone without a word, as one that is killed.
    for (const [name, value] of Object.entries(pageWith(new Map()))) vi.stubGlobal(name, value);
    return {
      tick,
      async start() {
        const elector = createTabElector({ name: "e", locks: false, tickMs, ...listeners });
        return { elector, kill: () => void elector.close() };
      },
    };
  },
};

export const hosts: readonly Host[] = [overConnections, overBroker, inMemory, overStore, amongTabs];
