/** The four hosts behind one interface, each on a clock that the test advances. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished, vi } from "vitest";
import { raftProductionModel } from "../../../algorithms/raft-production/model.ts";
import { createTabElector } from "../../browser/index.ts";
import { createMemoryCluster } from "../../memory/index.ts";
import { createElector } from "../../node/index.ts";
import type { Participant } from "../../participant.ts";
import { createStoreElector } from "../../store/index.ts";
import { pageWith } from "../page.ts";
import { freePorts } from "../ports.ts";
import { Memory } from "../stores/servers/memory.ts";

export type Member = Participant<AbortSignal> & {
  readonly metrics: string;
  readonly isLive: boolean;
  readonly isHealthy: boolean;
  readonly isReady: boolean;
};

export interface Settings {
  readonly size: number;
  readonly graceMs?: number;
  readonly mayLead?: boolean;
  readonly onError?: (error: unknown) => void;
}

export interface Election {
  readonly members: readonly Member[];
  /** Lets `stepMs` pass. */
  step(): Promise<void>;
  /** Makes it impossible to lead, or possible again. */
  setBroken(isBroken: boolean): void;
  /** What is still open, apart from timers. */
  listOpen(): readonly string[];
}

export interface Host {
  readonly name: string;
  /** The longest time from the end of the leader's work to the next leader, in milliseconds. */
  readonly successionMs: number;
  /** What the report says if no leader is possible. */
  readonly cause: RegExp;
  start(settings: Settings): Promise<Election>;
}

export const stepMs = 50;
const tickMs = 250;

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const step = async (): Promise<void> => void (await vi.advanceTimersByTimeAsync(stepMs));
const listResources = (kinds: RegExp): string[] => process.getActiveResourcesInfo().filter((kind) => kinds.test(kind));

const node: Host = {
  name: "between processes",
  successionMs: 3 * tickMs,
  cause: /no connection to process .*no majority\nStart these processes/,
  async start({ size, ...options }) {
    // Tests that ran earlier in this process may have left some.
    const foreign = listResources(/TCP|Connect/).length;
    const ports = await freePorts(size);
    const processes = Object.fromEntries(ports.map((port, index) => [index + 1, `127.0.0.1:${port}`]));
    const ids = ports.map((_, index) => index + 1);
    const dataDir = mkdtempSync(join(tmpdir(), "interregnum-lifecycle-"));
    onTestFinished(() => rmSync(dataDir, { recursive: true, force: true }));
    const members = await Promise.all(ids.map((id) => createElector({ id, processes, dataDir, tickMs, ...options })));
    return {
      members,
      async step() {
        await step();
        // Sockets and files are real. The clock waits for them, however busy the machine is.
        for (let quiet = 0; quiet < 4; quiet = listResources(/FSReq|CloseReq/).length > 0 ? 0 : quiet + 1) await turn();
      },
      setBroken(isBroken) {
        for (const member of members) member.cutOff(isBroken ? ids : []);
      },
      listOpen: () => [...listResources(/TCP|Connect/).slice(foreign), ...listResources(/FSReq/)],
    };
  },
};

const store: Host = {
  name: "over a store",
  successionMs: 2 * tickMs,
  cause: /the store fails with .*down\nCheck that the store runs/,
  async start({ size, ...options }) {
    const memory = new Memory();
    let [isDown, requests] = [false, 0];
    memory.deliver = async (act) => {
      requests += 1;
      await Promise.resolve();
      requests -= 1;
      if (isDown) throw new Error("down");
      return act();
    };
    const members: Member[] = [];
    while (members.length < size)
      members.push(await createStoreElector({ store: memory, name: "e", ...options, tickMs }));
    return {
      members,
      step,
      setBroken(isBroken) {
        isDown = isBroken;
      },
      listOpen: () => [...(requests > 0 ? ["request"] : []), ...(memory.record?.holder ? ["lease"] : [])],
    };
  },
};

const browser: Host = {
  name: "among tabs",
  successionMs: tickMs,
  cause: /the election fails with .*full\nCheck that this site may use IndexedDB/,
  async start({ size, ...options }) {
    let isFull = false;
    class Records extends Map<string, unknown> {
      override set(key: string, value: unknown): this {
        if (isFull) throw new Error("full");
        return super.set(key, value);
      }
    }
    const channels = new Set<Channel>();
    class Channel {
      onmessage: (event: { readonly data: unknown }) => void = () => {};
      constructor() {
        channels.add(this);
      }
      postMessage(data: unknown): void {
        for (const other of channels)
          if (other !== this) queueMicrotask(() => channels.has(other) && other.onmessage({ data }));
      }
      close(): void {
        channels.delete(this);
      }
    }
    const page = { ...pageWith(new Map([["interregnum:e", new Records()]])), BroadcastChannel: Channel };
    for (const [name, value] of Object.entries(page)) vi.stubGlobal(name, value);
    vi.stubGlobal("reportError", console.error);
    return {
      // Waiting tabs ask every 4 seconds, so a quick succession is not due to that.
      members: Array.from({ length: size }, () =>
        createTabElector({ name: "e", locks: false, tickMs: 2_000, ...options }),
      ),
      step,
      setBroken(isBroken) {
        isFull = isBroken;
      },
      listOpen: () => [...channels].map(() => "channel"),
    };
  },
};

const memory: Host = {
  name: "in memory",
  // The others notice by a timeout, and votes may split.
  successionMs: 16 * tickMs,
  cause: /processes are down, paused or cut off.*\nRestart or resume/,
  async start({ graceMs = 5_000, ...options }) {
    // Without this, a leader that is cut off continues to lead.
    const parameters = { ...raftProductionModel.parameters!, checkQuorum: true };
    const graceTicks = graceMs / tickMs;
    const cluster = createMemoryCluster({
      algorithm: raftProductionModel,
      parameters,
      seed: 1,
      graceTicks,
      ...options,
    });
    return {
      members: cluster.processes,
      async step() {
        await step();
        cluster.advance(stepMs / tickMs);
      },
      setBroken: (isBroken) => cluster.cut(...(isBroken ? cluster.processes.map(({ id }) => [id]) : [])),
      listOpen: () => cluster.processes.filter(({ isUp }) => isUp).map(() => "process"),
    };
  },
};

export const hosts: readonly Host[] = [node, store, browser, memory];
